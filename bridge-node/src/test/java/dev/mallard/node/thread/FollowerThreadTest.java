package dev.mallard.node.thread;

import static dev.mallard.fixture.Waiter.waitFor;
import static org.junit.jupiter.api.Assertions.assertEquals;

import dev.mallard.chain.BlockRef;
import dev.mallard.chain.ChainHeads;
import dev.mallard.chain.InboxEvent;
import dev.mallard.chain.InboxState;
import dev.mallard.chain.OutboxCursor;
import dev.mallard.chain.OutboxRead;
import dev.mallard.node.FakeChain;
import dev.mallard.node.follow.ChainFollower;
import dev.mallard.node.follow.ChainListener;
import dev.mallard.node.follow.LinkFollower;
import dev.mallard.node.follow.LinkListener;
import dev.mallard.node.follow.OutboxRecovery;
import dev.mallard.picsou.internal.bundle.Blocks;
import dev.mallard.stake.BelievedTable;
import dev.mallard.stake.Hash32;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicInteger;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

class FollowerThreadTest {
  private final FakeChain chain = new FakeChain(Blocks.STREAM.source());
  private final RecordingListener listener = new RecordingListener();
  private final FollowerThread follower = follower(Optional.empty(), 0);

  private FollowerThread follower(Optional<OutboxCursor> cursor, long eventsFrom) {
    LinkFollower link =
        new LinkFollower(chain, Blocks.STREAM, cursor, eventsFrom, listener, OutboxRecovery.NONE);
    ChainFollower chainFollower = new ChainFollower(chain, 5, listener);
    chainFollower.add(link);
    return new FollowerThread(chain, chainFollower, listener);
  }

  /** Records the follower's callbacks. */
  private static final class RecordingListener implements ChainListener, LinkListener {
    private final AtomicInteger inboxUpdates = new AtomicInteger();
    private final AtomicInteger finalityViolations = new AtomicInteger();
    private final AtomicInteger unavailable = new AtomicInteger();
    private final AtomicInteger responses = new AtomicInteger();
    private volatile long readTo;
    private volatile long behind;
    private volatile boolean isWanted = true;
    private volatile boolean isAwaiting;

    @Override
    public void onHeads(ChainHeads heads) {}

    @Override
    public boolean isReadWanted() {
      return isWanted;
    }

    @Override
    public void onOutbox(OutboxRead.Progress progress) {
      readTo = progress.next().block().number();
    }

    @Override
    public void onSuspect(String reason) {}

    @Override
    public void onBehind(BlockRef block) {
      behind = block.number();
    }

    @Override
    public void onFinalityBroken(BlockRef expected, BlockRef found) {
      finalityViolations.incrementAndGet();
    }

    @Override
    public void onInboxEpoch(BelievedTable trusted) {}

    @Override
    public void onInbox(InboxState latest, InboxState finalized) {
      inboxUpdates.incrementAndGet();
    }

    @Override
    public boolean isAwaitingEvents() {
      return isAwaiting;
    }

    @Override
    public void onInboxEvents(List<InboxEvent> events) {}

    @Override
    public void onPollSucceeded() {
      responses.incrementAndGet();
    }

    @Override
    public void onUnavailable(String reason) {
      unavailable.incrementAndGet();
    }
  }

  @AfterEach
  void close() {
    follower.close();
  }

  @Test
  void readingResumesAfterAnOutage() {
    chain.isUnreachable = true;
    follower.start();
    waitFor("the outage is reported", () -> listener.unavailable.get() > 1);
    chain.isUnreachable = false;
    waitFor("read", () -> listener.readTo == chain.finalized);
    chain.isUnreachable = true;
    int before = listener.unavailable.get();
    chain.advance(10);
    waitFor("the second outage is reported", () -> listener.unavailable.get() > before);
    chain.isUnreachable = false;
    waitFor("the new blocks are read", () -> listener.readTo == chain.finalized);
  }

  @Test
  void anErrorInAConnectorDoesNotStopTheFollower() {
    chain.injectedError = new StackOverflowError("wanted by the test");
    follower.start();
    waitFor("the error is reported", () -> listener.unavailable.get() > 0);
    chain.injectedError = null;
    follower.wake();
    waitFor("read", () -> listener.readTo == chain.finalized);
  }

  @Test
  void theInboxIsFollowedWhileTheOutboxIsUnreachable() {
    chain.isOutboxUnreachable = true;
    follower.start();
    waitFor("the Inbox is reported", () -> listener.inboxUpdates.get() > 0);
    int before = listener.inboxUpdates.get();
    chain.advance(1);
    waitFor("the Inbox is reported again", () -> listener.inboxUpdates.get() > before);
    assertEquals(0, listener.readTo);
  }

  @Test
  void theOutboxIsReadWhileTheInboxIsUnreachable() {
    chain.isInboxUnreachable = true;
    follower.start();
    waitFor("read", () -> listener.readTo == chain.finalized);
    waitFor("the outage is reported", () -> listener.unavailable.get() > 0);
    assertEquals(0, listener.inboxUpdates.get());
    chain.isInboxUnreachable = false;
    waitFor("the Inbox is reported", () -> listener.inboxUpdates.get() > 0);
  }

  @Test
  @Tag("SEND-2")
  void readingPausesUnderBackpressureAndResumesWhenWoken() {
    listener.isWanted = false;
    follower.start();
    waitFor("the chain is polled", () -> listener.inboxUpdates.get() > 0);
    assertEquals(0, listener.readTo);
    listener.isWanted = true;
    follower.wake();
    waitFor("read", () -> listener.readTo == chain.finalized);
  }

  @Test
  @Tag("OUT-2")
  void aResetChainIsReportedAndReadOnlyBeyondTheCursor() {
    OutboxCursor cursor = new OutboxCursor(new BlockRef(500, Blocks.hash(500)), 0, Hash32.ZERO);
    try (FollowerThread restarted = follower(Optional.of(cursor), 0)) {
      restarted.start();
      waitFor("the reset is reported", () -> listener.behind == 500);
      assertEquals(0, listener.readTo);
      chain.advance(401);
      waitFor("the new blocks are read", () -> listener.readTo == 501);
    }
  }

  @Test
  void recoveryFromAnOutageIsReportedWithoutANewBlock() {
    follower.start();
    waitFor("a poll succeeds", () -> listener.responses.get() > 0);
    chain.isUnreachable = true;
    waitFor("the outage is reported", () -> listener.unavailable.get() > 1);
    int before = listener.responses.get();
    chain.isUnreachable = false;
    waitFor("a poll succeeds again, without a new block", () -> listener.responses.get() > before);
  }

  @Test
  void aLostHeadNotificationDelaysReadingByAFewPollsOnly() {
    follower.start();
    waitFor("read", () -> listener.readTo == chain.finalized);
    chain.advance(1);
    chain.headListener.run();
    waitFor("the new blocks are read", () -> listener.readTo == chain.finalized);
    chain.advance(1);
    waitFor(
        "the new block is read without a notification", () -> listener.readTo == chain.finalized);
  }

  @Test
  void eventsMissedWhileOfflineAreReadUpToTheCatchUpLimit() {
    chain.finalized = 100_000;
    try (FollowerThread restarted = follower(Optional.empty(), 99_700)) {
      restarted.start();
      waitFor("the newest events and the backlog are read", () -> chain.eventsFrom.size() > 1);
      assertEquals(99_700, List.copyOf(chain.eventsFrom).get(1));
    }
    chain.eventsFrom.clear();
    try (FollowerThread longOffline = follower(Optional.empty(), 7)) {
      longOffline.start();
      waitFor("the newest events and the backlog are read", () -> chain.eventsFrom.size() > 1);
      assertEquals(
          chain.finalized - LinkFollower.EVENT_CATCHUP_BLOCKS_MAX,
          List.copyOf(chain.eventsFrom).get(1));
    }
  }

  @Test
  void eventsAreReadOnceMoreWhenTheirBlocksAreFinal() {
    chain.deliveredIn = chain.finalized + 2;
    follower.start();
    waitFor("both heads are read", () -> chain.eventsFrom.size() == 2);
    chain.advance(2);
    waitFor("read again", () -> chain.eventsFrom.size() == 3);
    assertEquals(List.of(100L, 101L, 101L), List.copyOf(chain.eventsFrom));
  }

  /**
   * The release of a delayed payout does not change the Inbox's state, so the follower can notice
   * it only by reading the events of every block.
   */
  @Test
  void everyBlockIsReadWhileEventsAreAwaited() {
    listener.isAwaiting = true;
    follower.start();
    waitFor("read", () -> listener.readTo == chain.finalized);
    int before = chain.eventsFrom.size();
    chain.advance(1);
    waitFor("events are read without a delivery", () -> chain.eventsFrom.size() > before);
  }

  @Test
  @Tag("OUT-2")
  void aFinalityViolationIsReportedOnceAndTheInboxIsStillFollowed() {
    chain.finalityViolation =
        new OutboxRead.FinalityBroken(
            new BlockRef(5, Blocks.hash(5)), new BlockRef(5, Blocks.hash(55)));
    follower.start();
    waitFor("the violation is reported", () -> listener.finalityViolations.get() == 1);
    int before = listener.inboxUpdates.get();
    chain.advance(1);
    waitFor("followed", () -> listener.inboxUpdates.get() > before);
    assertEquals(1, listener.finalityViolations.get());
  }
}
