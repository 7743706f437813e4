package dev.mallard.testnet.harness;

import static dev.mallard.testnet.harness.BridgedChain.NATIVE;
import static dev.mallard.testnet.harness.Cli.mallard;
import static dev.mallard.testnet.harness.Cli.words;
import static org.junit.jupiter.api.Assertions.assertDoesNotThrow;

import dev.mallard.chain.KeccakAccumulator;
import dev.mallard.chain.OutboxEntry;
import dev.mallard.chain.evm.ContractsVersion;
import dev.mallard.contracts.Inbox;
import dev.mallard.contracts.Outbox;
import dev.mallard.contracts.TokenRoute;
import dev.mallard.operations.evm.client.Wallet;
import dev.mallard.picsou.internal.bundle.BundleHeaderHash;
import dev.mallard.picsou.internal.c3b.stream.BundleHeader;
import dev.mallard.stake.Epoch;
import dev.mallard.stake.Hash32;
import dev.mallard.stake.StreamId;
import dev.mallard.testnet.harness.server.CertifyingNode;
import io.vertx.core.json.JsonObject;
import java.io.IOException;
import java.math.BigInteger;
import java.nio.file.Path;
import java.util.List;
import org.apache.tuweni.bytes.Bytes;
import org.apache.tuweni.bytes.Bytes32;
import org.jspecify.annotations.Nullable;
import org.web3j.protocol.core.RemoteFunctionCall;
import org.web3j.tx.Contract;

/**
 * Two connected chains with one validator each. No nodes run, so nothing is delivered unless the
 * test does so: directly, as with {@link #relay}, or through {@code mallard deliver}.
 *
 * <p>The constructors start the chains, and set up the bridge with the operator's commands. {@link
 * ChainPair#newBridge} sets one up without commands, on chains that can hold several.
 */
public final class TestBridge implements AutoCloseable {

  /** The account that holds wrapped tokens. The constructors make it chain B's administrator. */
  public static final String HOLDER = Accounts.address(1);

  public static final String REFUND_TO = "0x00000000000000000000000000000000000000f1";
  private static final long GAS = 8_000_000;

  public final SetupChain a;
  public final SetupChain b;
  private @Nullable CertifyingNode node;

  public TestBridge(Path folder, int version, String... deployOptions) throws Exception {
    this(folder, version, List.of(), deployOptions);
  }

  public TestBridge(Path folder, int version, List<String> connectOptions, String... deployOptions)
      throws Exception {
    this(folder, ReleasedContracts.versionOf(version), connectOptions, deployOptions);
  }

  public TestBridge(
      Path folder, ContractsVersion version, List<String> connectOptions, String... deployOptions)
      throws Exception {
    a = new SetupChain(folder, 31451, 0);
    b = new SetupChain(folder, 31452, 1);
    try {
      for (SetupChain chain : List.of(a, b)) {
        activate(chain, version, deployOptions);
      }
      connect(connectOptions);
    } catch (Exception | AssertionError failed) {
      close();
      throw failed;
    }
  }

  TestBridge(SetupChain a, SetupChain b) {
    this.a = a;
    this.b = b;
  }

  /** Connects two activated chains. Closing the bridge would close both. */
  public static TestBridge connect(SetupChain a, SetupChain b) {
    TestBridge bridge = new TestBridge(a, b);
    bridge.connect(List.of());
    return bridge;
  }

  /** Deploys the contracts, and begins the first epoch. */
  public static void activate(SetupChain chain, int version, String... deployOptions)
      throws Exception {
    activate(chain, ReleasedContracts.versionOf(version), deployOptions);
  }

  private static void activate(SetupChain chain, ContractsVersion version, String... deployOptions)
      throws Exception {
    chain.deploy(version, deployOptions);
    chain.send(chain.registry(), chain.registry().activate(BigInteger.ONE, BigInteger.TEN.pow(18)));
  }

  private void connect(List<String> options) {
    for (SetupChain chain : List.of(a, b, a, b)) {
      mallard(Choices.complete(words("connect --yes --key", chain.key, a.path, b.path, options)))
          .endsTurn();
    }
  }

  /** Returns both chains to their state at the first call. */
  public void restore() throws IOException {
    a.restore();
    b.restore();
  }

  public SetupChain other(SetupChain chain) {
    return chain.equals(a) ? b : a;
  }

  /**
   * Returns the address of chain A's native token on the given chain: {@code NATIVE} on A, the
   * wrapped token on B.
   */
  public String token(SetupChain on) throws Exception {
    return on.equals(a) ? NATIVE : b.bridge().bridged(a.id, NATIVE).send();
  }

  /** Transfers chain A's native token, or its wrapped form, to the other chain. */
  public void transfer(SetupChain from, long amount, String recipient) throws Exception {
    BigInteger zero = BigInteger.ZERO;
    BigInteger units = BigInteger.valueOf(amount);
    BigInteger to = other(from).id;
    BigInteger value =
        from.bridge().quote(to, zero, zero).send().add(from.equals(a) ? units : zero);
    var call =
        from.bridge()
            .send(token(from), to, recipient, units, zero, zero, new byte[0], REFUND_TO, value);
    from.client.transact(
        from.admin(), from.file().bridge().toHex(), value, call.encodeFunctionCall());
  }

  /**
   * Sends a transfer that fails on the other chain, because its recipient is that chain's Inbox.
   */
  public void transferToRejectingRecipient(SetupChain from, long amount) throws Exception {
    transfer(from, amount, other(from).file().inbox().toHex());
  }

  /** Sets a rate limit on the given chain that delays every payout of more than one base unit. */
  public void limitPayouts(SetupChain on) throws Exception {
    BigInteger one = BigInteger.ONE;
    on.send(on.bridge(), on.bridge().setLimit(token(on), other(on).id, one, one));
  }

  /** Returns all entries that the given chain has sent. */
  public List<Inbox.Entry> sent(SetupChain from) throws IOException {
    return from.sent(other(from));
  }

  /** Delivers all of a chain's entries that the other chain has not executed yet. */
  public void relay(SetupChain from) throws Exception {
    deliver(from, forger(from).pending());
  }

  /** Like {@link #relay}, but from the account of the destination's validator. */
  public void relayByValidator(SetupChain from) throws Exception {
    SetupChain to = other(from);
    var call = forger(from).certifyNext(forger(from).pending(), Hash32.ZERO);
    to.rpc.order("anvil_setBalance", to.validator.address().toHex(), "0xffffffffffffffffffff");
    to.wallet(to.validator).send(to.inbox(), BigInteger.ZERO, call);
  }

  private Forger forger(SetupChain from) {
    return from.forger(other(from));
  }

  /**
   * Delivers a chain's undelivered entries. As with real nodes, the certificate contains the hash
   * of the last bundle's header, whereas {@link #relay} uses a zero hash.
   *
   * @param entries the number of entries in the last bundle, which must all be in one block
   */
  public void relayAsNodesDo(SetupChain from, int entries) throws Exception {
    BigInteger epoch = other(from).inbox().stream(from.id).send().component3();
    relayAsNodesDo(from, entries, new Epoch(epoch.longValueExact()));
  }

  /**
   * Delivers a chain's undelivered entries with a certificate that contains the hash of the last
   * bundle's header, as real nodes do. The certificate is always for the epoch that the Inbox
   * trusts.
   *
   * @param entries the number of entries in the last bundle
   * @param built the epoch in that bundle's header; an earlier epoch simulates a re-signed bundle
   */
  public void relayAsNodesDo(SetupChain from, int entries, Epoch built) throws Exception {
    var logs = from.client.logs(from.file().outbox().toHex(), Outbox.SENT_EVENT, 0);
    var state = other(from).inbox().stream(from.id).send();
    int before = logs.size() - entries;
    BundleHeader header =
        new BundleHeader(
            new StreamId(from.file().id(), other(from).file().id()),
            state.component2().longValueExact() + 1,
            built,
            logs.getLast().getBlockNumber().longValueExact(),
            Hash32.fromHex(logs.getLast().getBlockHash()),
            before + 1,
            logs.size(),
            before == 0
                ? Hash32.ZERO
                : Hash32.of(Outbox.getSentEventFromLog(logs.get(before - 1)).acc),
            Hash32.of(Outbox.getSentEventFromLog(logs.getLast()).acc));
    List<Inbox.Entry> undelivered =
        sent(from).subList(state.component1().intValueExact(), logs.size());
    deliver(from, undelivered, BundleHeaderHash.of(header));
  }

  /** Sends the given number of empty messages from chain A, all in one block. */
  public void sendInOneBlock(int messages) throws Exception {
    BigInteger zero = BigInteger.ZERO;
    BigInteger wei = BigInteger.TEN.pow(17);
    var call =
        a.outbox().send(b.id, HOLDER, BigInteger.valueOf(50_000), zero, zero, new byte[0], wei);
    Wallet payer = a.admin();
    a.rpc.order("evm_setAutomine", false);
    for (int i = 0; i < messages; i++) {
      a.client.send(payer, a.file().outbox().toHex(), wei, call.encodeFunctionCall(), 500_000);
    }
    a.rpc.order("evm_mine");
    a.rpc.order("evm_setAutomine", true);
  }

  /**
   * Builds a forged entry: a transfer of chain A's native token that was never sent. Its {@code
   * ANSWER} flag asks the destination to notify the sender if the transfer succeeds.
   */
  public Inbox.Entry forged(SetupChain from, long index, long amount) throws IOException {
    Bytes payload =
        Bytes.concatenate(
            Bytes.ofUnsignedLong(a.id.longValueExact()),
            Bytes.fromHexString(NATIVE),
            Bytes32.leftPad(Bytes.ofUnsignedLong(amount)),
            Bytes.fromHexString(REFUND_TO),
            Bytes.fromHexString(REFUND_TO));
    return new Inbox.Entry(
        BigInteger.valueOf(index),
        from.file().bridge().toHex(),
        other(from).file().bridge().toHex(),
        BigInteger.valueOf(400_000),
        BigInteger.valueOf(OutboxEntry.ANSWER),
        BigInteger.ZERO,
        BigInteger.ZERO,
        payload.toArray());
  }

  /**
   * Signs the entries with the source validator's key and delivers them, whether or not the chain
   * sent them.
   */
  public void deliver(SetupChain from, List<Inbox.Entry> entries) throws Exception {
    deliver(from, entries, Hash32.ZERO);
  }

  private void deliver(SetupChain from, List<Inbox.Entry> entries, Hash32 header) throws Exception {
    sendWithGas(other(from), other(from).inbox(), forger(from).certifyNext(entries, header));
  }

  public List<byte[]> hashes(SetupChain from, List<Inbox.Entry> entries) {
    return entries.stream().map(forger(from)::hash).map(Hash32::toBytes).toList();
  }

  /**
   * Settles the newest claim on the given chain, by proving that this chain sent the entry with the
   * one-based {@code index}.
   */
  public void claim(SetupChain on, int index) throws Exception {
    BigInteger remote = other(on).id;
    var opened = on.client.logs(on.file().outbox().toHex(), Outbox.CLAIMOPENED_EVENT, 0).getLast();
    List<Inbox.Entry> all = sent(on);
    List<byte[]> hashes = hashes(on, all);
    Hash32 before = Hash32.ZERO;
    for (byte[] hash : hashes.subList(0, index - 1)) {
      before = KeccakAccumulator.extend(before, Hash32.of(hash));
    }
    on.send(on.registry(), on.registry().noteAcc(remote));
    if (index < all.size()) {
      byte[] acc = KeccakAccumulator.extend(before, Hash32.of(hashes.get(index - 1))).toBytes();
      List<byte[]> later = hashes.subList(index, all.size());
      on.send(
          on.registry(),
          on.registry().noteFormerAcc(remote, BigInteger.valueOf(index), acc, later));
    }
    byte[] cause = Outbox.getClaimOpenedEventFromLog(opened).cause;
    sendWithGas(
        on, on.inbox(), on.inbox().claim(remote, cause, all.get(index - 1), before.toBytes()));
  }

  public void sendWithGas(SetupChain on, Contract to, RemoteFunctionCall<?> call)
      throws IOException {
    on.client.awaitReceipt(
        on.client.send(
            on.admin(), to.getContractAddress(), BigInteger.ZERO, call.encodeFunctionCall(), GAS));
  }

  /** Registers a token of chain A, and its wrapped token on chain B. */
  public void registerToken(String token) throws IOException {
    a.send(a.bridge(), a.bridge().registerHome(token));
    b.send(
        b.bridge(),
        b.bridge().registerWrapped(a.id, token, "Wrapped", "W", BigInteger.valueOf(18)));
  }

  /** Returns the paths of both chain files, each preceded by the given option. */
  public List<String> files(String option) {
    return List.of(option, a.path.toString(), option, b.path.toString());
  }

  /** Returns the arguments for a read-only command on this bridge, which needs no key. */
  public String[] readOnlyCommand(String... command) {
    return words(command, files("--chain"));
  }

  /**
   * Runs a {@code mallard} command with this bridge's chain files and the key of the test account
   * {@link ChainPair#HOLDER}.
   */
  public Result run(String line) {
    return runAs(ChainPair.HOLDER, line);
  }

  public Result runAs(int account, String line) {
    return runWithKey(
        assertDoesNotThrow(() -> Accounts.keystore(a.path.getParent(), account)), line);
  }

  private Result runWithKey(String keystore, String line) {
    return mallard(line, files("--chain"), "--key", keystore, "--yes");
  }

  /** Runs a command that needs no key. */
  public Result read(String line) {
    return mallard(line, files("--chain"));
  }

  /**
   * Sends an amount from chain A through its first listed route, which must hold the native token,
   * to the holder on chain B. Returns the message id.
   */
  public String sendByRoute(BigInteger wei) throws Exception {
    String listed = a.file().applications().routes().getFirst().toHex();
    TokenRoute route = a.client.load(TokenRoute::load, listed);

    a.send(
        ChainPair.OTHER,
        route,
        wei.add(route.quote(b.id).send()),
        route.send(b.id, HOLDER, wei, BigInteger.ZERO, HOLDER, BigInteger.ZERO));
    return a.lastMessageId(b);
  }

  /** Runs {@code mallard transfer}, asserts that it succeeds, and returns the message id. */
  public String transfer(String options) {
    return run("transfer " + options).succeeds().find("sent ([0-9-]+)");
  }

  /**
   * Runs {@code mallard deliver} for the given message, with the bundles that this fixture's {@link
   * CertifyingNode} serves.
   */
  public Result deliver(String id) {
    return run("deliver " + id + " --node " + node().url());
  }

  /**
   * Delivers with the key of chain B's validator, so that {@code mallard price} counts the
   * delivery.
   */
  public Result deliverAsValidator(String id) throws IOException {
    String key = Accounts.keystore(a.path.getParent(), "validator", b.validator);
    return runWithKey(key, "deliver " + id + " --node " + node().url());
  }

  /** Returns the stand-in for the bridge's nodes, which the first call starts. */
  public synchronized CertifyingNode node() {
    if (node == null) {
      node = assertDoesNotThrow(() -> new CertifyingNode(a, b));
    }
    return node;
  }

  public String[] auditCommand(String... options) {
    return words("audit", a.path, b.path, options);
  }

  /** Runs {@code mallard audit --json} and returns the report, whatever the exit code. */
  public JsonObject audit() {
    return new JsonObject(mallard(auditCommand("--json")).text());
  }

  @Override
  public synchronized void close() {
    if (node != null) {
      node.close();
    }
    a.close();
    b.close();
  }
}
