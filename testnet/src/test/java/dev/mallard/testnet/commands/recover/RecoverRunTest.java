package dev.mallard.testnet.commands.recover;

import static dev.mallard.testnet.harness.Accounts.tokens;
import static dev.mallard.testnet.harness.BridgedChain.NATIVE;
import static dev.mallard.testnet.harness.ChainPair.VALIDATOR;
import static dev.mallard.testnet.harness.Cli.mallard;
import static dev.mallard.testnet.harness.Result.assertContains;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.mallard.chain.OutboxEntry;
import dev.mallard.chain.evm.InboxCalls;
import dev.mallard.contracts.Inbox;
import dev.mallard.contracts.TokenBridge;
import dev.mallard.fixture.StubHttpServer;
import dev.mallard.keys.BridgeKey;
import dev.mallard.operations.evm.chainfile.ChainFile;
import dev.mallard.operations.evm.client.ChainTime;
import dev.mallard.operations.evm.client.DeployedChain;
import dev.mallard.operations.evm.client.SentSearch;
import dev.mallard.operations.family.Access;
import dev.mallard.operations.family.Chains;
import dev.mallard.testnet.harness.Accounts;
import dev.mallard.testnet.harness.BridgedChain;
import dev.mallard.testnet.harness.ChainPair;
import dev.mallard.testnet.harness.Cli;
import dev.mallard.testnet.harness.DevChain;
import dev.mallard.testnet.harness.ForgedValues;
import dev.mallard.testnet.harness.Forger;
import dev.mallard.testnet.harness.Result;
import dev.mallard.testnet.harness.RunningCommand;
import dev.mallard.testnet.harness.TestBridge;
import dev.mallard.testnet.harness.server.DialectProxy;
import dev.mallard.testnet.harness.server.DialectRules;
import dev.mallard.watcher.SteppedWatcher;
import dev.mallard.watcher.WatchedEndpoints;
import java.io.IOException;
import java.math.BigInteger;
import java.net.URI;
import java.nio.ByteBuffer;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.LongStream;
import org.apache.tuweni.bytes.Bytes;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInstance;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import org.web3j.protocol.core.methods.response.Log;

/** Tests {@code mallard recover run}. Chain 72 forges on chain 71, which escrows 10 tokens. */
@Tag("system")
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
final class RecoverRunTest {
  /**
   * A bound on the gas limit of the recovery's transactions. It also holds for each step of the
   * rewind that undoes the forged entries in the Inbox.
   */
  private static final long TRANSACTION_GAS_MAX = 4_000_000;

  @AutoClose private final Chains opened = new Chains(Access.COMMAND);
  @AutoClose private ChainPair chains;
  @AutoClose private TestBridge bridge;
  private BridgedChain origin;
  private BridgedChain source;
  private Forger forger;
  private String admin;

  @BeforeAll
  void deposit(@TempDir Path temp) throws Exception {
    chains = new ChainPair(temp, 0);
    bridge = chains.newBridge(2);
    origin = bridge.a;
    source = bridge.b;
    forger = new Forger(source, origin, List.of(VALIDATOR));
    admin = " --key " + Accounts.keystore(temp, "admin", ChainPair.ADMIN);
    bridge.deliver(bridge.transfer("--from 71 --amount 10")).succeeds();
    forger.deliver(forger.pending(), 1);
    chains.save();
  }

  @AfterEach
  void restore() throws IOException {
    chains.restore();
  }

  @Test
  void yesAloneNeitherSlashesNorCancels(@TempDir Path exports) throws Exception {
    chains.a.send(
        origin.bridge(),
        origin.bridge().setLimit(NATIVE, source.id, BigInteger.ONE, BigInteger.ONE));
    forger.deliver(List.of(forger.payout(2, tokens(9))), 2);
    run("recover run --dry-run --accept reorg" + admin)
        .prints("pause the", "cancel 1", "Permanent: the signers are slashed");
    mallard(words("recover run" + admin)).fails("no terminal");
    String export = " --export " + exports + " --account " + Accounts.address(ChainPair.ADMIN);
    String output = mallard(words("recover run --yes --confirm slash" + export)).text();
    assertContains(output, "\"slash\" on chain 72 was left out: any account can take it");
    // For a Safe, the command would end after the first step that it exports. The note on the
    // slashing must therefore precede the pause.
    assertTrue(output.indexOf("\"slash\"") < output.indexOf("\"pause\""), output);
    assertFalse(origin.bridge().isPaused(source.id).send());

    mallard(words("recover run --yes --accept reorg" + admin))
        .fails("--confirm slash", "--confirm cancel");
    assertTrue(origin.bridge().isPaused(source.id).send());
    assertTrue(origin.outbox().isUnderNotice(source.id).send());
    assertEquals(tokens(1), escrow());
    assertFalse(isSlashed());

    bridge
        .run("recover run --confirm slash,cancel --accept reorg")
        .succeeds("Next: cancel the forged payouts", "(the administrator of chain 71, before ");
    assertTrue(isSlashed());
    assertEquals(tokens(1), escrow());
    mallard(words("recover run --yes --confirm cancel" + admin), "--json")
        .succeeds()
        .has("/ok=false", "/streams/1/steps/0/action='replace_validators'");
    assertEquals(tokens(10), escrow());
  }

  @Test
  void signersAreSlashedOnlyIfTheirNodeRulesOutAReorg() throws Exception {
    String beforeTheEntry = source.snapshot();
    bridge.transfer("--from 72 --amount 1 --token " + bridge.b.wrapped(bridge.a, NATIVE));
    forger.deliver(forger.pending(), 2);
    source.revert(beforeTheEntry);

    String row = "{\"streams\": [{\"id\": \"72-71\", \"side\": \"source\"";
    String halt = ", \"halted\": \"replaced\", \"haltCode\": \"reorg\"";
    try (StubHttpServer halted = StubHttpServer.responding(_ -> row + halt + "}]}");
        StubHttpServer running = StubHttpServer.responding(_ -> row + "}]}")) {
      String both = " --node " + running.url() + " --node " + halted.url();
      for (String command : List.of("recover report", "recover run --confirm slash")) {
        for (String nodes : List.of("", both)) {
          bridge.run(command + nodes).fails("--accept reorg");
          assertFalse(isSlashed());
        }
      }
      bridge.run("recover report --dry-run --accept reorg" + both).succeeds();
      bridge.run("recover report --node " + running.url()).succeeds();
      assertTrue(isSlashed());
    }
  }

  @Test
  void contradictoryOptionsAreRefused() {
    for (String options :
        List.of(
            "--confirm cancel",
            "--yes --confirm everything",
            "--yes --wait --confirm slash",
            "--wait --dry-run",
            "--interval 5",
            "--wait --interval 0")) {
      mallard(words("recover run " + options + admin)).expect(2);
    }
    mallard(words("recover run --wait --yes --evidence missing" + admin)).fails("is not a folder");
    run("recover run --wait --yes" + admin).prints("No stream needs a recovery");
  }

  @Test
  void afterAFloodEveryCancellationFitsAndTheLargestComesFirst() throws Exception {
    pause(chains.a, origin, source);
    for (int bundle = 0; bundle < 9; bundle++) {
      long first = 2 + 100L * bundle;
      forger.deliver(
          LongStream.range(first, first + 100)
              .mapToObj(index -> forger.payout(index, BigInteger.ONE))
              .toList(),
          2L + bundle);
    }
    forger.deliver(List.of(forger.payout(902, tokens(9))), 11);

    run("recover run --from 72 --yes --confirm slash,cancel --accept reorg" + admin);
    assertEquals(tokens(10), escrow());
    List<Log> logs =
        origin.client.logs(
            origin.bridge().getContractAddress(), TokenBridge.DELAYEDCANCELLED_EVENT, 0);
    assertEquals(tokens(9), TokenBridge.getDelayedCancelledEventFromLog(logs.getFirst()).amount);
    for (String hash : logs.stream().map(Log::getTransactionHash).distinct().toList()) {
      BigInteger gas =
          origin.client.web3j().ethGetTransactionByHash(hash).send().getResult().getGas();
      assertTrue(gas.longValueExact() <= TRANSACTION_GAS_MAX, gas::toString);
    }
  }

  @Test
  void waitingProlongsThePauseAlsoWhileTheSourceIsUnreachable(@TempDir Path temp) throws Exception {
    pause(chains.a, origin, source);
    forger.deliver(List.of(forger.payout(2, tokens(9))), 2);
    ChainFile direct = bridge.b.file();
    try (DialectProxy proxy = new DialectProxy(direct.rpc())) {
      Path file = temp.resolve("b.toml");
      Files.writeString(file, direct.withRpc(URI.create(proxy.url())).toToml());
      try (RunningCommand waiting =
          startWaiting("--chain " + bridge.a.path + " --chain " + file + admin)) {
        waiting.awaitOutput("Later: keep payouts held");
        awaitProlongation(waiting);
        awaitProlongation(waiting);
        proxy.setRules(List.of(DialectRules.http(_ -> true, 403, "gone")));
        waiting.awaitOutput("could not be checked");
        awaitProlongation(waiting);
        proxy.setRules(List.of(DialectRules.result("eth_call", "0x" + "7f".repeat(32 * 16))));
        waiting.awaitOutput(
            "the pause on chain 72 could not be checked: " + proxy.url() + ": malformed response");
        awaitProlongation(waiting);
      }
    }
    assertEquals(tokens(1), escrow());
    assertFalse(isSlashed() || origin.outbox().isUnderNotice(source.id).send());
  }

  @Test
  void waitingKeepsThePauseAfterTheSourceHasSentTheEntries() throws Exception {
    String snapshot = source.snapshot();
    sendMessage();
    // Signing the false bundle number stays slashable, so the recovery still has a step for this
    // stream after the source has really sent the entries.
    forger.deliver(forger.pending(), 3);
    source.revert(snapshot);
    pause(chains.a, origin, source);
    try (RunningCommand waiting = startWaiting(bridge, admin)) {
      waiting.awaitOutput("keep payouts held");
      for (int messages = 0; messages < 3; messages++) {
        sendMessage();
      }
      forger.deliver(forger.pending(), 4);
      waiting.awaitOutput("the chains show no forgery");
      awaitProlongation(waiting);
      bridge.run("recover report --accept reorg").succeeds("done: slash");
      awaitProlongation(waiting);
      chains.a.send(origin.bridge(), origin.bridge().setPaused(source.id, false));
      waiting.awaitOutput("No stream needs a recovery");
    }
  }

  @Test
  void waitingLetsTheSourcesPauseEndOnceNoRefundCanCome() throws Exception {
    byte[] table = source.registry().tableUpdate(BigInteger.ONE).send();
    ByteBuffer.wrap(table).putLong(1, 2).putLong(9, 0);
    forger.deliver(List.of(forger.validatorSet(2, table)), 2);
    pause(chains.b, source, origin);
    BigInteger end = source.bridge().pausedUntil(origin.id).send();
    advance(Duration.ofDays(3));
    try (RunningCommand waiting = startWaiting(bridge, admin)) {
      assertContains(waiting.awaitOutput("Next:"), "only while the opposite stream's forgers");
    }
    assertEquals(end, source.bridge().pausedUntil(origin.id).send());
  }

  @Test
  void waitingRefusesAKeyThatCannotProlong(@TempDir Path temp) throws Exception {
    pause(chains.a, origin, source);
    forger.deliver(List.of(forger.noOpMessage(2)), 2);
    String other = " --key " + Accounts.keystore(temp, "other", ChainPair.OTHER);
    try (RunningCommand waiting = startWaiting(bridge, other)) {
      waiting.awaitOutput("--accept cannot-prolong");
      waiting.awaitEnd().fails();
    }
    try (RunningCommand waiting = startWaiting(bridge, other + " --accept cannot-prolong")) {
      assertContains(waiting.awaitOutput("Next:"), "cannot prolong the pause on chain 71");
    }

    // While one chain is unreachable, the command cannot rule out that the key is that chain's
    // administrator.
    ChainFile direct = bridge.b.file();
    try (DialectProxy proxy = new DialectProxy(direct.rpc())) {
      proxy.setRules(List.of(DialectRules.http(_ -> true, 403, "gone")));
      Path file = temp.resolve("b.toml");
      Files.writeString(file, direct.withRpc(URI.create(proxy.url())).toToml());
      try (RunningCommand waiting =
          startWaiting("--chain " + bridge.a.path + " --chain " + file + other)) {
        waiting.awaitOutput("could not be checked");
      }
    }
  }

  @ParameterizedTest
  @ValueSource(booleans = {false, true})
  void aRefundOnAVersion1SourceIsCancelledAfterItsDelivery(boolean arrivalExpires)
      throws Exception {
    try (TestBridge old = chains.newBridge(1)) {
      BridgedChain to = old.a;
      BridgedChain from = old.b;
      Forger signer = new Forger(from, to, List.of(VALIDATOR));
      old.deliver(old.transfer("--from 71 --amount 10")).succeeds();
      signer.deliver(signer.pending(), 1);
      old.transfer("--from 72 --amount 3 --token " + old.b.wrapped(old.a, NATIVE));
      // This genuine transfer arrives with the same index, token, amount and recipient as the
      // refund.
      String holder = Accounts.address(ChainPair.HOLDER);
      BigInteger zero = BigInteger.ZERO;
      BigInteger deadline =
          arrivalExpires ? ChainTime.newest(to.client).add(BigInteger.valueOf(3_600)) : zero;
      chains.a.send(
          ChainPair.HOLDER,
          to.bridge(),
          tokens(4),
          to.bridge()
              .send(NATIVE, from.id, holder, tokens(3), deadline, zero, new byte[0], holder, zero));
      advance(Duration.ofHours(2));
      signer.deliver(List.of(expiredCopy(signer.pending().getFirst())), 2);

      String command = "recover run --from 72 --yes --confirm cancel --node " + old.node().url();
      mallard(old.readOnlyCommand((command + admin).split(" ", -1)))
          .succeeds("done: deliver", "done: call TokenBridge.cancel " + (arrivalExpires ? 1 : 2));
      assertEquals(
          tokens(arrivalExpires ? 0 : 3),
          from.bridge().delayed(BigInteger.ONE).send().component5());
    }
  }

  @Test
  void aRefundThatAVersion1SourceKeepsIsReportedAndCancelledAfterItsRetry() throws Exception {
    try (TestBridge old = chains.newBridge(1)) {
      BridgedChain to = old.a;
      BridgedChain from = old.b;
      Forger signer = new Forger(from, to, List.of(VALIDATOR));
      chains.b.send(from.bridge(), from.bridge().registerHome(NATIVE));
      chains.a.send(
          to.bridge(),
          to.bridge().registerWrapped(from.id, NATIVE, "B", "WB", BigInteger.valueOf(18)));
      old.transfer("--from 72 --amount 3");
      old.transfer("--from 72 --amount 1");
      DeployedChain sender = new DeployedChain(old.b.file(), from.client);
      OutboxEntry real = new SentSearch(sender, to.id).require(1).entry();
      OutboxEntry larger = ForgedValues.withAmount(real, tokens(5)).at(1, 0);
      // The extra byte is too short to describe a call of the recipient, but the contracts still
      // refund such a transfer.
      OutboxEntry padded = larger.withPayload(Bytes.concatenate(larger.payload(), Bytes.of(0)));
      OutboxEntry malformed = real.withPayload(real.payload().slice(0, 99)).at(2, 0);
      signer.deliver(
          List.of(expiredCopy(InboxCalls.entry(padded)), expiredCopy(InboxCalls.entry(malformed))),
          1);

      // The refund exceeds the escrow and fails, so the Inbox stores the response for a retry.
      old.deliver("71-72-2").succeeds();
      mallard(old.readOnlyCommand("recover", "status", "--from", "72"))
          .fails("chain 72 keeps the refund of the forged transfer 72-71-1: 5 native");
      mallard(old.readOnlyCommand("recover", "status", "--from", "72"), "--json")
          .fails()
          .has("/streams/0/keptRefunds/0/amount='" + tokens(5) + "'");
      old.run("retry 72-71-1").fails("EscrowExceeded", "it would pay the forgers");
      // The malformed copy's refund can never be paid, so it needs no pause.
      old.run("retry 71-72-2").fails("MalformedTransfer");
      old.run("retry 72-71-2").fails("a transfer is refunded instead");

      String holder = Accounts.address(ChainPair.HOLDER);
      BigInteger zero = BigInteger.ZERO;
      chains.b.send(
          ChainPair.HOLDER,
          from.bridge(),
          tokens(4),
          from.bridge()
              .send(NATIVE, to.id, holder, tokens(3), zero, zero, new byte[0], holder, zero));
      for (String id : List.of("72-71-1", "71-72-1")) {
        old.run("retry " + id).fails("it would pay the forgers", "Pause payouts");
      }
      chains.b.send(from.bridge(), from.bridge().setPaused(to.id, true));
      advance(Duration.ofDays(6).plusHours(1));
      old.run("retry 72-71-1").fails("it would pay the forgers", "Prolong the pause");
      chains.b.send(from.bridge(), from.bridge().prolongPause(to.id));
      old.run("retry 72-71-1").succeeds("done: retry the refund of a forged copy of 72-71-1");
      String command = "recover run --from 72 --yes --confirm cancel --node " + old.node().url();
      mallard(old.readOnlyCommand((command + admin).split(" ", -1)))
          .succeeds("done: call TokenBridge.cancel 1")
          .omits("keeps the refund");
    }
  }

  private void awaitProlongation(RunningCommand waiting) throws Exception {
    BigInteger end = origin.bridge().pausedUntil(source.id).send();
    advance(Duration.ofDays(3));
    waiting.await(() -> origin.bridge().pausedUntil(source.id).send().compareTo(end) > 0);
  }

  @Test
  void waitingDeliversRefundsOnlyIntoAPausedBridge(@TempDir Path data) throws Exception {
    pause(chains.a, origin, source);
    bridge.transfer("--from 72 --amount 3 --token " + bridge.b.wrapped(bridge.a, NATIVE));
    forger.deliver(List.of(expiredCopy(forger.pending().getFirst())), 2);
    startEpoch(origin, VALIDATOR);
    long delivered = bridge.b.delivered(bridge.a);

    try (SteppedWatcher watcher = watcher(data);
        RunningCommand waiting = startWaiting(bridge, " --node " + bridge.node().url() + admin)) {
      waiting.awaitOutput("a person must act: pause payouts, so that the forgers' refunds wait");
      assertContains(poll(watcher).getOrDefault("deadline", ""), "mallard pause --at 72");
      assertEquals(delivered, bridge.b.delivered(bridge.a));

      pause(chains.b, source, origin);
      waiting.await(
          () -> source.inbox().stream(origin.id).send().component3().equals(BigInteger.TWO));
      waiting.awaitOutput("cancel the refunds");
      assertEquals(tokens(3), source.bridge().delayed(BigInteger.ONE).send().component5());
    }
  }

  @Test
  void aProofOfAnEarlyDeliveryLeadsThroughTheRewind(@TempDir Path data) throws Exception {
    String evidence = " --evidence " + data;
    String step = "recover run --from 72 --yes --confirm resume,reanchor" + evidence + admin;
    try (SteppedWatcher watcher = watcher(data)) {
      poll(watcher);
      deliverEarly();
      assertTrue(poll(watcher).containsKey("forgery"));
      sendMessage();
      run("recover status");
      Result status =
          mallard(words("recover status --json" + evidence))
              .fails()
              .has("/streams/1/source=72", "/streams/1/steps/0/action='pause'");
      assertEquals(1, status.json().at("/streams/1/proofs").size());

      run(step).prints("done: pause", "Next: new validators bond");
      for (int week = 0; week < 5; week++) {
        advance(Duration.ofHours(150));
        boolean hasExpired = week == 4;
        assertEquals(
            !hasExpired, poll(watcher).getOrDefault("deadline", "").contains("held only until"));
        run(step).prints(hasExpired ? "done: resume" : "done: call TokenBridge.prolongPause");
      }
      advance(Duration.ofDays(42));
      assertContains(poll(watcher).getOrDefault("deadline", ""), "re-anchor the Inbox");
      String reanchor = "council call Inbox.reanchor 72 --at 71 --yes" + admin;
      startEpoch(source, VALIDATOR);
      mallard(words(reanchor)).fails("nothing to rewind", "--evidence");
      mallard(words(reanchor + evidence)).fails("signed a forgery");
      String renew = reanchor.replace("reanchor", "renewTable");
      mallard(words(renew + evidence)).fails("signed a forgery");

      replaceValidator();
      run(step)
          .prints(
              "its entries after number 2 become void",
              "done: call Inbox.reanchor 72 2 2",
              "the Inbox agrees");
      Map<String, String> alerts = poll(watcher);
      assertFalse(
          alerts.containsKey("forgery") || alerts.containsKey("deadline"), alerts::toString);
    }
  }

  private void deliverEarly() throws Exception {
    String snapshot = source.snapshot();
    sendMessage();
    forger.deliver(forger.pending(), 2);
    source.revert(snapshot);
  }

  private void sendMessage() throws Exception {
    BigInteger gas = BigInteger.valueOf(10_000);
    BigInteger zero = BigInteger.ZERO;
    chains.b.send(
        ChainPair.OTHER,
        source.outbox(),
        source.outbox().quote(origin.id, gas, zero, zero).send(),
        source.outbox().send(origin.id, Forger.ACCOUNT, gas, zero, zero, new byte[0], zero));
  }

  /**
   * Starts an epoch in which a new validator outweighs the one that signed the forgery. The
   * StakeRegistry admits one wei of new stake a week, so the bond grows in steps.
   */
  private void replaceValidator() throws Exception {
    BridgeKey key = Accounts.key(ChainPair.OTHER);
    // Only the source's clock advances here, so that the destination's announcement of the new
    // validator set does not lapse.
    for (int bond = 1; bond <= 21; bond++) {
      source.join(source.wallet(key), key, 700, BigInteger.valueOf(bond));
      source.advanceTime(Duration.ofDays(7), 3);
    }
    startEpoch(source, key, VALIDATOR);
  }

  private static void startEpoch(BridgedChain chain, BridgeKey... validators) throws IOException {
    chain.advanceTime(Duration.ofDays(1), 3);
    for (BridgeKey validator : validators) {
      chain.send(validator, chain.registry(), chain.registry().awake());
    }
    chain.send(VALIDATOR, chain.registry(), chain.registry().endEpoch());
  }

  private static Inbox.Entry expiredCopy(Inbox.Entry entry) {
    return new Inbox.Entry(
        entry.index,
        entry.sender,
        entry.recipient,
        entry.gasLimit,
        entry.flags,
        BigInteger.ONE,
        entry.fee,
        entry.payload);
  }

  private SteppedWatcher watcher(Path data) throws IOException {
    ChainFile destination = bridge.a.file();
    return new SteppedWatcher(
        data,
        opened,
        List.of(
            new WatchedEndpoints(List.of(bridge.b.file()), Optional.empty()),
            new WatchedEndpoints(List.of(destination), Optional.empty())),
        1,
        Duration.ZERO,
        opened.open(destination).time());
  }

  /**
   * Lets the watcher poll twice, an hour apart, and returns its alerts. In that time the watcher's
   * margin for clock differences passes, and it reads the recovery's steps again.
   */
  private Map<String, String> poll(SteppedWatcher watcher) throws IOException {
    for (int polls = 0; polls < 2; polls++) {
      advance(Duration.ofHours(1));
      watcher.pollFirst(opened.open(bridge.a.file()).time());
    }
    return watcher.alerts();
  }

  private static void pause(DevChain chain, BridgedChain payer, BridgedChain remote)
      throws IOException {
    chain.send(payer.bridge(), payer.bridge().setPaused(remote.id, true));
  }

  private void advance(Duration time) throws IOException {
    chains.a.advanceTime(time);
    chains.b.advanceTime(time);
  }

  private BigInteger escrow() throws Exception {
    return origin.bridge().escrowed(NATIVE, source.id).send();
  }

  private boolean isSlashed() throws Exception {
    return source.registry().isSlashed(VALIDATOR.address().toHex()).send();
  }

  private Result run(String command) {
    return mallard(words(command)).succeeds();
  }

  private String[] words(String command) {
    return bridge.readOnlyCommand(command.split(" ", -1));
  }

  private RunningCommand startWaiting(TestBridge on, String options) {
    return startWaiting(String.join(" ", on.files("--chain")) + options);
  }

  private static RunningCommand startWaiting(String options) {
    return new RunningCommand(Cli.words("recover run --wait --interval 1 --yes " + options));
  }
}
