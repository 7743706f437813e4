package dev.mallard.testnet.clients;

import static dev.mallard.fixture.Waiter.waitForProcess;
import static dev.mallard.testnet.clients.ManualTokens.ALGO;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.mallard.chain.OutboxEntry;
import dev.mallard.chain.algorand.internal.contracts.model.Generation;
import dev.mallard.operations.algorand.client.EventSearch;
import dev.mallard.operations.evm.chainfile.ChainFile;
import dev.mallard.operations.family.chain.ChainDescriptor;
import dev.mallard.operations.family.model.pause.Part;
import dev.mallard.operations.family.model.pause.Pause;
import dev.mallard.stake.RsmId;
import dev.mallard.testnet.harness.Accounts;
import dev.mallard.testnet.harness.DevChain;
import dev.mallard.testnet.harness.process.ChildProcess;
import dev.mallard.testnet.scenarios.demo.forgery.WatcherProcess;
import dev.mallard.watcher.SteppedWatcher;
import dev.mallard.watcher.WatchedEndpoints;
import java.io.IOException;
import java.math.BigInteger;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.Callable;
import java.util.stream.Stream;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.json.JsonMapper;

/** Runs {@code mallard watch} on a dev-mode algod and anvil. */
@Tag("clients")
class AlgorandWatchTest extends AlgorandAuditTestBase {
  @AutoClose private WatcherProcess watcher;

  private void startWatcher(String... options) throws IOException {
    List<String> all =
        new ArrayList<>(
            List.of(
                "algorand.toml",
                "evm.toml",
                "--key=0.json",
                "--pause-unchecked=never",
                "--head-age-max=0",
                "--clock-margin=1"));
    all.addAll(List.of(options));
    watcher =
        WatcherProcess.start(
            temp,
            all.stream().anyMatch(option -> option.startsWith("--rpc="))
                ? List.of()
                : List.of(temp.resolve("algorand.toml"), temp.resolve("evm.toml")),
            all,
            command -> ChildProcess.start("watcher", command, temp, temp.resolve("watcher.log")));
  }

  private void await(Callable<Boolean> condition) {
    waitForProcess(
        () -> watcher.status() + watcher.process().logTail(),
        Duration.ofMinutes(3),
        Duration.ofMillis(300),
        condition);
  }

  private boolean isPaused(ChainDescriptor at, RsmId with) throws IOException {
    return pause(at, with).isPaused();
  }

  private Pause pause(ChainDescriptor at, RsmId with) throws IOException {
    return chains.open(at).pause(Part.TOKEN_BRIDGE, BigInteger.valueOf(with.value()));
  }

  private void finalizeEvm() throws IOException {
    bridge.evm.chain().chain().node().order("anvil_mine", 3);
  }

  private Path evidenceFile() throws IOException {
    try (var files = Files.newDirectoryStream(temp.resolve("data"), "evidence-*.json")) {
      return files.iterator().next();
    }
  }

  private JsonNode evidence() throws IOException {
    return JsonMapper.shared().readTree(Files.readString(evidenceFile()));
  }

  private OutboxEntry sendToEvm() throws IOException {
    return new EventSearch(bridge.algorand)
        .sent(toEvm(ALGO, 1, Fate.ARRIVES), Optional.empty(), (_, event) -> event.entry())
        .found()
        .orElseThrow();
  }

  @Test
  void aForgedPayoutOfTheWholeEscrowIsPausedOnAlgorand() throws IOException {
    tokens.limitOnAlgorand(ALGO, true);
    finalizeEvm();
    startWatcher();
    await(() -> watcher.status().hasNonNull("auditedAt"));
    toAlgorand(ALGO, 1, Fate.ARRIVES);
    OutboxEntry forged = withAmount(bridge.evm.sent().getLast().entry(), amount(ALGO, 300));
    watcher.process().pause();
    bridge.accept(forged);
    bridge.execute(forged);
    finalizeEvm();
    watcher.process().resume();

    await(
        () -> isPaused(proxied(), ManualBridge.EVM) && watcher.alert("forged_payouts").isPresent());

    assertTrue(algod.client().status().lastRound() - evidence().at("/proof/block").asLong() <= 5);
    assertFalse(isPaused(evmFile(), ManualBridge.ALGORAND));
    await(() -> !evidence().path("deliveries").isEmpty());
    String payout = "31337-4160-" + forged.index();
    assertTrue(watcher.alert("forged_payouts").orElseThrow().endsWith(payout));
    if (generation().equals(Generation.CURRENT)) {
      cli.run("council call TokenBridge.prolongPause 31337 --at 4160" + bridge.asAdmin).succeeds();
    }
    assertTrue(watcher.status().toString().contains("cancel a refund only if"));
    cli.run("council call TokenBridge.cancel " + payout + " --at 4160" + bridge.asAdmin).succeeds();
    await(() -> watcher.lacksAlert("forged_payouts"));
    assertEquals(amount(ALGO, 300), row(audit(), ALGO).origin().escrow());
  }

  @Test
  void anEarlyDeliveryStaysProvenUntilItIsDismissed() throws IOException {
    toAlgorand(ALGO, 1, Fate.ARRIVES);
    bridge.deliverToAlgorand();
    OutboxEntry last = bridge.evm.sent().getLast().entry();
    bridge.accept(
        new OutboxEntry(
            last.index() + 1,
            last.sender(),
            last.recipient(),
            last.gasLimit(),
            last.flags(),
            last.deadlineSeconds(),
            last.fee(),
            last.payload()));
    try (SteppedWatcher stepped = guardAlgorand(evmFile(), Optional.empty())) {
      pollLater(stepped);
      pollLater(stepped);
      assertTrue(isPaused(proxied(), ManualBridge.EVM), stepped.alerts()::toString);
      toAlgorand(ALGO, 1, Fate.ARRIVES);
      assertEquals(last.index() + 1, pollLater(stepped), "the entry is genuine now");
    }
    bridge.run(List.of(bridge.apps.inbox().resume(bridge.admin, ManualBridge.EVM)));
    try (SteppedWatcher stepped = guardAlgorand(evmFile(), Optional.empty())) {
      pollLater(stepped);
      assertTrue(
          stepped.alerts().getOrDefault("not_paused", "").contains("too recent"),
          stepped.alerts()::toString);
      bridge.advanceTime(Duration.ofDays(1));
      pollLater(stepped);
      assertTrue(pause(proxied(), ManualBridge.EVM).isActive(), stepped.alerts()::toString);
      cli.run(
              "recover dismiss --yes --evidence "
                  + temp.resolve("data")
                  + " --proof "
                  + evidenceFile())
          .succeeds();
      pollLater(stepped);
      assertFalse(stepped.alerts().containsKey("forgery"));
    }
  }

  @Test
  void theAdministratorsKeyHoldsPayoutsBeyondThePause() throws IOException {
    toAlgorand(ALGO, 1, Fate.ARRIVES);
    bridge.accept(withAmount(bridge.evm.sent().getLast().entry(), amount(ALGO, 300)));
    try (SteppedWatcher stepped = guardAlgorand(evmFile(), Optional.empty())) {
      pollLater(stepped);
      for (int days = 0; days < 15; days += 5) {
        bridge.advanceTime(Duration.ofDays(5));
        pollLater(stepped);
      }
      assertEquals(
          generation().equals(Generation.CURRENT),
          pause(proxied(), ManualBridge.EVM).heldUntil().isPresent(),
          stepped.alerts()::toString);
    }
  }

  @Test
  void aConnectionOfTwoFamiliesIsFoundOrNamed() throws IOException {
    // The RPC serves another chain id, so this chain counts as unreachable.
    ChainDescriptor evm = evmFile();
    ChainDescriptor third =
        new ChainFile(
            new RsmId(7),
            evm.rpc(),
            evm.outbox(),
            evm.inbox(),
            evm.outbox(),
            evm.outbox(),
            1,
            List.of());
    try (SteppedWatcher all = pollOnce("all", proxied(), evm, third);
        SteppedWatcher withoutEvm = pollOnce("without-evm", proxied(), third)) {
      assertEquals(Set.of("4160-31337", "31337-4160"), all.streams(), all.alerts()::toString);
      assertFalse(all.alerts().containsKey("unwatched"), all.alerts()::toString);
      assertTrue(
          withoutEvm.alertKeys().contains("unwatched/4160/31337"), withoutEvm.alerts()::toString);
    }
  }

  private SteppedWatcher pollOnce(String folder, ChainDescriptor... files) throws IOException {
    List<WatchedEndpoints> sides =
        Stream.of(files)
            .map(file -> new WatchedEndpoints(List.of(file), Optional.empty()))
            .toList();
    Instant now = bridge.algorand.time();
    SteppedWatcher stepped =
        new SteppedWatcher(temp.resolve(folder), chains, sides, 1, Duration.ZERO, now);
    stepped.poll(now);
    return stepped;
  }

  @Test
  void aWrongRpcAtTheFirstStartCausesNoPause() throws IOException {
    Path otherFolder = Files.createDirectory(temp.resolve("other"));
    try (DevChain other = DevChain.start(otherFolder, 7, 1, 2)) {
      ChainDescriptor wrong = evmFile().withRpc(other.rpcUrl());
      for (ChainDescriptor source : List.of(wrong, evmFile(), wrong)) {
        assertFalse(isPaused(proxied(), ManualBridge.EVM));
        toAlgorand(ALGO, 1, Fate.ARRIVES);
        bridge.deliverToAlgorand();
        finalizeEvm();
        try (SteppedWatcher stepped = guardAlgorand(source, Optional.of(SteppedWatcher.MARGIN))) {
          Instant start = bridge.algorand.time();
          for (int seconds = 0; seconds <= 40; seconds += 20) {
            stepped.pollFirst(start.plusSeconds(seconds));
          }
          assertEquals(source.equals(wrong), stepped.alerts().containsKey("unchecked"));
        }
      }
    }
    assertTrue(isPaused(proxied(), ManualBridge.EVM), "the second start has read both chains");
  }

  /**
   * The programs of release 0.3.0 still pay a pending transfer after the validator set that signed
   * it has expired.
   */
  @Test
  void aNewWatcherPausesAnExpiredSetOnlyIfItsEntriesCanStillPay() throws IOException {
    toAlgorand(ALGO, 1, Fate.ARRIVES);
    bridge.accept(withAmount(bridge.evm.sent().getLast().entry(), amount(ALGO, 300)));
    bridge.advanceTime(Duration.ofDays(40));
    try (SteppedWatcher stepped = guardAlgorand(evmFile(), Optional.empty())) {
      pollLater(stepped);
      assertTrue(stepped.alerts().containsKey("forgery"));
      assertEquals(generation().equals(Generation.V0_3_0), isPaused(proxied(), ManualBridge.EVM));
    }
  }

  private SteppedWatcher guardAlgorand(ChainDescriptor source, Optional<Duration> pauseUnchecked)
      throws IOException {
    return new SteppedWatcher(
        temp.resolve("data"),
        chains,
        List.of(
            new WatchedEndpoints(List.of(source), Optional.empty()),
            new WatchedEndpoints(List.of(bridge.algorand.file()), Optional.of(Accounts.key(0)))),
        1,
        Duration.ZERO,
        pauseUnchecked,
        bridge.algorand.time());
  }

  /**
   * Advances both chains by two hours, and lets the watcher poll. The step must exceed the hour by
   * which anvil's clock is behind algod's.
   */
  private long pollLater(SteppedWatcher stepped) throws IOException {
    bridge.advanceTime(Duration.ofHours(2));
    finalizeEvm();
    return stepped.pollFirst(bridge.algorand.time());
  }

  @Test
  void aPrunedAlgodGivesNoProofAndBreaksTheQuorum() throws IOException {
    OutboxEntry sent = sendToEvm();
    sendToEvm();
    bridge.deliverToEvm(withAmount(sent, amount(ALGO, 5)));
    finalizeEvm();
    prune();
    startWatcher(
        "--grace=1",
        "--rpc-quorum=2",
        "--rpc=4160=" + proxy.url(),
        "--rpc=4160=" + bridge.algorand.file().rpc(),
        "--rpc=31337=" + evmFile().rpc(),
        "--rpc=31337=" + evmFile().rpc() + "?second");
    await(() ->
        watcher
            .alert("unchecked")
            .filter(text -> text.contains("has pruned") && text.contains("refutes"))
            .isPresent());
    assertFalse(isPaused(evmFile(), ManualBridge.ALGORAND));

    proxy.oldestBlock = 0;

    await(() -> isPaused(evmFile(), ManualBridge.ALGORAND));
  }
}
