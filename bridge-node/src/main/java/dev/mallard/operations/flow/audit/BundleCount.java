package dev.mallard.operations.flow.audit;

import dev.mallard.chain.BundleLimits;
import dev.mallard.chain.OutboxEntry;
import dev.mallard.operations.family.Deployment;
import dev.mallard.operations.family.model.stream.BundleEnd;
import dev.mallard.stake.RsmId;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.OptionalLong;

/** Counts the bundles into which honest nodes split a range of a stream's entries ([OUT-3]). */
public final class BundleCount {
  private final BundleLimits limits;
  private final long after;

  /** The entries of the block that is being read, newest first. */
  private final List<OutboxEntry> entries = new ArrayList<>();

  private long block = -1;
  private long next;
  private long bundles;

  private BundleCount(BundleLimits limits, long after, long last) {
    this.limits = limits;
    this.after = after;
    this.next = last;
  }

  /**
   * Returns the number of the bundle that holds entry {@code last}, counting from an earlier
   * bundle. Returns empty if the entries in between are pruned, or too many.
   */
  public static OptionalLong numberOf(
      Deployment source, RsmId destination, BundleEnd known, long last) throws IOException {
    long after = known.position().count();
    if (last == after) {
      return OptionalLong.of(known.sequence());
    }
    if (last - after > SourceCheck.ENTRIES_MAX) {
      return OptionalLong.empty();
    }
    BundleCount count =
        new BundleCount(source.outbox().limitsTo(destination).bundles(), after, last);
    if (!source.history().readSent(destination, last, count::add)) {
      return OptionalLong.empty();
    }
    count.cut();
    return OptionalLong.of(known.sequence() + count.bundles);
  }

  /**
   * Adds the next older entry, and returns true once the whole range has been read. If an entry is
   * missing, it never returns true.
   */
  private boolean add(OutboxEntry entry, long inBlock) {
    if (entry.index() == next) {
      if (inBlock != block) {
        cut();
        block = inBlock;
      }
      entries.add(entry);
      next--;
    }
    return next == after;
  }

  private void cut() {
    for (int from = 0; from < entries.size(); from = limits.cut(entries.reversed(), from)) {
      bundles++;
    }
    entries.clear();
  }
}
