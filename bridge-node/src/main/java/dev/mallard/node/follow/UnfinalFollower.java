package dev.mallard.node.follow;

import dev.mallard.chain.BlockHead;
import dev.mallard.chain.ChainConnector;
import dev.mallard.chain.ChainHeads;
import dev.mallard.chain.ChainUnavailableException;
import dev.mallard.chain.UnfinalEntries;
import dev.mallard.node.store.index.MessageIndex;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.List;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Feeds messages from unfinalized blocks into the message index, so that they are shown as soon as
 * their block is seen. Nothing is signed for them: {@link LinkFollower} reads them again once they
 * are final. It does nothing on a chain with instant finality. Not thread-safe.
 */
public final class UnfinalFollower {
  private static final Logger LOG = LoggerFactory.getLogger(UnfinalFollower.class);

  /**
   * The number of recent blocks that are read. Messages in older blocks appear once they are final.
   */
  static final int BLOCKS_MAX = 64;

  /**
   * The number of newest finalized blocks whose messages this class keeps reporting. Without this
   * overlap, a message would vanish from the display between becoming final and being read by
   * {@link LinkFollower}.
   */
  static final int FINAL_BLOCKS = 8;

  /** The maximum number of messages that are kept; the oldest are dropped first ([G-4]). */
  static final int ENTRIES_MAX = 1_024;

  private final ChainConnector chain;
  private final MessageIndex index;
  private final Deque<UnfinalEntries> seen = new ArrayDeque<>();
  private int entries;
  private @Nullable BlockHead last;

  /** The first block that was not finalized at the last read; 0 if that read failed. */
  private long firstUnfinalized;

  public UnfinalFollower(ChainConnector chain, MessageIndex index) {
    this.chain = chain;
    this.index = index;
  }

  /** Reads the messages up to the latest block, and updates the index. Blocks on RPC requests. */
  public void read(ChainHeads heads) {
    BlockHead latest = heads.latest();
    long number = latest.ref().number();
    if (latest.equals(last) || latest.equals(heads.finalized())) {
      return;
    }
    boolean isNext = last != null && latest.parentHash().equals(last.ref().hash());
    long oldest =
        Math.max(
            Math.max(0, number - BLOCKS_MAX + 1),
            heads.finalized().ref().number() - FINAL_BLOCKS + 1);
    try {
      // Unless this block directly follows the last one read, blocks were skipped or a reorg has
      // occurred. Then read again all blocks that were not finalized at the last read.
      long from = isNext ? number : Math.min(number, Math.max(oldest, firstUnfinalized));
      List<UnfinalEntries> read = chain.unfinal(from, latest);
      while (!seen.isEmpty() && seen.getLast().block().number() >= from) {
        entries -= seen.removeLast().entries().size();
      }
      read.forEach(this::keep);
      last = latest;
      firstUnfinalized = heads.finalized().ref().number() + 1;
    } catch (ChainUnavailableException e) {
      LOG.debug("{}", e.getMessage());
      last = null;
      firstUnfinalized = 0;
    }
    while (!seen.isEmpty() && seen.getFirst().block().number() < oldest) {
      dropOldest();
    }
    index.onUnfinalized(List.copyOf(seen));
  }

  private void keep(UnfinalEntries sent) {
    seen.addLast(sent);
    entries += sent.entries().size();
    while (entries > ENTRIES_MAX) {
      dropOldest();
    }
  }

  private void dropOldest() {
    entries -= seen.removeFirst().entries().size();
  }
}
