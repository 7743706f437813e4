package dev.mallard.follow;

import dev.mallard.chain.BlockHead;
import dev.mallard.chain.ChainConnector;
import dev.mallard.chain.ChainHeads;
import dev.mallard.chain.ChainUnavailableException;
import dev.mallard.chain.UnfinalEntries;
import dev.mallard.store.index.MessageIndex;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.List;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Shows messages from the moment that their block is seen. Nothing is signed for them: {@link
 * LinkFollower} reads them again once they are final. Does nothing where blocks are final at once.
 * One call at a time.
 */
public final class UnfinalFollower {
  private static final Logger LOG = LoggerFactory.getLogger(UnfinalFollower.class);

  /** Blocks that are looked back; messages of older ones appear when they are final. */
  static final int BLOCKS_MAX = 64;

  /** Final blocks that are shown still: what reads them needs a moment. */
  static final int FINAL_BLOCKS = 8;

  /** Messages that are kept; the newest ([G-4]). */
  static final int ENTRIES_MAX = 1_024;

  private final ChainConnector chain;
  private final MessageIndex index;
  private final Deque<UnfinalEntries> seen = new ArrayDeque<>();
  private int entries;
  private @Nullable BlockHead last;

  /** One that has seen nothing yet. */
  public UnfinalFollower(ChainConnector chain, MessageIndex index) {
    this.chain = chain;
    this.index = index;
  }

  /** Reads on to these heads; blocks. */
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
      List<UnfinalEntries> read = chain.unfinal(isNext ? number : oldest, latest);
      if (!isNext) { // blocks were left out, or have vanished
        seen.clear();
        entries = 0;
      }
      read.forEach(this::keep);
      last = latest;
    } catch (ChainUnavailableException away) {
      LOG.debug("{}", away.getMessage());
      last = null;
    }
    while (!seen.isEmpty() && seen.getFirst().block().number() < oldest) {
      dropOldest();
    }
    index.onUnfinal(List.copyOf(seen));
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
