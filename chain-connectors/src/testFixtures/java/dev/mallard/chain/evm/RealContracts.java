package dev.mallard.chain.evm;

import dev.mallard.chain.BlockRef;
import dev.mallard.chain.Delivery;
import dev.mallard.chain.KeccakAccumulator;
import dev.mallard.chain.OutboxEntry;
import dev.mallard.chain.SubmissionStatus;
import dev.mallard.chain.TableUpdate;
import dev.mallard.chain.evm.internal.abi.BridgeAbi;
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

/**
 * The production contracts deployed on an {@link Anvil}, connected to a remote chain with four
 * validators.
 */
public final class RealContracts {
  static final BridgeAddress REMOTE_INBOX =
      BridgeAddress.fromHex("0x00000000000000000000000000000000000a11ce");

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

  public RealContracts(Anvil anvil, RsmId source) {
    this(anvil, source, BridgeAddress.ZERO);
  }

  /**
   * Deploys the contracts with epochs of one to two seconds.
   *
   * @param stakeModule the staking module that holds the validators' stake, or zero if they bond in
   *     the registry
   */
  public RealContracts(Anvil anvil, RsmId source, BridgeAddress stakeModule) {
    this(anvil, source, stakeModule, 1, 2);
  }

  public RealContracts(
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
    this.registry =
        deploy(StakeRegistry.BINARY, registryArguments(epochSecondsMin, epochSecondsMax));
    call(outbox, "setWriters", List.of(address(inbox), address(registry)));
    connect(source, Bytes.wrap(tableUpdate().getValue()));
  }

  /**
   * Registers a remote chain's validator set, and sets the price of messages to that chain to zero.
   */
  public void connect(RsmId chain, Bytes validatorSet) {
    call(
        inbox,
        "addSource",
        List.of(new Uint64(chain.value()), new DynamicBytes(validatorSet.toArray())));
    call(
        outbox,
        "setPrice",
        List.of(new Uint64(chain.value()), new Uint56(BigInteger.ZERO), new Uint32(550_000)));
  }

  /** Returns the constructor arguments of a StakeRegistry for at most ten validators. */
  @SuppressWarnings("rawtypes") // The web3j encoder takes raw types.
  private List<Type> registryArguments(long epochSecondsMin, long epochSecondsMax) {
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

  /** Registers the given local validators with equal stake, and starts this chain's first epoch. */
  public void activate(Credentials... localValidators) {
    // Turn off the rate limit on new stake. Validators that join later bond as much as the initial
    // ones, which would exceed it.
    call(registry, "setRules", List.of(new Uint96(0), new Uint64(0), new Bool(false)));
    for (Credentials each : localValidators) {
      register(each);
    }
    call(
        registry,
        "activate",
        List.of(new Uint256(localValidators.length), new Uint256(100L * localValidators.length)));
  }

  public void register(Credentials validator) {
    BridgeAddress key = BridgeAddress.fromHex(validator.getAddress());
    RsmId local = new RsmId(anvil.chainId());
    Hash32 proof = KeccakAccumulator.keccak(KeyProof.text(local, registry, deployer, key));
    call(
        registry,
        "register",
        List.of(
            address(key),
            new Utf8String("127.0.0.1:7000"),
            new DynamicBytes(new CredentialsSigner(validator).sign(proof).toArray())),
        stakeModule.equals(BridgeAddress.ZERO) ? "0x64" : "0x0");
  }

  /** Connects another remote chain, whose attestations are bound to the given Outbox. */
  public void open(RsmId chain, BridgeAddress remoteOutbox) {
    call(
        outbox,
        "open",
        List.of(new Uint64(chain.value()), address(remoteOutbox), address(REMOTE_INBOX)));
    call(inbox, "addSource", List.of(new Uint64(chain.value()), tableUpdate()));
  }

  /**
   * Starts a rewind of the Inbox to before its first entry. To do so, it announces a replacement of
   * the remote validator set, advances the chain's time past the notice, and installs the same
   * validators again.
   */
  public void reanchorAtStart() {
    call(outbox, "announceReplacement", List.of(new Uint64(source.value())));
    anvil.rpc("evm_increaseTime", Duration.ofDays(31).toSeconds());
    anvil.mine(1);
    call(
        inbox,
        "reanchor",
        List.of(new Uint64(source.value()), tableUpdate(), new Uint64(0), new Uint64(0)));
  }

  /**
   * Completes the rewind that {@link #reanchorAtStart} began, for an Inbox that has accepted
   * exactly one entry, whose hash is given.
   */
  public void unwindFirst(Hash32 entryHash) {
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

  /** Makes a validator leave the set at the end of the epoch. */
  public void resign(BridgeAddress key) {
    call(registry, "resign", List.of(address(key)));
  }

  /** Sends a heartbeat on behalf of the given validator. */
  public void heartbeat(Credentials validator) {
    callAs(BridgeAddress.fromHex(validator.getAddress()), registry, "awake", List.of());
  }

  /**
   * Tells the Outbox that the remote chain, whose Inbox is {@code remoteInbox}, has adopted the
   * local validator set of the given epoch.
   */
  public void confirm(Epoch epoch, BridgeAddress remoteInbox) {
    callAs(
        inbox,
        outbox,
        "confirm",
        List.of(new Uint64(source.value()), new Uint64(epoch.number()), address(remoteInbox)));
  }

  /** Opens a connection in the Outbox to another remote chain with the given Outbox and Inbox. */
  public void open(RsmId chain, BridgeAddress remoteOutbox, BridgeAddress remoteInbox) {
    call(
        outbox,
        "open",
        List.of(new Uint64(chain.value()), address(remoteOutbox), address(remoteInbox)));
  }

  /**
   * Sends a transaction to the StakeRegistry from the deployer's account, and returns the result
   * for the caller to check.
   */
  public SubmissionStatus.Mined callRegistry(String data) {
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

  /**
   * Returns the outgoing stream's accumulator after {@code count} entries as the StakeRegistry has
   * recorded it, or zero if it has no such record.
   */
  public Hash32 recordedAcc(long count) {
    String data =
        BridgeAbi.REGISTRY
            .accAt(BridgeAbi.id(source), BridgeAbi.unsigned(count))
            .encodeFunctionCall();
    return Hash32.fromHex(
        anvil
            .rpc("eth_call", Map.of("to", registry.toHex(), "data", data), "latest")
            .stringValue());
  }

  @SuppressWarnings("rawtypes") // The web3j encoder takes raw types.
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

  public BridgeAddress outbox() {
    return outbox;
  }

  public BridgeAddress inbox() {
    return inbox;
  }

  public BridgeAddress registry() {
    return registry;
  }

  /** Sends a message to an account without code. */
  public void send(RsmId destination, int flags, long deadlineSeconds, byte[] payload) {
    send(destination, deployer, flags, deadlineSeconds, payload);
  }

  public void send(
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

  /**
   * Returns a delivery that starts at the stream's first entry, certified by three of the four
   * validators.
   */
  public Delivery certified(List<OutboxEntry> entries, long sequence) {
    return certified(0, Hash32.ZERO, entries, sequence);
  }

  /** Returns a certified delivery that continues from the given bundle number and accumulator. */
  public Delivery certified(
      long previousSequence, Hash32 previousAcc, List<OutboxEntry> entries, long sequence) {
    RsmId local = new RsmId(anvil.chainId());
    dev.mallard.stake.StreamId stream = new dev.mallard.stake.StreamId(source, local);
    Hash32 acc = previousAcc;
    for (OutboxEntry entry : entries) {
      acc = new KeccakAccumulator().extend(stream, acc, entry);
    }
    byte[] digest = digest(source, sequence, entries.getLast().index(), acc);
    byte[] signatures = new byte[0];
    for (Credentials validator : validators.subList(0, SIGNERS)) {
      Bytes signature = new CredentialsSigner(validator).sign(Hash32.of(digest));
      signatures = Bytes.concatenate(Bytes.wrap(signatures), signature).toArray();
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

  /**
   * Returns the attestation digest that the Inbox computes for the first epoch and a zero header
   * hash.
   */
  public byte[] digest(RsmId chain, long sequence, long count, Hash32 acc) {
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
    String response =
        anvil.rpc("eth_call", Map.of("to", inbox.toHex(), "data", data), "latest").stringValue();
    return Bytes.fromHexString(response).toArray();
  }

  @SuppressWarnings("rawtypes") // The web3j encoder takes raw types.
  private static String encode(String function, List<Type> arguments) {
    return FunctionEncoder.encode(new Function(function, arguments, List.of()));
  }

  @SuppressWarnings("rawtypes") // The web3j encoder takes raw types.
  private void call(BridgeAddress to, String function, List<Type> arguments) {
    call(to, function, arguments, "0x0");
  }

  @SuppressWarnings("rawtypes") // The web3j encoder takes raw types.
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

  @SuppressWarnings("rawtypes") // The web3j encoder takes raw types.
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
