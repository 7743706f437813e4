package dev.mallard.node.follow;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.mallard.chain.BlockRef;
import dev.mallard.chain.InboxEvent;
import dev.mallard.chain.InboxState;
import dev.mallard.chain.OutboxRead;
import dev.mallard.node.FakeChain;
import dev.mallard.operations.family.model.traits.BlockRules;
import dev.mallard.picsou.internal.bundle.Blocks;
import dev.mallard.stake.BelievedTable;
import java.util.ArrayDeque;
import java.util.List;
import java.util.Optional;
import java.util.Queue;
import org.junit.jupiter.api.Test;

/**
 * Tests a restart 40,000 blocks behind, with an event worker that runs only when the test says so.
 */
final class InboxEventReaderTest implements ChainListener, LinkListener {
  private static final long FROM = 1_000;

  private final FakeChain chain = new FakeChain(Blocks.STREAM.source());
  private final Queue<Runnable> worker = new ArrayDeque<>();
  private final ChainFollower follower = new ChainFollower(chain, 1_000, this);
  private int blocksPerQuery = BlockRules.DEFAULT.blocksPerQuery();
  private long outboxBlock;
  private long inboxBlock;
  private long nextEventBlock;
  private int pages;
  private long backlog;
  private String failure = "";

  private void restart() {
    chain.finalized = FROM + 40_000;
    follower.add(
        new LinkFollower(
            chain, Blocks.STREAM, Optional.empty(), FROM, this, OutboxRecovery.NONE, worker::add));
  }

  private void pollAndRead() {
    follower.poll(false);
    while (!worker.isEmpty()) {
      worker.remove().run();
    }
  }

  @Test
  void relayingDoesNotWaitForEvents() {
    restart();
    for (int i = 0; i < 3; i++) {
      chain.advance(1);
      follower.poll(false);
      assertEquals(chain.finalized, outboxBlock);
      assertEquals(chain.finalized, inboxBlock);
    }
    assertEquals(List.of(), List.copyOf(chain.eventsFrom));
    assertEquals(1, worker.size());
  }

  @Test
  void eachPollReadsOnePageUntilTheEventsHaveCaughtUp() {
    restart();
    pollAndRead();
    for (int polls = 2; polls < 24; polls++) {
      long from = nextEventBlock;
      chain.eventsFrom.clear();
      pollAndRead();
      assertEquals(List.of(from), List.copyOf(chain.eventsFrom));
    }
    pollAndRead();
    assertEquals(chain.finalized + 1, nextEventBlock);
    assertEquals(0, backlog);
    follower.poll(false);
    assertTrue(worker.isEmpty());
  }

  @Test
  void pagesStaySmallIfEachBlockNeedsARequest() {
    blocksPerQuery = 1;
    restart();
    for (int i = 0; i < 3; i++) {
      pollAndRead();
    }
    assertEquals(FROM + 300, nextEventBlock);
    assertEquals(39_703, backlog);
  }

  @Test
  void aFailedReadIsRepeatedAndDoesNotSlowThePolls() {
    restart();
    follower.poll(false);
    chain.isInboxUnreachable = true;
    worker.remove().run();
    assertFalse(failure.isEmpty());

    assertEquals(1_000, follower.poll(false));
    chain.isInboxUnreachable = false;
    pollAndRead();
    assertEquals(FROM, List.copyOf(chain.eventsFrom).getLast());
  }

  @Test
  void aNewDeliveryIsReadBeforeTheBacklog() {
    restart();
    pollAndRead();
    chain.eventsFrom.clear();
    chain.deliveredIn = chain.finalized + 3;
    for (int i = 0; i < 3; i++) { // The worker is slow.
      chain.advance(1);
      follower.poll(false);
    }
    pollAndRead();
    assertEquals(List.of(chain.deliveredIn, FROM + 100), List.copyOf(chain.eventsFrom));
  }

  @Test
  void anUnexpectedExceptionIsReportedAndTheReadRepeated() {
    restart();
    chain.areEventsMalformed = true;
    pollAndRead();
    assertTrue(failure.contains("malformed"), failure);

    chain.areEventsMalformed = false;
    pollAndRead();
    assertEquals(FROM + 100, nextEventBlock);
  }

  @Test
  void aClosedFollowerReportsNoEvents() {
    restart();
    follower.poll(false);
    follower.close();
    worker.remove().run();

    assertEquals(0, pages);
    assertEquals(0, nextEventBlock);
  }

  @Override
  public int blocksPerQuery() {
    return blocksPerQuery;
  }

  @Override
  public boolean isReadWanted() {
    return true;
  }

  @Override
  public void onOutbox(OutboxRead.Progress progress) {
    outboxBlock = progress.next().block().number();
  }

  @Override
  public void onFinalityBroken(BlockRef expected, BlockRef found) {}

  @Override
  public void onInbox(InboxState latest, InboxState finalized) {
    inboxBlock = finalized.at().number();
  }

  @Override
  public void onInboxEpoch(BelievedTable trustedSet) {}

  @Override
  public void onFinalEvents(long firstBlock, long lastBlock, List<InboxEvent> events) {
    pages++;
  }

  @Override
  public void onEventsRead(long nextBlock) {
    nextEventBlock = nextBlock;
  }

  @Override
  public void onEventBacklog(long blocks) {
    backlog = blocks;
  }

  @Override
  public void onEventsUnavailable(String reason) {
    failure = reason;
  }
}
