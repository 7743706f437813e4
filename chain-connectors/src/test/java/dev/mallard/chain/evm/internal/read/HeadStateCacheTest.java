package dev.mallard.chain.evm.internal.read;

import static dev.mallard.fixture.Waiter.waitFor;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertInstanceOf;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.mallard.chain.ChainConnector;
import dev.mallard.chain.ChainHeads;
import dev.mallard.chain.InboxState;
import dev.mallard.chain.OutboxCursor;
import dev.mallard.chain.OutboxRead;
import dev.mallard.chain.evm.Anvil;
import dev.mallard.chain.evm.ChainProfile;
import dev.mallard.chain.evm.MisbehavingRpc;
import dev.mallard.chain.evm.TestBridge;
import dev.mallard.chain.evm.internal.rpc.JsonRpcWire;
import dev.mallard.chain.evm.internal.rpc.NewHeadSubscriptionTest;
import dev.mallard.chain.evm.internal.rpc.RpcEndpoint;
import dev.mallard.chain.evm.internal.rpc.RpcResponse;
import dev.mallard.chain.http.HttpEndpoint;
import java.nio.file.Path;
import java.time.Duration;
import java.time.InstantSource;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.Semaphore;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/**
 * Tests that contract state is fetched in one batch with the chain heads, which saves requests
 * without weakening any check.
 */
final class HeadStateCacheTest {
  private final Semaphore notifications = new Semaphore(0);
  @AutoClose private Anvil anvil;
  private TestBridge bridge;
  @AutoClose private MisbehavingRpc proxy;
  @AutoClose private ChainConnector chain;
  private OutboxCursor cursor;
  private OutboxRead.Progress last;

  @BeforeEach
  void start(@TempDir Path folder) throws Exception {
    anvil = Anvil.start(folder, 7001);
    bridge = new TestBridge(anvil);
    proxy = MisbehavingRpc.inFrontOf(anvil);
    chain =
        TestBridge.connector(
            NewHeadSubscriptionTest.withWebSocket(
                bridge.options(List.of(proxy.url())), anvil.port()));
    cursor = chain.start(bridge.outgoing());
    chain.onHeadHint(notifications::release);
    waitFor(
        "new-head notifications",
        Duration.ofSeconds(10),
        () -> {
          anvil.mine(1);
          return notifications.tryAcquire(100, TimeUnit.MILLISECONDS);
        });
  }

  /**
   * Polls the chain as a follower does after a new-head notification, and returns the number of
   * requests made.
   */
  private long poll() throws Exception {
    long before = proxy.requests();
    ChainHeads heads = chain.heads();
    InboxState inbox = chain.inbox(bridge.incoming(), heads.latest().ref());
    assertEquals(heads.latest().ref(), inbox.at());
    last =
        assertInstanceOf(
            OutboxRead.Progress.class,
            chain.readOutbox(bridge.outgoing(), cursor, heads.finalized(), 16));
    cursor = last.next();
    return proxy.requests() - before;
  }

  private void awaitNotification() throws Exception {
    assertTrue(notifications.tryAcquire(10, TimeUnit.SECONDS), "a new-head notification");
    notifications.drainPermits();
  }

  private long mineAndPoll() throws Exception {
    anvil.mine(1);
    awaitNotification();
    return poll();
  }

  /**
   * Mines and polls until the finalized block is one whose state was fetched while it was the
   * newest block.
   */
  private void warmUp() throws Exception {
    for (int i = 0; i < 4; i++) {
      mineAndPoll();
    }
  }

  @Test
  void anIdleBlockCostsOneRequestAndTheCursorAdvancesPeriodically() throws Exception {
    warmUp();
    List<Long> costs = new ArrayList<>();
    long from = cursor.block().number();
    for (int i = 0; i < 18; i++) {
      costs.add(mineAndPoll());
    }
    assertEquals(2, costs.stream().filter(cost -> cost == 2).count(), costs.toString());
    assertEquals(16, costs.stream().filter(cost -> cost == 1).count(), costs.toString());
    assertTrue(cursor.block().number() > from + 8, "the cursor follows");
  }

  @Test
  @Tag("OUT-2")
  void entriesAreReadAsSoonAsTheyAreFinal() throws Exception {
    warmUp();
    bridge.send(2);
    awaitNotification();
    poll();
    mineAndPoll();
    assertEquals(0, cursor.count(), "not final yet");
    mineAndPoll();
    assertEquals(2, cursor.count());
    assertEquals(2, last.blocks().getFirst().entries().size());
  }

  /**
   * The endpoint reports an outdated entry count once, for the very block in which new entries were
   * sent. The connector must still read those entries later.
   */
  @Test
  @Tag("OUT-2")
  @Tag("G-2")
  void aStaleOutboxResponseDelaysEntriesButLosesNone() throws Exception {
    warmUp();
    proxy.inject((method, params, response) -> {
      if (method.equals("eth_call")
          && params.get(0).get("to").stringValue().equals(bridge.outbox().toHex())) {
        response.put("result", "0x" + "0".repeat(128));
      }
    });
    bridge.send(2);
    awaitNotification();
    poll();
    proxy.clearFaults();
    mineAndPoll();
    mineAndPoll();
    assertEquals(0, cursor.count(), "the stale response was accepted");
    mineAndPoll();
    assertEquals(2, cursor.count());
  }

  @Test
  void stateIsCachedOnlyForTheRequestedBlock() throws Exception {
    warmUp();
    HeadStateCache states =
        new HeadStateCache(bridge.outbox(), bridge.outbox(), InstantSource.system());
    ChainHeads heads = chain.heads();
    states.watch(TestBridge.OTHER, heads.latest().ref());
    states.onNewHead(heads.finalized().ref().hash());
    HeadStateCache.Query request = states.takePrefetchQuery().orElseThrow();
    List<RpcResponse> responses =
        new RpcEndpoint(
                new HttpEndpoint(proxy.url(), Duration.ofSeconds(10), 1 << 20),
                new JsonRpcWire(),
                Duration.ZERO,
                ChainProfile.NONE)
            .send(request.calls());
    states.put(request, heads.latest().ref(), responses);
    assertTrue(states.outbox(TestBridge.OTHER, heads.latest().ref()).isEmpty());
    states.put(request, heads.finalized().ref(), responses);
    assertTrue(states.outbox(TestBridge.OTHER, heads.finalized().ref()).isPresent());
    assertTrue(
        states.outbox(bridge.outgoing().source(), heads.finalized().ref()).isEmpty(),
        "another stream is not cached");
  }

  @Test
  void notificationsAreIgnoredAfterThreeUnknownBlocks() throws Exception {
    HeadStateCache states =
        new HeadStateCache(bridge.outbox(), bridge.outbox(), InstantSource.system());
    ChainHeads heads = chain.heads();
    states.watch(TestBridge.OTHER, heads.latest().ref());
    RpcResponse unknown = new RpcResponse.Failure(-32000, "header not found for hash", "");
    int prefetches = 0;
    for (int block = 0; block < 10; block++) {
      states.onNewHead(heads.latest().ref().hash());
      Optional<HeadStateCache.Query> request = states.takePrefetchQuery();
      if (request.isPresent()) {
        prefetches++;
        states.put(request.get(), heads.latest().ref(), List.of(unknown, unknown));
      }
    }
    assertEquals(3, prefetches);
  }
}
