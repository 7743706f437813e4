package dev.mallard.testnet.commands.recover;

import static dev.mallard.testnet.harness.BridgedChain.NATIVE;
import static dev.mallard.testnet.harness.ChainPair.VALIDATOR;
import static dev.mallard.testnet.harness.Cli.mallard;
import static dev.mallard.testnet.harness.Result.assertContains;
import static dev.mallard.testnet.harness.Wrappers.callView;
import static java.math.BigInteger.ONE;
import static java.math.BigInteger.ZERO;
import static org.junit.jupiter.api.Assertions.assertAll;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;
import static org.junit.jupiter.api.Named.named;

import dev.mallard.chain.FinalityProof;
import dev.mallard.chain.InboxState;
import dev.mallard.chain.KeccakAccumulator;
import dev.mallard.chain.OutboxEntry;
import dev.mallard.chain.evm.ContractsVersion;
import dev.mallard.chain.evm.CredentialsSigner;
import dev.mallard.chain.evm.EvmConnector;
import dev.mallard.chain.evm.EvmOptions;
import dev.mallard.chain.evm.FeeOptions;
import dev.mallard.chain.evm.InboxCalls;
import dev.mallard.chain.evm.RpcLimits;
import dev.mallard.chain.evm.internal.contracts.InboxReader;
import dev.mallard.chain.model.RateLimit;
import dev.mallard.contracts.Inbox;
import dev.mallard.contracts.Outbox;
import dev.mallard.operations.evm.chainfile.ChainFile;
import dev.mallard.operations.evm.client.Wallet;
import dev.mallard.operations.family.Access;
import dev.mallard.operations.family.Chains;
import dev.mallard.operations.family.Deployment;
import dev.mallard.operations.family.Snapshot;
import dev.mallard.stake.BridgeAddress;
import dev.mallard.stake.StreamId;
import dev.mallard.testnet.harness.Accounts;
import dev.mallard.testnet.harness.BridgedChain;
import dev.mallard.testnet.harness.ChainPair;
import dev.mallard.testnet.harness.ForgedValues;
import dev.mallard.testnet.harness.Forger;
import dev.mallard.testnet.harness.ReleasedContracts;
import dev.mallard.testnet.harness.Result;
import dev.mallard.testnet.harness.TestBridge;
import dev.mallard.testnet.harness.process.FreePorts;
import dev.mallard.testnet.harness.server.DialectProxy;
import io.vertx.core.json.JsonArray;
import io.vertx.core.json.JsonObject;
import java.io.IOException;
import java.math.BigInteger;
import java.net.URI;
import java.nio.ByteBuffer;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.InstantSource;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Optional;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.apache.tuweni.bytes.Bytes;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Named;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInstance;
import org.junit.jupiter.api.function.Executable;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;
import org.web3j.abi.EventEncoder;
import org.web3j.utils.Numeric;

/**
 * Checks that no value in a forged but validly certified entry hides a stream or crashes the code
 * that reads it. The validators of chain 72 forge entries that chain 71 accepts, and chain 71's
 * payouts are paused.
 */
@Tag("system")
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
final class ForgedValuesTest {
  private static final StreamId FORGED = StreamId.parse("72-71");
  private static final int FLOOD = 64;
  private static final int ANSWER_KIND = 2;

  @AutoClose private ChainPair chains;
  @AutoClose private TestBridge bridge;
  private BridgedChain origin;
  private BridgedChain source;
  @AutoClose private final Chains opened = new Chains(Access.COMMAND);
  private Forger forger;
  private ForgedValues values;
  private ForgedValues mints;
  private String guardian;

  @BeforeAll
  void deposit(@TempDir Path temp) throws Exception {
    chains = new ChainPair(temp, 0);
    bridge = chains.newBridge(2);
    origin = bridge.a;
    source = bridge.b;
    forger = new Forger(source, origin, List.of(VALIDATOR));
    guardian = " --yes --key " + Accounts.keystore(temp, "guardian", ChainPair.ADMIN);
    chains.b.send(source.bridge(), source.bridge().registerHome(NATIVE));
    chains.a.send(
        origin.bridge(),
        origin.bridge().registerWrapped(source.id, NATIVE, "B", "WB", BigInteger.valueOf(18)));
    bridge.deliver(bridge.transfer("--from 71 --amount 10")).succeeds();
    bridge.transfer("--from 72 --amount 1 --token " + bridge.b.wrapped(bridge.a, NATIVE));
    bridge.transfer("--from 72 --amount 1");
    OutboxEntry deposit = sent(bridge.a, FORGED.reverse(), 1);
    values = new ForgedValues(sent(bridge.b, FORGED, 2), deposit);
    mints = new ForgedValues(sent(bridge.b, FORGED, 3), deposit);
    // Commands wait five seconds for a source that has sent fewer entries than were accepted.
    var message =
        source
            .outbox()
            .send(origin.id, NATIVE, BigInteger.valueOf(10_000), ZERO, ZERO, new byte[0], ZERO);
    for (int i = 0; i < FLOOD; i++) {
      chains.b.send(ChainPair.OTHER, source.outbox(), Accounts.COIN, message);
    }
    chains.a.send(origin.bridge(), origin.bridge().setPaused(source.id, true));
    chains.save();
  }

  @AfterEach
  void restore() throws IOException {
    chains.restore();
  }

  Stream<Named<Executable>> forgeries() {
    return Stream.of(
        named("a set that expires at 0", () -> forge(set(0, 1))),
        named("a set with extreme stakes that never expires", () -> forge(set(-1, 3))),
        named(
            "the highest bundle number",
            () -> forger.deliver(List.of(forger.noOpMessage(2)), (1L << 40) - 1)),
        named("receipts", () -> forge(values.receipts())),
        named("answers", () -> forge(values.answers())),
        named("governance entries", () -> forge(values.governance())),
        named("payouts", () -> forge(values.transfers())),
        named("mints", () -> forge(mints.transfers())),
        named("messages with the longest answers", () -> forge(values.messages(16_316))),
        named("a flood", () -> forge(Collections.nCopies(FLOOD, dust()))),
        named("dirty high bits and wrapped offsets", this::forgeDirtyBits));
  }

  @ParameterizedTest
  @MethodSource("forgeries")
  void everyReaderStillShowsTheStream(Executable forgery) throws Throwable {
    forge(List.of(dust()));
    forgery.execute();

    assertAll(
        this::assertAuditFindsTheForgery,
        this::assertPortsShowTheStream,
        () -> assertConnectorReads(bridge.a, FORGED),
        () -> mallard(command("recover status")).fails("DIVERGED"),
        () -> mallard(command("resume --at 71" + guardian)).fails("is not contained"),
        () -> run("pause --contract Inbox --dry-run" + guardian).prints("chain 72"),
        () -> run("token list").prints("WB"),
        () -> run("release --list").prints("Payout 1 on chain 71"),
        () -> run("message 71-72-1").prints("executed"),
        this::assertPriceShowsTheStream,
        () -> run("validator fees --bridge-key " + VALIDATOR.address().toHex()).text(),
        () -> assertContains(bridge.run("claim --dry-run").text(), "Payout 1 on chain 71"),
        () -> bridge.run("transfer --from 72 --amount 1 --dry-run").fails("forgery"));

    bridge.deliver(bridge.a.lastMessageId(bridge.b)).succeeds("is delivered");
    assertAuditFindsTheForgery();
    assertConnectorReads(bridge.b, FORGED.reverse());
  }

  @Test
  void aSetWhoseExpiryIsZeroHasExpired() throws Exception {
    forge(set(0, 1));
    mallard(command("audit")).fails("1970-01-01");
    bridge.run("transfer --from 71 --amount 1 --dry-run").fails("1970-01-01");
    bridge.deliver("72-71-2").fails("expired on chain 71 at 1970-01-01");
    assertContains(open(bridge.a).governance(List.of(FORGED.source())).toString(), "1970-01-01");
  }

  @Test
  void aHolderIsWarnedWhileTheSourceIsAheadOfTheForgers() throws Exception {
    forge(List.of(dust()));
    bridge.run("claim").succeeds("that chain 71 executed did not match what chain 72 sent");
  }

  @Test
  void theExecutionOfAForgedCopyIsNoSuccess() throws Exception {
    forge(List.of(dust(), dust()));
    bridge.run("retry 72-71-2").fails("is unknown");
    bridge.deliver("72-71-2").fails("is unknown");
  }

  @Test
  void onlyItsRecipientReleasesAPayoutThatMayBeForged() throws Exception {
    forger.deliver(List.of(forger.payout(1, Accounts.COIN)), 1);
    chains.a.send(origin.bridge(), origin.bridge().setPaused(source.id, false));
    List<String> alone = List.of("--chain", bridge.a.path.toString());

    bridge.run("release").fails("--accept stream-diverged");
    bridge.run("release 1 --at 71 --accept stream-unchecked").fails("--accept stream-diverged");
    chains.run("release", alone).fails("--accept stream-unchecked");
    assertEquals(ZERO, origin.client.balance(Forger.ACCOUNT));

    bridge.run("release --accept stream-diverged").succeeds();
    assertEquals(Accounts.COIN, origin.client.balance(Forger.ACCOUNT));
  }

  @Test
  void aHolderReleasesItsOwnPayoutWithoutTheSource() throws Exception {
    forger.deliver(forger.pending().subList(0, 2), 1);
    chains.a.send(origin.bridge(), origin.bridge().setPaused(source.id, false));
    chains.run("release", List.of("--chain", bridge.a.path.toString())).succeeds("payout 1");
  }

  @Test
  void duringAForgeryALimitCanOnlyBeTightened() throws Exception {
    String limit = "token limit " + bridge.b.wrapped(bridge.a, NATIVE) + " --from 72 ";
    String raw = "council call --at 71 TokenBridge.setLimit native 72 ";
    forge(List.of(dust()));
    run(limit + "--capacity 5" + guardian);
    run(limit + "--capacity 4" + guardian);
    for (String line : List.of(limit + "--none", limit + "--capacity 6", raw + "0 0")) {
      mallard(command(line + guardian)).fails("--accept stream-diverged");
    }
    assertEquals(Accounts.tokens(4), limitOfNative().orElseThrow().capacity());
    run(raw + "1 1" + guardian);
    run(limit + "--none --accept stream-diverged" + guardian);
    assertEquals(Optional.empty(), limitOfNative());
  }

  private Optional<RateLimit> limitOfNative() throws IOException {
    return open(bridge.a).tokenBridge().limit(BridgeAddress.ZERO, FORGED.source());
  }

  @Test
  void aHolderLearnsThatAnUnreadableSourceWasNotChecked(@TempDir Path folder) throws Exception {
    ChainFile unreachable =
        bridge.a.file().withRpc(URI.create("http://127.0.0.1:" + FreePorts.range(1)));
    Path file = Files.writeString(folder.resolve("a.toml"), unreachable.toToml());

    mallard("message 71-72-1", "--chain=" + file, "--chain=" + bridge.b.path)
        .prints("stream " + FORGED + " was not checked for forged entries");
  }

  @Test
  void forgedAnswersDoNotHideAKeptRefund() throws Exception {
    chains.a.send(origin.bridge(), origin.bridge().setPaused(source.id, false));
    String id = bridge.transfer("--from 71 --amount 1 --deadline 3600");
    long index = Long.parseLong(id.substring("71-72-".length()));
    chains.b.advanceTime(Duration.ofDays(1));
    bridge.deliver(id).succeeds("expired");
    // The TokenBridge reverts while the genuine response arrives, so the Inbox stores that response
    // for a retry.
    String address = origin.bridge().getContractAddress();
    String code = origin.rpc.ask("eth_getCode", address, "latest");
    origin.rpc.order("anvil_setCode", address, "0x60006000fd");
    List<Inbox.Entry> pending = forger.pending();
    forger.deliver(pending, 1);
    origin.rpc.order("anvil_setCode", address, code);
    Inbox.Entry answer =
        pending.reversed().stream()
            .filter(entry -> entry.payload.length > 0 && entry.payload[0] == ANSWER_KIND)
            .findFirst()
            .orElseThrow();
    assertRetriedWithoutTheTransfersLog("72-71-" + answer.index);

    Bytes sender = values.deposit().sender();
    forge(
        List.of(
            ForgedValues.failure(1, sender, Bytes.EMPTY),
            ForgedValues.failure(index, sender, Bytes.EMPTY),
            ForgedValues.failure(index, Bytes.fromHexString(Forger.ACCOUNT), Bytes.EMPTY)));

    bridge.run("claim --dry-run").succeeds("retry the response to " + id);
    bridge.run("claim " + id).succeeds("done: retry the response to " + id);
    // Only the forged responses are still stored. They have indexes that chain 72's Outbox has not
    // reached.
    bridge.run("claim").succeeds("it is forged, or that chain's RPC").omits("retry the response");
    bridge.run("retry " + id).fails("a transfer is refunded instead");
  }

  private void assertRetriedWithoutTheTransfersLog(String response) throws IOException {
    ChainFile direct = bridge.a.file();
    String sentTopic = EventEncoder.encode(Outbox.SENT_EVENT);
    try (DialectProxy proxy = new DialectProxy(direct.rpc())) {
      proxy.setRules(
          List.of(call ->
              call.is("eth_getLogs") && call.params().encode().contains(sentTopic)
                  ? JsonObject.of("result", JsonArray.of())
                  : null));
      Path pruned = bridge.a.path.resolveSibling("pruned.toml");
      Files.writeString(pruned, direct.withRpc(URI.create(proxy.url())).toToml());
      List<String> files =
          List.of("--chain", pruned.toString(), "--chain", bridge.b.path.toString());
      chains.run("retry --dry-run " + response, files).succeeds("retry the response to");
    }
  }

  @Test
  void theResponseToAForgedCopyIsNotTakenForTheHoldersRefund() throws Exception {
    chains.a.send(origin.bridge(), origin.bridge().setPaused(source.id, false));
    String id = bridge.transfer("--from 71 --amount 1");
    bridge.run("claim").succeeds().omits("warning");
    Forger opposite = new Forger(origin, source, List.of(VALIDATOR));
    List<Inbox.Entry> entries = new ArrayList<>(opposite.pending());
    Inbox.Entry real = entries.removeLast();
    // The forged copy of the transfer expires. It names the Outbox as its sender, and the Outbox
    // handles no responses, so the Inbox stores the response for a retry.
    entries.add(
        new Inbox.Entry(
            real.index,
            origin.outbox().getContractAddress(),
            real.recipient,
            real.gasLimit,
            real.flags,
            ONE,
            real.fee,
            real.payload));
    opposite.deliver(entries, real.index.longValue());
    List<Inbox.Entry> responses = forger.pending();
    forger.deliver(responses, 1);

    int kept = 0;
    for (Inbox.Entry response : responses.subList(responses.size() - 3, responses.size())) {
      OutboxEntry entry = sent(bridge.b, FORGED, response.index.longValue());
      kept +=
          callView(origin.inbox().kept(InboxReader.keyOf(FORGED.source(), entry).toBytes()))
              .signum();
    }
    assertEquals(1, kept);
    bridge.run("claim").succeeds().omits("The refund of");
    String warning = "that chain 72 executed did not match what chain 71 sent";
    bridge.deliver(id).fails(warning, "is unknown");
    bridge.run("claim " + id).succeeds(warning);
    bridge.run("retry " + id).fails(warning);
    mallard(command("message " + id), "--json")
        .fails()
        .has("/known=false", "/unknown/reason='diverged'");
    run("message --accept stream-diverged " + id).prints(warning, "expired");
    bridge.run("retry " + id).fails("a transfer is refunded instead");
  }

  @Test
  void theConnectorReadsDelayedRefundsOfImpossibleIndexesOnVersion20() throws Exception {
    try (TestBridge old =
        chains.newBridge(ReleasedContracts.VERSION_2_0, ContractsVersion.CURRENT)) {
      BridgedChain to = old.a;
      BridgedChain from = old.b;
      old.transfer("--from 71 --amount 1");
      OutboxEntry deposit = sent(old.a, FORGED.reverse(), 1);
      chains.a.send(to.bridge(), to.bridge().setPaused(from.id, true));
      OutboxEntry refund = ForgedValues.failure(-1, deposit.sender(), deposit.payload());
      new Forger(from, to, List.of(VALIDATOR)).deliver(numbered(List.of(refund), 0), 1);

      mallard(old.readOnlyCommand("release", "--list")).succeeds("Payout 1 on chain 71");
      assertConnectorReads(old.a, FORGED);
    }
  }

  private void assertPriceShowsTheStream() throws IOException {
    if (open(bridge.a).inbox().stream(FORGED.source()).epoch().equals(ONE)) {
      run("price").prints("From chain 72 to chain 71");
    } else {
      mallard(command("price")).fails("is not in the source's registry");
    }
  }

  private void assertAuditFindsTheForgery() {
    mallard(command("audit")).fails("did not match what chain 72 sent");
  }

  /** These are the reads behind the watcher and a node's REST API. */
  private void assertPortsShowTheStream() throws IOException {
    Deployment chain = open(bridge.a);
    Snapshot snapshot = chain.pin(FORGED.source(), Snapshot.Scope.TOKENS);
    assertEquals(snapshot.streams().accepted(), snapshot.readAccepted().position());
    assertFalse(snapshot.accounts().delayedPayouts().isEmpty());
    assertTrue(snapshot.lastCertificate().found().isPresent());
    assertTrue(chain.inbox().trustedSet(FORGED.source()).isPresent());
    var expiry = Optional.of(snapshot.trust().trustedUntil());
    assertEquals(expiry, chain.inbox().trust(FORGED.source()).trustedUntil());
    assertEquals(expiry, snapshot.summary().remoteSetExpiry());
  }

  private static void assertConnectorReads(BridgedChain side, StreamId incoming)
      throws IOException {
    ChainFile file = side.file();
    EvmOptions options =
        new EvmOptions(
            file.id(),
            List.of(file.rpc()),
            Optional.empty(),
            file.outbox(),
            file.inbox(),
            file.registry(),
            Optional.of(file.bridge()),
            0,
            Duration.ofHours(1),
            RpcLimits.DEFAULT,
            FeeOptions.DEFAULT);
    try (EvmConnector connector =
        new EvmConnector(
            options,
            FinalityProof.NODE_IS_TRUSTED,
            new KeccakAccumulator(),
            new CredentialsSigner(Wallet.testCredentials(ChainPair.OTHER)),
            InstantSource.system())) {
      InboxState inbox = connector.inbox(incoming, connector.heads().finalized().ref());
      assertEquals(inbox, connector.confirmInbox(incoming, inbox));
      assertTrue(connector.believed(incoming.source(), inbox).untilMillis().isPresent());
      assertFalse(connector.inboxEvents(incoming, 1, inbox.at().number()).isEmpty());
    }
  }

  /**
   * Delivers a forged entry with the top bit set in each field that the Inbox hashes as a whole
   * 256-bit word, but reads as a smaller type.
   */
  private void forgeDirtyBits() throws Exception {
    Inbox.Entry entry = InboxCalls.entry(dust().at(2, 0));
    // The forger computes the entry's hash from these changed fields. The call data is encoded from
    // the original values, so the same bits are set in it below.
    entry.sender = Numeric.toHexStringWithPrefix(Numeric.toBigInt(entry.sender).setBit(255));
    entry.recipient = Numeric.toHexStringWithPrefix(Numeric.toBigInt(entry.recipient).setBit(255));
    entry.gasLimit = entry.gasLimit.setBit(255);
    entry.flags = entry.flags.setBit(255);
    entry.deadline = entry.deadline.setBit(255);
    entry.fee = entry.fee.setBit(255);
    forger.deliver(
        List.of(entry),
        2,
        data -> {
          ByteBuffer call = ByteBuffer.wrap(Numeric.hexStringToByteArray(data));
          // The selector, three arguments, the array's length and one offset precede the entry.
          IntStream.rangeClosed(1, 6).forEach(word -> call.put(4 + 32 * (5 + word), (byte) 0x80));
          return Forger.withWrappedOffset(Numeric.toHexString(call.array()));
        });
  }

  private void forge(List<OutboxEntry> entries) throws Exception {
    long count = bridge.a.delivered(bridge.b);
    forger.deliver(numbered(entries, count), count + 1);
  }

  /** Gives the entries the indexes that follow {@code count}. */
  static List<Inbox.Entry> numbered(List<OutboxEntry> entries, long count) {
    return IntStream.range(0, entries.size())
        .mapToObj(i -> InboxCalls.entry(entries.get(i).at(count + 1 + i, 0)))
        .toList();
  }

  private static List<OutboxEntry> set(long expiry, int size) {
    return List.of(ForgedValues.set(2, expiry, VALIDATOR.address(), size));
  }

  private OutboxEntry dust() {
    return ForgedValues.withAmount(values.transfer(), ONE);
  }

  private OutboxEntry sent(BridgedChain side, StreamId stream, long index) throws IOException {
    return open(side).history().entries(stream).at(index).entry();
  }

  private Deployment open(BridgedChain side) throws IOException {
    return opened.open(side.file());
  }

  private Result run(String line) {
    return mallard(command(line)).succeeds();
  }

  private String[] command(String line) {
    return bridge.readOnlyCommand(line.split(" ", -1));
  }
}
