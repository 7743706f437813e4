package dev.mallard.testnet.family;

import static java.math.BigInteger.ONE;
import static java.math.BigInteger.TEN;
import static java.math.BigInteger.ZERO;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;

import dev.mallard.chain.evm.internal.contracts.CouncilReader;
import dev.mallard.chain.evm.internal.contracts.Erc20Reader;
import dev.mallard.chain.evm.internal.contracts.GasPoolReader;
import dev.mallard.chain.evm.internal.contracts.GatewayReader;
import dev.mallard.chain.evm.internal.contracts.InboxReader;
import dev.mallard.chain.evm.internal.contracts.MigratorReader;
import dev.mallard.chain.evm.internal.contracts.OutboxReader;
import dev.mallard.chain.evm.internal.contracts.StakeAdapterReader;
import dev.mallard.chain.evm.internal.contracts.StakeRegistryReader;
import dev.mallard.chain.evm.internal.contracts.TokenBridgeReader;
import dev.mallard.chain.evm.internal.contracts.TokenRouteReader;
import dev.mallard.chain.evm.internal.contracts.View;
import dev.mallard.chain.model.ValidatorSet;
import dev.mallard.contracts.BridgedToken;
import dev.mallard.contracts.Council;
import dev.mallard.contracts.GasPool;
import dev.mallard.contracts.Gateway;
import dev.mallard.contracts.Inbox;
import dev.mallard.contracts.Migrator;
import dev.mallard.contracts.Outbox;
import dev.mallard.contracts.QbftContractStake;
import dev.mallard.contracts.StakeRegistry;
import dev.mallard.contracts.TokenBridge;
import dev.mallard.contracts.TokenRoute;
import dev.mallard.operations.evm.chainfile.ChainFile;
import dev.mallard.operations.evm.client.ChainClient;
import dev.mallard.operations.evm.client.DeployedChain;
import dev.mallard.operations.evm.client.Wallet;
import dev.mallard.stake.BridgeAddress;
import dev.mallard.stake.Epoch;
import dev.mallard.stake.Hash32;
import dev.mallard.stake.registry.Registry;
import dev.mallard.testnet.harness.ChainNetwork;
import dev.mallard.testnet.harness.DevChain;
import dev.mallard.testnet.harness.contract.ListedContracts;
import java.io.IOException;
import java.lang.reflect.Modifier;
import java.lang.reflect.RecordComponent;
import java.math.BigInteger;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.function.Function;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.apache.tuweni.bytes.Bytes;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.web3j.abi.datatypes.Address;
import org.web3j.abi.datatypes.NumericType;
import org.web3j.abi.datatypes.Type;
import org.web3j.protocol.core.DefaultBlockParameter;
import org.web3j.protocol.core.RemoteFunctionCall;
import org.web3j.tuples.Tuple;
import org.web3j.tx.ReadonlyTransactionManager;
import org.web3j.tx.gas.DefaultGasProvider;
import org.web3j.utils.Numeric;

/**
 * Compares every view of the EVM contracts' readers with the generated wrappers. A real
 * deployment's fields are often zero or equal, so both also decode results in which they differ.
 */
@Tag("system")
@SuppressWarnings("rawtypes") // web3j's API uses the raw Type.
final class ContractReadersTest {
  private static final long A = 7_951;
  private static final long B = 7_952;
  private static final BigInteger REMOTE = BigInteger.valueOf(B);
  private static final BridgeAddress NATIVE = BridgeAddress.ZERO;
  private static final Hash32 HASH = Hash32.fromHex("0x" + "5a".repeat(32));

  @AutoClose private static ChainNetwork network;
  @AutoClose private static DeployedChain chain;
  private static BridgeAddress key;
  private static BridgeAddress wrapped;

  @AutoClose private final ListedContracts listed = new ListedContracts(network, A, B);

  /**
   * If present, the generated wrappers receive this call result instead of the chain's real one.
   */
  private Optional<String> substitute = Optional.empty();

  private int compared;

  @BeforeAll
  static void connect(@TempDir Path folder) throws IOException {
    network = new ChainNetwork(folder);
    network.deployConnected(A, B);
    network.transfer(A, B, 1);
    ChainFile file = ChainFile.read(network.file(A));
    chain = new DeployedChain(file, ChainClient.connect(file));
    key = chain.validators().getFirst().key();
    wrapped = chain.wrapped(REMOTE, NATIVE).orElseThrow();
  }

  @Test
  void theOutbox() throws Exception {
    OutboxReader reader = new OutboxReader(chain.file().outbox());
    Outbox wrapper = load(Outbox::load, reader.contract());
    same(reader.admin(), wrapper.admin());
    same(reader.guardian(), wrapper.guardian());
    same(reader.isPaused(REMOTE), wrapper.isPaused(REMOTE));
    same(reader.pausedUntil(REMOTE), wrapper.pausedUntil(REMOTE));
    same(reader.version(), wrapper.VERSION());
    same(reader.source(), wrapper.source());
    same(reader.inbox(), wrapper.inbox());
    same(reader.registry(), wrapper.registry());
    same(reader.bridge(), wrapper.bridge());
    same(reader.destinations(0), wrapper.destinations(ZERO));
    same(reader.destinationsMax(), wrapper.DESTINATIONS_MAX());
    same(reader.stream(REMOTE), wrapper.stream(REMOTE));
    same(reader.firstEpoch(REMOTE), wrapper.firstEpoch(REMOTE));
    same(reader.outboxAt(REMOTE), wrapper.outboxAt(REMOTE));
    same(reader.inboxAt(REMOTE), wrapper.inboxAt(REMOTE));
    sameOnChain(
        reader.limits(REMOTE),
        wrapper.limits(REMOTE),
        limits ->
            List.of(
                limits.component2(),
                limits.component3(),
                limits.component1(),
                limits.component4()));
    same(
        reader.quote(REMOTE, 100_000, 1, 10),
        wrapper.quote(REMOTE, BigInteger.valueOf(100_000), ONE, TEN));
    same(reader.feesHeld(REMOTE), wrapper.feesHeld(REMOTE));
    same(reader.priceBounds(REMOTE), wrapper.priceBounds(REMOTE));
    same(reader.priceRangeMovedAt(REMOTE), wrapper.priceRangeMovedAt(REMOTE));
    same(reader.messageGasFor(10), wrapper.messageGasFor(TEN));
    same(reader.byteGas(), wrapper.BYTE_GAS());
    same(reader.calmGas(), wrapper.CALM_GAS());
    same(reader.confirmedAt(ONE), wrapper.confirmedAt(ONE));
    same(reader.confirmedSetExpiry(REMOTE), wrapper.confirmedSetExpiry(REMOTE));
    same(reader.replacementOf(REMOTE), wrapper.replacementOf(REMOTE));
    same(reader.isUnderNotice(REMOTE), wrapper.isUnderNotice(REMOTE));
    same(reader.noticeSeconds(), wrapper.noticeSeconds());
    same(reader.replacementSeconds(), wrapper.REPLACEMENT_SECONDS());
    same(reader.claims(REMOTE, HASH), wrapper.claims(REMOTE, HASH.toBytes()));
    same(
        reader.isCancellationDeferred(REMOTE, HASH),
        wrapper.isCancellationDeferred(REMOTE, HASH.toBytes()));
    same(reader.pauseSecondsMax(), wrapper.PAUSE_SECONDS_MAX());
    same(reader.feesEarned(REMOTE, ONE), wrapper.feesEarned(REMOTE, ONE));
    same(reader.feesPaid(REMOTE, ONE, key), wrapper.feesPaid(REMOTE, ONE, key.toHex()));
    same(reader.deliveryFees(REMOTE, ONE, key), wrapper.deliveryFees(REMOTE, ONE, key.toHex()));
    same(
        reader.deliveryFeesPaid(REMOTE, ONE, key),
        wrapper.deliveryFeesPaid(REMOTE, ONE, key.toHex()));
    same(
        reader.feesDue(REMOTE, ONE, 0),
        wrapper.feesDue(REMOTE, ONE, ZERO),
        due -> due.component2());
    assertCovered(OutboxReader.class);
  }

  @Test
  void theInbox() throws Exception {
    InboxReader reader = new InboxReader(chain.file().inbox());
    Inbox wrapper = load(Inbox::load, reader.contract());
    same(reader.admin(), wrapper.admin());
    same(reader.guardian(), wrapper.guardian());
    same(reader.isPaused(REMOTE), wrapper.isPaused(REMOTE));
    same(reader.pausedUntil(REMOTE), wrapper.pausedUntil(REMOTE));
    same(reader.destination(), wrapper.destination());
    same(reader.outbox(), wrapper.outbox());
    same(
        reader.stream(REMOTE),
        wrapper.stream(REMOTE),
        stream ->
            List.of(
                stream.component1(),
                stream.component4(),
                stream.component2(),
                0,
                stream.component3()));
    byte[] forgedEpoch =
        Numeric.hexStringToByteArray(
            String.format(Locale.ROOT, "%064x%064x%064x%064x", 0, 0, -1L, 0));
    assertEquals(
        ONE.shiftLeft(64).subtract(ONE), reader.stream(REMOTE).decode(forgedEpoch).epoch());
    same(reader.recoveryOf(REMOTE), wrapper.recoveryOf(REMOTE));
    sameOnChain(
        reader.stakeTable(REMOTE, ONE),
        wrapper.stakeTable(REMOTE, ONE),
        set ->
            List.of(
                set.component1().getFirst(),
                set.component2().getFirst(),
                set.component3(),
                set.component4()));
    same(reader.tableEnd(REMOTE), wrapper.tableEnd(REMOTE));
    same(reader.tableSecondsMax(REMOTE), wrapper.tableSecondsMax(REMOTE));
    same(reader.usualTableSecondsMax(), wrapper.TABLE_SECONDS_MAX());
    same(reader.kept(HASH), wrapper.kept(HASH.toBytes()));
    same(reader.isVoid(REMOTE, HASH), wrapper.isVoid(REMOTE, HASH.toBytes()));
    same(reader.pauseSecondsMax(), wrapper.PAUSE_SECONDS_MAX());
    same(reader.validatorAt(REMOTE, ONE, 0), wrapper.validatorAt(REMOTE, ONE, ZERO));
    same(
        reader.attestationDigest(REMOTE, ONE, 2, 10, HASH, Hash32.ZERO),
        wrapper.attestationDigest(REMOTE, ONE, BigInteger.TWO, TEN, HASH.toBytes(), new byte[32]));
    assertCovered(InboxReader.class);
  }

  @Test
  void theStakeRegistry() throws Exception {
    StakeRegistryReader reader = new StakeRegistryReader(chain.file().registry());
    StakeRegistry wrapper = load(StakeRegistry::load, reader.contract());
    same(reader.outbox(), wrapper.outbox());
    same(reader.stakeModule(), wrapper.stakeModule());
    same(reader.epoch(), wrapper.epoch());
    same(reader.startOf(ONE), wrapper.epochs(ONE), epoch -> epoch.component2());
    sameOnChain(
        reader.table(ONE),
        wrapper.table(ONE),
        set -> List.of(withoutEndpoints(set.component1()), set.component2(), set.component3()));
    sameOnChain(reader.tableUpdate(ONE), wrapper.tableUpdate(ONE), update -> update);
    sameOnChain(reader.candidates(), wrapper.candidates(), ContractReadersTest::withoutEndpoints);
    same(reader.links(key), wrapper.links(key.toHex()));
    same(reader.nodes(key), wrapper.nodes(key.toHex()));
    same(reader.ownerOf(key), wrapper.ownerOf(key.toHex()));
    same(reader.isActive(key), wrapper.isActive(key.toHex()));
    same(reader.bondFreeAt(key), wrapper.bondFreeAt(key.toHex()));
    same(reader.leftFrom(key), wrapper.leftFrom(key.toHex()));
    same(reader.accAt(REMOTE, 1), wrapper.accAt(REMOTE, ONE));
    same(reader.slashed(), wrapper.slashed());
    same(reader.bondRoom(), wrapper.bondRoom());
    same(reader.bondMin(), wrapper.bondMin());
    same(reader.stakeFloor(), wrapper.stakeFloor());
    same(reader.validatorsMax(), wrapper.validatorsMax());
    same(reader.needsAdmission(), wrapper.needsAdmission());
    same(reader.epochSecondsMin(), wrapper.epochSecondsMin());
    same(reader.epochSecondsMax(), wrapper.epochSecondsMax());
    same(reader.tableSeconds(), wrapper.tableSeconds());
    same(reader.evidenceSeconds(), wrapper.evidenceSeconds());
    same(reader.growthSeconds(), wrapper.growthSeconds());
    same(reader.growthParts(), wrapper.GROWTH_PARTS());
    same(reader.awakeSeconds(), wrapper.AWAKE_SECONDS());
    same(reader.silentSeconds(), wrapper.SILENT_SECONDS());

    Registry validated = chain.read(reader.registry(chain.id(), new Epoch(1)));
    assertEquals(chain.read(reader.table(ONE)), ValidatorSet.of(validated.table()));
    compared++;
    sameOnChain(reader.listings(), wrapper.candidates(), listings -> listings);
    same(reader.keyOf(key), wrapper.keyOf(key.toHex()));
    same(reader.isSlashed(key), wrapper.isSlashed(key.toHex()));
    same(reader.isAdmitted(key), wrapper.isAdmitted(key.toHex()));
    same(reader.canClose(), wrapper.canClose());
    same(reader.closedUntil(), wrapper.closedUntil());
    same(reader.closedSeconds(), wrapper.CLOSED_SECONDS());
    same(reader.questionsMax(), wrapper.QUESTIONS_MAX());
    assertCovered(StakeRegistryReader.class);
  }

  @Test
  void theTokenBridge() throws Exception {
    TokenBridgeReader reader = new TokenBridgeReader(chain.file().bridge());
    TokenBridge wrapper = load(TokenBridge::load, reader.contract());
    same(reader.admin(), wrapper.admin());
    same(reader.guardian(), wrapper.guardian());
    same(reader.isPaused(REMOTE), wrapper.isPaused(REMOTE));
    same(reader.pausedUntil(REMOTE), wrapper.pausedUntil(REMOTE));
    same(reader.chain(), wrapper.chain());
    same(reader.outbox(), wrapper.outbox());
    same(reader.inbox(), wrapper.inbox());
    same(reader.peers(REMOTE), wrapper.peers(REMOTE));
    same(reader.arrivalGas(REMOTE), wrapper.arrivalGas(REMOTE));
    same(reader.isHome(NATIVE), wrapper.isHome(NATIVE.toHex()));
    sameOnChain(reader.homeOf(wrapped), wrapper.homeOf(wrapped.toHex()), home -> home);
    for (long invalidChain : new long[] {0, Long.MIN_VALUE}) {
      byte[] home =
          Numeric.hexStringToByteArray(String.format(Locale.ROOT, "%064x%064x", invalidChain, 1));
      assertEquals(Optional.empty(), reader.homeOf(wrapped).decode(home));
    }
    same(reader.bridged(REMOTE, NATIVE), wrapper.bridged(REMOTE, NATIVE.toHex()));
    same(reader.escrowed(NATIVE, REMOTE), wrapper.escrowed(NATIVE.toHex(), REMOTE));
    same(reader.limitOf(NATIVE, REMOTE), wrapper.limitOf(NATIVE.toHex(), REMOTE));
    same(reader.isSent(REMOTE, HASH), wrapper.isSent(REMOTE, HASH.toBytes()));
    same(reader.pauseSecondsMax(), wrapper.PAUSE_SECONDS_MAX());
    same(reader.isRefunded(REMOTE, HASH), wrapper.isRefunded(REMOTE, HASH.toBytes()));
    same(
        reader.quote(REMOTE, 100_000, 10), wrapper.quote(REMOTE, BigInteger.valueOf(100_000), TEN));
    assertCovered(TokenBridgeReader.class);
  }

  @Test
  void aTokenRoute() throws Exception {
    BridgeAddress route = listed.nativeRoute(A, B, false).getFirst().contract().address();
    TokenRouteReader reader = new TokenRouteReader(route);
    TokenRoute wrapper = load(TokenRoute::load, reader.contract());
    same(reader.issuer(), wrapper.issuer());
    same(reader.guardian(), wrapper.guardian());
    same(reader.verifier(), wrapper.verifier());
    same(reader.successor(), wrapper.successor());
    same(reader.awaitsHandOver(), wrapper.awaitsHandOver());
    same(reader.circulating(), wrapper.circulating());
    sameOnChain(reader.linkedChains(), wrapper.linkedChains(), chains -> chains);
    same(reader.links(REMOTE), wrapper.links(REMOTE), link -> leaves(link).subList(0, 5));
    same(reader.stageOf(REMOTE), wrapper.stageOf(REMOTE));
    same(reader.limitOf(REMOTE), wrapper.limitOf(REMOTE));
    same(reader.quote(REMOTE), wrapper.quote(REMOTE));
    same(reader.records(HASH), wrapper.records(HASH.toBytes()));
    same(reader.quoteRejection(REMOTE), wrapper.quoteRejection(REMOTE));
    same(reader.isPaused(REMOTE), wrapper.isPaused(REMOTE));
    assertCovered(TokenRouteReader.class);
  }

  @Test
  void aGasPool() throws Exception {
    GasPoolReader reader =
        new GasPoolReader(BridgeAddress.fromHex(listed.pools(A, B).getFirst().address()));
    GasPool wrapper = load(GasPool::load, reader.contract());
    same(reader.sponsor(), wrapper.sponsor());
    same(reader.isPaused(), wrapper.isPaused());
    same(reader.peers(REMOTE), wrapper.peers(REMOTE));
    same(reader.available(), wrapper.available());
    same(reader.held(), wrapper.held());
    same(reader.offers(REMOTE), wrapper.offers(REMOTE));
    same(reader.caps(REMOTE), wrapper.caps(REMOTE));
    same(reader.leftToday(REMOTE, true), wrapper.leftToday(REMOTE, true));
    same(reader.quote(REMOTE, TEN), wrapper.quote(REMOTE, TEN));
    same(reader.refundRoom(REMOTE), wrapper.refundRoom(REMOTE));
    same(reader.arrivalGas(REMOTE), wrapper.arrivalGas(REMOTE));
    same(reader.defaultArrivalGas(), wrapper.ARRIVAL_GAS());
    assertCovered(GasPoolReader.class);
  }

  @Test
  void theGateway() throws Exception {
    GatewayReader reader = new GatewayReader(chain.file().gateway().orElseThrow());
    Gateway wrapper = load(Gateway::load, reader.contract());
    same(reader.admin(), wrapper.admin());
    same(reader.isSealed(), wrapper.isSealed());
    same(reader.isFailed(HASH), wrapper.isFailed(HASH.toBytes()));
    same(reader.installer(), wrapper.installer());
    same(reader.isUnpaid(HASH), wrapper.isUnpaid(HASH.toBytes()));
    same(reader.links(REMOTE), wrapper.links(REMOTE));
    same(reader.credit(key, wrapped), wrapper.credit(key.toHex(), wrapped.toHex()));
    BigInteger gas = BigInteger.valueOf(100_000);
    same(reader.quote(REMOTE, gas, 10), wrapper.quote(REMOTE, gas, TEN));
    assertCovered(GatewayReader.class);
  }

  @Test
  void aCouncil() throws Exception {
    ChainClient client = chain.chain();
    String council =
        client.deploy(
            Wallet.open(client, 0),
            Council.BINARY,
            List.of(new Address(chain.file().registry().toHex())));
    var propose =
        client.load(Council::load, council).propose(chain.file().outbox().toHex(), HASH.toBytes());
    DevChain.sendAs(client, key.toHex(), council, propose.encodeFunctionCall());
    CouncilReader reader = new CouncilReader(BridgeAddress.fromHex(council));
    Council wrapper = load(Council::load, reader.contract());
    same(reader.registry(), wrapper.registry());
    same(reader.delaySeconds(), wrapper.delaySeconds());
    same(reader.openSeconds(), wrapper.OPEN_SECONDS());
    same(reader.count(), wrapper.count());
    sameOnChain(reader.proposal(1), wrapper.proposal(ONE), proposal -> proposal);
    same(reader.agrees(1, key), wrapper.agrees(ONE, key.toHex()));
    same(reader.support(1), wrapper.support(ONE));
    assertCovered(CouncilReader.class);
  }

  /** An adapter needs a chain with its own staking, so it is not deployed here. */
  @Test
  void aStakeAdapter() throws Exception {
    StakeAdapterReader reader = new StakeAdapterReader(NATIVE);
    QbftContractStake wrapper = load(QbftContractStake::load, reader.contract());
    sameWithoutChain(reader.registry(), wrapper.registry());
    sameWithoutChain(reader.validatorContract(), wrapper.validatorContract());
    sameWithoutChain(reader.accountOf(key), wrapper.accountOf(key.toHex()));
    sameWithoutChain(reader.validatorOf(key), wrapper.validatorOf(key.toHex()));
    sameWithoutChain(reader.weightOf(key), wrapper.weightOf(key.toHex()));
    sameWithoutChain(reader.authorizations(key), wrapper.authorizations(key.toHex()));
    assertCovered(StakeAdapterReader.class);
  }

  @Test
  void aMigrator() throws Exception {
    MigratorReader reader = new MigratorReader(NATIVE);
    sameWithoutChain(reader.feeBalance(key), load(Migrator::load, NATIVE).feeBalance(key.toHex()));
    assertCovered(MigratorReader.class);
  }

  @Test
  void aToken() throws Exception {
    Erc20Reader reader = new Erc20Reader(wrapped);
    BridgedToken wrapper = load(BridgedToken::load, reader.contract());
    same(reader.totalSupply(), wrapper.totalSupply());
    same(reader.balanceOf(key), wrapper.balanceOf(key.toHex()));
    same(reader.allowance(key, wrapped), wrapper.allowance(key.toHex(), wrapped.toHex()));
    sameOnChain(reader.name(), wrapper.name(), name -> name);
    sameOnChain(reader.symbol(), wrapper.symbol(), symbol -> symbol);
    sameOnChain(reader.requiredName(), wrapper.name(), name -> name);
    sameOnChain(reader.requiredSymbol(), wrapper.symbol(), symbol -> symbol);
    assertThrows(IOException.class, () -> reader.requiredName().decode(new byte[0]));
    same(reader.decimals(), wrapper.decimals());
    same(reader.number("totalSupply"), wrapper.totalSupply());
    assertCovered(Erc20Reader.class);
  }

  private <T> T load(ChainClient.WrapperLoader<T> loader, BridgeAddress address) {
    ChainClient client = chain.chain();
    var manager =
        new ReadonlyTransactionManager(client.web3j(), NATIVE.toHex()) {
          @Override
          public String sendCall(String to, String data, DefaultBlockParameter block)
              throws IOException {
            return substitute.isPresent() ? substitute.get() : client.call(to, data);
          }
        };
    return loader.load(address.toHex(), client.web3j(), manager, new DefaultGasProvider());
  }

  private void assertCovered(Class<?> reader) {
    assertEquals(
        Stream.of(reader.getMethods())
            .filter(method ->
                method.getReturnType() == View.class && !Modifier.isStatic(method.getModifiers()))
            .count(),
        compared);
  }

  /** Compares the call data and the chain's result. {@code fields} picks the reader's fields. */
  private <T> void sameOnChain(View<?> view, RemoteFunctionCall<T> call, Function<T, Object> fields)
      throws Exception {
    assertEquals(call.encodeFunctionCall(), view.data());
    assertEquals(texts(fields.apply(call.send())), texts(chain.read(view)), view.data());
    compared++;
  }

  private <T> void same(View<?> view, RemoteFunctionCall<T> call) throws Exception {
    same(view, call, result -> result);
  }

  /**
   * Compares a reader with its generated wrapper on the chain's real result. If the result has a
   * fixed size, also compares them on made-up results, in each of which one word has its type's
   * largest value.
   */
  private <T> void same(View<?> view, RemoteFunctionCall<T> call, Function<T, Object> fields)
      throws Exception {
    sameOnChain(view, call, fields);
    List<Object> read = leaves(chain.read(view));
    List<Type> words =
        words(
            call.decodeFunctionResponse(chain.chain().call(view.contract().toHex(), view.data())));
    for (int i = 0; i < words.size(); i++) {
      int bits = words.get(i) instanceof NumericType number ? number.getBitSize() : 1;
      // A reader returns a long only for a number that cannot reach 2^63.
      boolean isBig = i < read.size() && read.get(i) instanceof BigInteger;
      BigInteger largest = ONE.shiftLeft(isBig ? bits : Math.min(bits, 63)).subtract(ONE);
      List<String> result = new ArrayList<>(Collections.nCopies(words.size(), "0".repeat(64)));
      result.set(i, Numeric.toHexStringNoPrefixZeroPadded(largest, 64));
      String data = "0x" + String.join("", result);
      substitute = Optional.of(data);
      assertEquals(
          texts(fields.apply(call.send())),
          texts(view.decode(Numeric.hexStringToByteArray(data))),
          view.data());
    }
    substitute = Optional.empty();
  }

  /** Compares the call data, and the decoding of a result whose two words differ. */
  private void sameWithoutChain(View<?> view, RemoteFunctionCall<?> call) throws Exception {
    String data = String.format(Locale.ROOT, "0x%064x%064x", Long.MAX_VALUE, -2L);
    substitute = Optional.of(data);
    assertEquals(call.encodeFunctionCall(), view.data());
    assertEquals(texts(call.send()), texts(view.decode(Numeric.hexStringToByteArray(data))));
    compared++;
  }

  /** Replaces each struct by its fields. */
  private static List<Type> words(List<?> values) {
    List<Type> words = new ArrayList<>();
    for (Object value : values) {
      words.addAll(
          ((Type) value).getValue() instanceof List<?> struct
              ? words(struct)
              : List.of((Type) value));
    }
    return words;
  }

  private static List<?> withoutEndpoints(List<?> validators) {
    return validators.stream().map(validator -> leaves(validator).subList(0, 2)).toList();
  }

  static List<String> texts(Object value) {
    return leaves(value).stream().map(String::valueOf).toList();
  }

  /** Lists the numbers, flags and hex strings in a result of either decoder, in order. */
  private static List<Object> leaves(Object value) {
    return switch (value) {
      case BridgeAddress address -> List.of(address.toHex());
      case Hash32 hash -> List.of(hash.toHex());
      case Bytes bytes -> List.of(bytes.toHexString());
      case byte[] bytes -> List.of(Numeric.toHexString(bytes));
      case OptionalInt number -> List.of(number.orElseThrow());
      case Optional<?> present -> leaves(present.orElseThrow());
      case Type<?> typed -> leaves(typed.getValue());
      case List<?> list -> list.stream().flatMap(element -> leaves(element).stream()).toList();
      case Tuple tuple ->
          parts(tuple, IntStream.rangeClosed(1, tuple.getSize()).mapToObj(i -> "component" + i));
      case Record fields ->
          parts(
              fields,
              Stream.of(fields.getClass().getRecordComponents()).map(RecordComponent::getName));
      default -> List.of(value);
    };
  }

  private static List<Object> parts(Object value, Stream<String> accessors) {
    List<Object> parts = new ArrayList<>();
    try {
      for (String accessor : accessors.toList()) {
        parts.add(value.getClass().getMethod(accessor).invoke(value));
      }
    } catch (ReflectiveOperationException missing) {
      throw new LinkageError(value.getClass().getName(), missing);
    }
    return leaves(parts);
  }
}
