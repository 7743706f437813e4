package dev.mallard.node;

import static org.junit.jupiter.api.Assertions.assertEquals;

import dev.mallard.chain.BlockRef;
import dev.mallard.chain.Continuity;
import dev.mallard.chain.InboxState;
import dev.mallard.chain.OutboxRead;
import dev.mallard.node.follow.ChainFollower;
import dev.mallard.node.follow.ChainListener;
import dev.mallard.node.follow.LinkFollower;
import dev.mallard.node.follow.LinkListener;
import dev.mallard.node.follow.OutboxRecovery;
import dev.mallard.stake.BelievedTable;
import dev.mallard.stake.Hash32;
import dev.mallard.stake.RsmId;
import dev.mallard.stake.StreamId;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/**
 * Tests that a stream which halted because a finalized block was replaced resumes once that block
 * is back, even while its send window is full. A halted stream sends nothing, so waiting for free
 * capacity in the window could deadlock.
 */
@Tag("OUT-2")
final class HaltedFollowerTest implements ChainListener, LinkListener {
  private final List<String> events = new ArrayList<>();
  private boolean isWindowOpen = true;

  @Test
  void aHaltEndsWhileTheSendWindowIsFull() throws Exception {
    FakeChain chain = new FakeChain(new RsmId(1));
    StreamId stream = new StreamId(chain.rsm(), new RsmId(2));
    ChainFollower follower = new ChainFollower(chain, 1_000, this);
    LinkFollower link =
        new LinkFollower(chain, stream, Optional.empty(), 0, this, OutboxRecovery.NONE);
    follower.add(link);
    follower.poll(false);
    events.clear();
    isWindowOpen = false;

    BlockRef block = chain.heads().finalized().ref();
    chain.continuity = new Continuity.Replaced(block, new BlockRef(block.number(), Hash32.ZERO));
    follower.poll(false);
    chain.continuity = new Continuity.Confirmed();
    chain.advance(5);
    follower.poll(false);
    assertEquals(List.of("halted", "resumed"), events);

    isWindowOpen = true;
    follower.poll(false);
    assertEquals(List.of("halted", "resumed", "read"), events);
  }

  @Override
  public void onUnavailable(String reason) {
    events.add(reason);
  }

  @Override
  public boolean isReadWanted() {
    return isWindowOpen;
  }

  @Override
  public void onOutbox(OutboxRead.Progress progress) {
    events.add("read");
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
  public void onInbox(InboxState latest, InboxState finalized) {}

  @Override
  public void onInboxEpoch(BelievedTable trusted) {}
}
