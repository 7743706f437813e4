package dev.mallard.node.watchdog;

import static dev.mallard.node.watchdog.WatchdogRig.LIMIT_SECONDS;
import static dev.mallard.node.watchdog.WatchdogRig.NOTICE_SECONDS;
import static dev.mallard.node.watchdog.WatchdogRig.inBackground;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.mallard.chain.BlockRef;
import dev.mallard.chain.ChainConnector;
import dev.mallard.chain.EndpointStatus;
import dev.mallard.chain.InboxState;
import dev.mallard.chain.OutboxRead;
import dev.mallard.node.FakeChain;
import dev.mallard.node.follow.LinkFollower;
import dev.mallard.node.follow.LinkListener;
import dev.mallard.node.follow.OutboxRecovery;
import dev.mallard.node.health.ChainMonitor;
import dev.mallard.node.status.NodeStatus.Health;
import dev.mallard.node.watchdog.Watchdog.WatchedConnector;
import dev.mallard.picsou.internal.bundle.Blocks;
import dev.mallard.picsou.internal.sign.PlaceholderSigner;
import dev.mallard.stake.BelievedTable;
import dev.mallard.stake.BridgeAddress;
import dev.mallard.stake.Hash32;
import java.lang.reflect.Method;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.Future;
import java.util.stream.Stream;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Tests the watchdog on the real follower. */
final class WatchedFollowerTest implements LinkListener {
  private final WatchdogRig rig = new WatchdogRig();
  private final Watchdog watchdog = new Watchdog(LIMIT_SECONDS, rig, rig);
  private final FakeChain chain = new FakeChain(Blocks.STREAM.source());
  private final ChainConnector watched = watchdog.followerChain(chain);
  private final ChainMonitor monitor =
      new ChainMonitor(
          watched, new ChainMonitor.Settings(BridgeAddress.ZERO, 1_000, 60, 60, 0), rig);

  private final List<String> events = new CopyOnWriteArrayList<>();
  private final List<Runnable> eventTasks = new CopyOnWriteArrayList<>();
  private final List<Long> eventPositions = new ArrayList<>();
  @AutoClose private final StuckCall stuck = new StuckCall();
  private volatile boolean isWindowOpen = true;
  private volatile boolean isCheckpointExpected;

  @BeforeEach
  void start() {
    monitor
        .follower()
        .add(
            new LinkFollower(
                watched,
                Blocks.STREAM,
                Optional.empty(),
                90,
                this,
                new OutboxRecovery() {
                  @Override
                  public boolean awaitsCheckpoint() {
                    return isCheckpointExpected;
                  }
                },
                eventTasks::add));
    watchdog.watchFollower(monitor);
    poll();
    events.clear();
  }

  private void poll() {
    int _ = monitor.follower().poll(false);
    watchdog.onTick();
  }

  private void nextBlock() {
    chain.advance(1);
    poll();
  }

  private List<String> failing() {
    return watchdog.health(new PlaceholderSigner(BridgeAddress.ZERO)).stream()
        .map(Health::component)
        .toList();
  }

  private void assertNoStall(Runnable step) {
    rig.pass(4 * LIMIT_SECONDS, step);
    assertEquals(List.of(), failing());
    assertEquals(Map.of("follower", 0L), watchdog.rebuilds());
  }

  @Test
  void aStuckReadIsRepeatedAndItsLateResultIsDiscarded() throws Exception {
    chain.onOutboxRead = stuck;
    chain.advance(1);
    Future<Integer> caller = inBackground(() -> monitor.follower().poll(false));
    stuck.awaitCalls(1);
    chain.onOutboxRead = () -> {};
    rig.pass(1 + LIMIT_SECONDS, watchdog::onTick);
    assertEquals(List.of("follower"), failing());
    rig.pass(NOTICE_SECONDS, watchdog::onTick);
    var _ = caller.get();
    nextBlock();
    assertEquals(List.of("read to 102"), events);

    // Let the abandoned call return with a reorg. The node must ignore that late result, which
    // would otherwise halt the stream.
    chain.finalityViolation = reorg();
    stuck.close();
    rig.awaitReturns();
    chain.finalityViolation = null;
    nextBlock();
    assertEquals(List.of("read to 102", "read to 103"), events);
    assertEquals(List.of(), failing());
  }

  @Test
  void aStaleCacheThatHidesEntriesIsDropped() {
    chain.isStale = true;
    chain.sent = OptionalLong.of(1);
    rig.pass(3 + LIMIT_SECONDS, this::nextBlock);
    assertEquals(List.of("follower"), failing());
    assertEquals(List.of(), events);
    rig.pass(NOTICE_SECONDS + 1, this::nextBlock);
    assertEquals("read to 132", events.getFirst());
    assertEquals(List.of(), failing());
  }

  @Test
  void aFullWindowIsNoStall() {
    chain.sent = OptionalLong.of(1);
    isWindowOpen = false;
    assertNoStall(this::nextBlock);
  }

  @Test
  void failingReadsAreAStallOnlyWithAQuorumOfEndpoints() {
    chain.endpoints =
        List.of(
            new EndpointStatus("a", EndpointStatus.State.HEALTHY, true, ""),
            new EndpointStatus("b", EndpointStatus.State.FAILING, false, "down"));
    chain.endpointQuorum = 2;
    chain.isUnreachable = true;
    assertNoStall(this::poll);
    chain.endpointQuorum = 1;
    rig.pass(3 + LIMIT_SECONDS, this::poll);
    assertEquals(List.of("follower"), failing());
  }

  @Test
  void anUnreadableOutboxIsAStallOnlyIfNoCheckpointIsExpected() {
    chain.isOutboxUnreachable = true;
    isCheckpointExpected = true;
    assertNoStall(this::nextBlock);
    isCheckpointExpected = false;
    rig.pass(3 + LIMIT_SECONDS, this::nextBlock);
    assertEquals(List.of("follower"), failing());
  }

  @Test
  void anIdleChainIsNoStall() {
    chain.hasEmptyBlocks = false;
    assertNoStall(this::poll);
  }

  @Test
  @Tag("OUT-2")
  void aHaltIsNoStallAndOutlivesARebuild() {
    chain.sent = OptionalLong.of(1);
    chain.finalityViolation = reorg();
    assertNoStall(this::nextBlock);
    chain.finalityViolation = null;
    monitor.follower().rebuild();
    rig.pass(3, this::nextBlock);
    assertEquals(List.of("halted"), events);
  }

  @Test
  void theOldEventReaderReportsNothingAndTheNewOneSkipsNothing() {
    monitor.follower().rebuild();
    nextBlock();
    eventTasks.getFirst().run();
    assertEquals(List.of(), eventPositions);
    chain.eventsFrom.clear();
    eventTasks.getLast().run();
    assertEquals(90, chain.eventsFrom.element());
    assertEquals(List.of(102L), eventPositions);
  }

  /**
   * The watchdog's wrapper must forward the connector interface's default methods too. Otherwise
   * the default would run in place of the wrapped connector's implementation.
   */
  @Test
  void everyMethodOfAConnectorIsForwarded() {
    assertTrue(watched instanceof WatchedConnector);
    assertEquals(
        List.of(),
        Stream.of(WatchedConnector.class.getMethods()).filter(Method::isDefault).toList());
  }

  private static OutboxRead.FinalityBroken reorg() {
    return new OutboxRead.FinalityBroken(
        new BlockRef(100, Blocks.hash(100)), new BlockRef(100, Hash32.ZERO));
  }

  @Override
  public boolean isReadWanted() {
    return isWindowOpen;
  }

  @Override
  public void onOutbox(OutboxRead.Progress progress) {
    events.add("read to " + progress.next().block().number());
  }

  @Override
  public void onFinalityBroken(BlockRef expected, BlockRef found) {
    events.add("halted");
  }

  @Override
  public void onFinalityRestored() {
    events.add("resumed");
  }

  @Override
  public void onEventsRead(long nextBlock) {
    eventPositions.add(nextBlock);
  }

  @Override
  public void onInbox(InboxState latest, InboxState finalized) {}

  @Override
  public void onInboxEpoch(BelievedTable trusted) {}
}
