package dev.mallard.chain.evm;

import dev.mallard.chain.BlockRef;
import dev.mallard.chain.Delivery;
import dev.mallard.chain.KeccakAccumulator;
import dev.mallard.chain.OutboxEntry;
import dev.mallard.chain.SubmissionStatus;
import dev.mallard.chain.TableUpdate;
import dev.mallard.contracts.Inbox;
import dev.mallard.contracts.Outbox;
import dev.mallard.contracts.StakeRegistry;
import dev.mallard.stake.BridgeAddress;
import dev.mallard.stake.Epoch;
import dev.mallard.stake.FaultModel;
import dev.mallard.stake.Hash32;
import dev.mallard.stake.RsmId;
import dev.mallard.stake.Stake;
import dev.mallard.stake.StakeTable;
import dev.mallard.stake.Validator;
import java.math.BigInteger;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.stream.IntStream;
import org.apache.tuweni.bytes.Bytes;
import org.web3j.abi.FunctionEncoder;
import org.web3j.abi.datatypes.Address;
import org.web3j.abi.datatypes.Bool;
import org.web3j.abi.datatypes.DynamicArray;
import org.web3j.abi.datatypes.DynamicBytes;
import org.web3j.abi.datatypes.Function;
import org.web3j.abi.datatypes.Type;
import org.web3j.abi.datatypes.Utf8String;
import org.web3j.abi.datatypes.generated.Bytes32;
import org.web3j.abi.datatypes.generated.Uint256;
import org.web3j.abi.datatypes.generated.Uint32;
import org.web3j.abi.datatypes.generated.Uint56;
import org.web3j.abi.datatypes.generated.Uint64;
import org.web3j.abi.datatypes.generated.Uint8;
import org.web3j.abi.datatypes.generated.Uint96;
import org.web3j.crypto.Credentials;
import org.web3j.crypto.ECKeyPair;
import tools.jackson.databind.JsonNode;

/** The bridge's own contracts on an {@link Anvil}, with four validators of the other chain. */
final class RealContracts {
  private static final int VALIDATORS = 4;
  private static final int SIGNERS = 3;

  private final Anvil anvil;
  private final RsmId source;
  private final BridgeAddress deployer;
  private final List<Credentials> validators =
      IntStream.range(1, VALIDATORS + 1)
          .mapToObj(i -> Credentials.create(ECKeyPair.create(BigInteger.valueOf(i))))
          .sorted((a, b) -> a.getAddress().compareTo(b.getAddress()))
          .toList();
  private final BridgeAddress outbox;
  private final BridgeAddress inbox;
  private final BridgeAddress registry;
  private final BridgeAddress stakeModule;

  RealContracts(Anvil anvil, RsmId source) {
    this(anvil, source, BridgeAddress.ZERO);
  }

  /**
   * @param stakeModule who holds the validators' stake; zero if they bond
   */
  RealContracts(Anvil anvil, RsmId source, BridgeAddress stakeModule) {
    this(anvil, source, stakeModule, 1, 2);
  }

  RealContracts(
      Anvil anvil,
      RsmId source,
      BridgeAddress stakeModule,
      long epochSecondsMin,
      long epochSecondsMax) {
    this.anvil = anvil;
    this.stakeModule = stakeModule;
    this.source = source;
    this.deployer = BridgeAddress.fromHex(anvil.rpc("eth_accounts").get(0).stringValue());
    this.outbox = deploy(Outbox.BINARY, List.of(address(deployer)));
    this.inbox = deploy(Inbox.BINARY, List.of(address(outbox), address(deployer)));
    this.registry = deploy(StakeRegistry.BINARY, registryRules(epochSecondsMin, epochSecondsMax));
    call(outbox, "setWriters", List.of(address(inbox), address(registry)));
    connect(source, Bytes.wrap(tableUpdate().getValue()));
  }

  /** Registers a chain's validator set; messages to it are free. */
  void connect(RsmId chain, Bytes validatorSet) {
    call(
        inbox,
        "addSource",
        List.of(new Uint64(chain.value()), new DynamicBytes(validatorSet.toArray())));
    call(
        outbox,
        "setPrice",
        List.of(new Uint64(chain.value()), new Uint56(BigInteger.ZERO), new Uint32(550_000)));
  }

  /** Ten places. */
  @SuppressWarnings("rawtypes") // as web3j's encoder takes it
  private List<Type> registryRules(long epochSecondsMin, long epochSecondsMax) {
    return List.of(
        address(outbox),
        address(stakeModule),
        new Uint96(1),
        new Uint64(10),
        new Uint64(epochSecondsMin),
        new Uint64(epochSecondsMax),
        new Uint64(Duration.ofDays(30).toSeconds()),
        new Uint64(1));
  }

  /** The first epoch of this chain begins, with validators that have the same stake. */
  void activate(Credentials... validatorsHere) {
    // No cap on new bonds: every later validator brings as much as each first one.
    call(registry, "setRules", List.of(new Uint96(0), new Uint64(0), new Bool(false)));
    for (Credentials each : validatorsHere) {
      register(each);
    }
    call(
        registry,
        "activate",
        List.of(new Uint256(validatorsHere.length), new Uint256(100L * validatorsHere.length)));
  }

  void register(Credentials validator) {
    BridgeAddress key = BridgeAddress.fromHex(validator.getAddress());
    RsmId here = new RsmId(anvil.chainId());
    Hash32 proof = KeccakAccumulator.keccak(KeyProof.text(here, registry, deployer, key));
    call(
        registry,
        "register",
        List.of(
            address(key),
            new Utf8String("127.0.0.1:7000"),
            new DynamicBytes(new CredentialsSigner(validator).sign(proof).toArray())),
        stakeModule.equals(BridgeAddress.ZERO) ? "0x64" : "0x0");
  }

  /** Connects a further chain, whose attestations name its Outbox. */
  void open(RsmId chain, BridgeAddress outboxThere) {
    call(
        outbox,
        "open",
        List.of(
            new Uint64(chain.value()), address(outboxThere), address(TestBridge.OTHER_ADDRESS)));
    call(inbox, "addSource", List.of(new Uint64(chain.value()), tableUpdate()));
  }

  /** Waits out the notice, then installs the same validators and starts a rewind to entry 0. */
  void reanchorAtStart() {
    call(outbox, "announceReplacement", List.of(new Uint64(source.value())));
    anvil.rpc("evm_increaseTime", Duration.ofDays(31).toSeconds());
    anvil.mine(1);
    call(
        inbox,
        "reanchor",
        List.of(new Uint64(source.value()), tableUpdate(), new Uint64(0), new Uint64(0)));
  }

  /** Takes back the Inbox's only entry. */
  void unwindFirst(Hash32 entryHash) {
    call(
        inbox,
        "unwind",
        List.of(
            new Uint64(source.value()),
            new Bytes32(Hash32.ZERO.toBytes()),
            new DynamicArray<>(Bytes32.class, List.of(new Bytes32(entryHash.toBytes())))));
  }

  private DynamicBytes tableUpdate() {
    return new DynamicBytes(TableUpdate.write(table(), Long.MAX_VALUE).toArrayUnsafe());
  }

  /** A validator leaves with the end of the epoch. */
  void resign(BridgeAddress key) {
    call(registry, "resign", List.of(address(key)));
  }

  /** Another validator's node says that it runs. */
  void awake(Credentials validator) {
    callAs(BridgeAddress.fromHex(validator.getAddress()), registry, "awake", List.of());
  }

  /** The other chain, whose Inbox that is, takes up the stake table of an epoch of this one. */
  void confirm(Epoch epoch, BridgeAddress inboxThere) {
    callAs(
        inbox,
        outbox,
        "confirm",
        List.of(new Uint64(source.value()), new Uint64(epoch.number()), address(inboxThere)));
  }

  /** Connects a further chain, whose contracts are named. */
  void open(RsmId chain, BridgeAddress outboxThere, BridgeAddress inboxThere) {
    call(
        outbox,
        "open",
        List.of(new Uint64(chain.value()), address(outboxThere), address(inboxThere)));
  }

  /** Anybody may, and it must succeed. */
  SubmissionStatus.Mined callRegistry(String data) {
    JsonNode receipt =
        anvil.transact(
            Map.of(
                "from", deployer.toHex(), "to", registry.toHex(), "data", data, "gas", "0x989680"));
    return new SubmissionStatus.Mined(
        Hash32.fromHex(receipt.get("transactionHash").stringValue()),
        new BlockRef(
            Long.decode(receipt.get("blockNumber").stringValue()),
            Hash32.fromHex(receipt.get("blockHash").stringValue())),
        "0x1".equals(receipt.get("status").stringValue()),
        Long.decode(receipt.get("gasUsed").stringValue()));
  }

  /** The accumulator that the registry has for a count of the stream to the other chain. */
  Hash32 noted(long count) {
    String data =
        BridgeAbi.REGISTRY
            .accAt(BridgeAbi.id(source), BridgeAbi.unsigned(count))
            .encodeFunctionCall();
    return Hash32.fromHex(
        anvil
            .rpc("eth_call", Map.of("to", registry.toHex(), "data", data), "latest")
            .stringValue());
  }

  @SuppressWarnings("rawtypes") // as web3j's encoder takes it
  private void callAs(BridgeAddress from, BridgeAddress to, String function, List<Type> arguments) {
    anvil.fund(from.toHex());
    anvil.rpc("anvil_impersonateAccount", from.toHex());
    anvil.transact(
        Map.of("from", from.toHex(), "to", to.toHex(), "data", encode(function, arguments)));
  }

  private StakeTable table() {
    List<Validator> rows = new ArrayList<>();
    for (Credentials each : validators) {
      BridgeAddress key = BridgeAddress.fromHex(each.getAddress());
      rows.add(new Validator(rows.size(), key, Stake.of(10)));
    }
    return new StakeTable(source, Epoch.FIRST, rows, FaultModel.bft(Stake.of(10L * rows.size())));
  }

  BridgeAddress outbox() {
    return outbox;
  }

  BridgeAddress inbox() {
    return inbox;
  }

  BridgeAddress registry() {
    return registry;
  }

  /** A message to an account without code. */
  void send(RsmId destination, int flags, long deadlineSeconds, byte[] payload) {
    send(destination, deployer, flags, deadlineSeconds, payload);
  }

  void send(
      RsmId destination, BridgeAddress recipient, int flags, long deadlineSeconds, byte[] payload) {
    call(
        outbox,
        "send",
        List.of(
            new Uint64(destination.value()),
            address(recipient),
            new Uint32(100_000),
            new Uint8(flags),
            new Uint64(new BigInteger(Long.toUnsignedString(deadlineSeconds))),
            new DynamicBytes(payload)));
  }

  /** A delivery of everything sent so far, certified by three of four. */
  Delivery certified(List<OutboxEntry> entries, long sequence) {
    return certified(0, Hash32.ZERO, entries, sequence);
  }

  /** One that begins where another one ends. */
  Delivery certified(
      long previousSequence, Hash32 previousAcc, List<OutboxEntry> entries, long sequence) {
    RsmId here = new RsmId(anvil.chainId());
    dev.mallard.stake.StreamId stream = new dev.mallard.stake.StreamId(source, here);
    Hash32 acc = previousAcc;
    for (OutboxEntry entry : entries) {
      acc = new KeccakAccumulator().extend(stream, acc, entry);
    }
    byte[] digest = digest(source, sequence, entries.getLast().index(), acc);
    byte[] signatures = new byte[0];
    for (Credentials validator : validators.subList(0, SIGNERS)) {
      Bytes one = new CredentialsSigner(validator).sign(Hash32.of(digest));
      signatures = Bytes.concatenate(Bytes.wrap(signatures), one).toArray();
    }
    return new Delivery(
        stream,
        previousSequence,
        previousAcc,
        entries,
        Epoch.FIRST,
        sequence,
        Hash32.ZERO,
        Bytes.of((1 << SIGNERS) - 1),
        Bytes.wrap(signatures));
  }

  /** As the Inbox computes it, for the first epoch and a header of zero. */
  byte[] digest(RsmId chain, long sequence, long count, Hash32 acc) {
    String data =
        encode(
            "attestationDigest",
            List.of(
                new Uint64(chain.value()),
                new Uint64(1),
                new Uint64(sequence),
                new Uint64(count),
                new Bytes32(acc.toBytes()),
                new Bytes32(Hash32.ZERO.toBytes())));
    String answer =
        anvil.rpc("eth_call", Map.of("to", inbox.toHex(), "data", data), "latest").stringValue();
    return Bytes.fromHexString(answer).toArray();
  }

  @SuppressWarnings("rawtypes") // as web3j's encoder takes it
  private static String encode(String function, List<Type> arguments) {
    return FunctionEncoder.encode(new Function(function, arguments, List.of()));
  }

  @SuppressWarnings("rawtypes") // as web3j's encoder takes it
  private void call(BridgeAddress to, String function, List<Type> arguments) {
    call(to, function, arguments, "0x0");
  }

  @SuppressWarnings("rawtypes") // as web3j's encoder takes it
  private void call(BridgeAddress to, String function, List<Type> arguments, String value) {
    anvil.transact(
        Map.of(
            "from",
            deployer.toHex(),
            "to",
            to.toHex(),
            "data",
            encode(function, arguments),
            "value",
            value,
            "gas",
            "0x989680"));
  }

  @SuppressWarnings("rawtypes") // as web3j's encoder takes it
  private BridgeAddress deploy(String binary, List<Type> arguments) {
    String prefix = binary.startsWith("0x") ? "" : "0x";
    String data = prefix + binary + FunctionEncoder.encodeConstructor(arguments);
    return BridgeAddress.fromHex(
        anvil
            .transact(Map.of("from", deployer.toHex(), "data", data, "gas", "0x989680"))
            .get("contractAddress")
            .stringValue());
  }

  private static Address address(BridgeAddress address) {
    return new Address(address.toHex());
  }
}
