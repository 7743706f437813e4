package dev.mallard.node;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertInstanceOf;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.mallard.chain.ChainUnavailableException;
import dev.mallard.chain.FailureKind;
import dev.mallard.config.ConfigFile;
import dev.mallard.config.ConfigFolder;
import dev.mallard.config.ConfigResult;
import dev.mallard.config.NodeConfig;
import dev.mallard.node.health.ChainStatusTest;
import dev.mallard.node.health.NodeClock;
import dev.mallard.node.monitors.ArrivalGasWatch;
import dev.mallard.node.monitors.CoverageWatch;
import dev.mallard.node.monitors.FeeWatch;
import dev.mallard.node.monitors.GovernanceWatch;
import dev.mallard.node.monitors.ListingWatch;
import dev.mallard.node.monitors.MonitorScheduler;
import dev.mallard.node.outcome.OutcomeWatch;
import dev.mallard.node.status.HealthCode;
import dev.mallard.node.status.IndexStatus;
import dev.mallard.node.status.NodeStatus;
import dev.mallard.node.status.TokenBridgeGaps;
import dev.mallard.node.store.BridgeStore;
import dev.mallard.node.thread.PooledCallThreads;
import dev.mallard.node.watchdog.Watchdog;
import dev.mallard.operations.family.model.traits.BridgeTraits;
import dev.mallard.picsou.internal.bundle.Blocks;
import dev.mallard.picsou.internal.certify.Validators;
import dev.mallard.picsou.internal.journal.StoreIdentity;
import dev.mallard.picsou.internal.kv.StoreLimits;
import dev.mallard.picsou.internal.sign.BridgeSigner;
import dev.mallard.picsou.internal.sign.SignatureSchemes;
import dev.mallard.stake.BridgeAddress;
import dev.mallard.stake.Epoch;
import dev.mallard.stake.FaultModel;
import dev.mallard.stake.RsmId;
import dev.mallard.stake.Stake;
import dev.mallard.stake.StakeTable;
import dev.mallard.stake.Validator;
import dev.mallard.stake.registry.Registry;
import dev.mallard.stake.registry.RegistryEntry;
import io.vertx.core.Vertx;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.InstantSource;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Tests the status that a node shows while it starts and connects to remote chains. */
class LiveViewTest {
  private static final BridgeAddress KEY =
      BridgeAddress.fromHex("0x00000000000000000000000000000000000a11ce");

  @AutoClose private BridgeStore store;
  private LiveView view;

  @BeforeEach
  void open(@TempDir Path folder) throws IOException {
    store =
        BridgeStore.open(
            folder,
            new StoreIdentity(
                Blocks.STREAM.source(), KEY, List.of(Blocks.STREAM, Blocks.STREAM.reverse())),
            StoreLimits.defaults());
    view =
        new LiveView(
            Blocks.STREAM.source(),
            KEY,
            new FakeChain(Blocks.STREAM.source()),
            ChainStatusTest.status(600, true),
            new NodeHealth(
                ChainStatusTest.status(600, true),
                new ServicesView(List.of()),
                store,
                new ChainWatches(
                    new MonitorScheduler(),
                    Optional.empty(),
                    BridgeTraits.DEFAULT,
                    new GovernanceWatch(new LinkedHashMap<>()),
                    new ArrivalGasWatch(Blocks.STREAM.source(), Map.of(), List.of()),
                    new FeeWatch(Map.of()),
                    new CoverageWatch(Optional.empty(), InstantSource.system()),
                    List.of(),
                    new ListingWatch(List.of()),
                    new OutcomeWatch(Map.of(), _ -> {}, System::nanoTime),
                    Optional.empty())),
            store,
            IndexStatus.UNTRACKED,
            () -> TokenBridgeGaps.NONE,
            "test",
            7);
  }

  private NodeStatus.Health healthCheck(String component) {
    return view.status().health().stream()
        .filter(check -> check.component().equals(component))
        .findFirst()
        .orElseThrow();
  }

  @ParameterizedTest
  @CsvSource({
    "NO_EPOCH, start-no-epoch, wait",
    "NOT_CONNECTED, start-failed, wait",
    "NOT_DEPLOYED, start-not-deployed, fix",
    "OTHER, start-failed, fix"
  })
  void aNodeThatStartsBeforeConnectIsToldToWait(FailureKind kind, String code, String advice) {
    view.onWaiting(
        new ChainUnavailableException(
            "wrapped", new ChainUnavailableException(kind, "any wording")));
    assertEquals(code, healthCheck("start").code());
    assertTrue(healthCheck("start").remedy().startsWith(advice));
  }

  @Test
  void aChainWithoutARegistryHasUnknownCoverage() {
    assertEquals(
        "the share of the chain's stake that runs a bridge node is unknown: the chain has no stake"
            + " registry",
        view.coverage().describe());
    assertEquals(Optional.empty(), view.coverage().source());
  }

  @Test
  void startupHasItsOwnHealthCheckWithTheReasonForWaiting() {
    assertEquals("starting", healthCheck("start").detail());
    view.onWaiting(new IOException("the validators file is of another chain"));
    assertFalse(healthCheck("start").ok());
    assertEquals("the validators file is of another chain", healthCheck("start").detail());
    assertFalse(healthCheck("start").remedy().isEmpty());
    assertTrue(healthCheck("store").ok());
  }

  @Test
  void aRemoteChainHasAHealthCheckUntilItIsConnected(@TempDir Path folder) throws IOException {
    RsmId other = Blocks.STREAM.destination();
    String component = "chain " + other;
    Vertx vertx = Vertx.vertx();
    try (RunningNode node = unstartedNode(folder, vertx)) {
      view.onWaiting(new IOException("an earlier attempt failed"));
      view.onRunning(node);
      assertTrue(view.isStarting());
      assertFalse(healthCheck("start").ok(), "the remote chain has no check yet");
      view.onWaiting(other, new IOException("the Inbox does not know it"));
      view.onRemotesTried();
      assertTrue(view.status().health().stream().noneMatch(it -> it.is(HealthCode.STARTING)));
      assertTrue(healthCheck(component).is(HealthCode.REMOTE_NOT_SERVED));
      assertEquals(Optional.of(other.value()), healthCheck(component).chain());
      assertFalse(healthCheck(component).ok());
      assertEquals("not served yet: the Inbox does not know it", healthCheck(component).detail());

      view.onConnected(other);
      assertTrue(
          view.status().health().stream().noneMatch(check -> check.component().equals(component)));
    } finally {
      vertx.close().await();
    }
  }

  /** Returns a node that is its chain's only validator. It opens no socket. */
  private RunningNode unstartedNode(Path folder, Vertx vertx) throws IOException {
    Path file = ConfigFolder.withApiPort(Files.createDirectory(folder.resolve("config")), 8080);
    NodeConfig config =
        assertInstanceOf(ConfigResult.Valid.class, ConfigFile.read(file, Map.of(), Map.of()))
            .config();
    BridgeSigner key = Validators.key(1);
    Validator self = new Validator(0, key.address(), Stake.of(1));
    RsmId rsm = config.chain().id();
    StakeTable table = new StakeTable(rsm, Epoch.FIRST, List.of(self), FaultModel.bft(Stake.of(1)));
    return new RunningNode(
        config,
        new Registry(table, List.of(new RegistryEntry(self, "127.0.0.1:7001"))),
        key,
        SignatureSchemes.fastest(),
        new FakeChain(rsm),
        store,
        ChainStatusTest.status(600, true),
        new Watchdog(0, new PooledCallThreads(), NodeClock.SYSTEM),
        vertx,
        new NodeEnvironment() {});
  }

  @Test
  void aStartingNodeHasNoPeersAndNoStake() {
    assertEquals(KEY, view.status().identity().key());
    assertEquals(Stake.ZERO, view.status().identity().total());
    assertEquals(7, view.status().startedMillis());
    assertTrue(view.status().sources().isEmpty());
    assertTrue(view.peers().isEmpty());
  }
}
