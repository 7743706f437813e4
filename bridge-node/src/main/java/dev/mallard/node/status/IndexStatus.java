package dev.mallard.node.status;

import dev.mallard.chain.InboxRecovery;
import dev.mallard.stake.StreamId;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.OptionalLong;

/** How much of the local chain's history the message index holds. */
public record IndexStatus(List<StreamIndex> streams) {
  /** The status of a view that does not track gaps. */
  public static final IndexStatus UNTRACKED = new IndexStatus(List.of());

  public IndexStatus {
    streams = List.copyOf(streams);
  }

  /** Returns a stream's status. A node reports every configured stream, even while it starts. */
  public Optional<StreamIndex> of(StreamId stream) {
    return streams.stream().filter(known -> known.stream().equals(stream)).findFirst();
  }

  /** Why the index lacks a part of the history. */
  public enum Reason {
    /** The node is still reading the missing part. */
    NOT_READ("not-read"),
    /** No source, such as an RPC endpoint or a peer, has the missing part. */
    PRUNED("pruned"),
    /** The missing part is older than the history that the node is configured to keep. */
    NOT_KEPT("not-kept");

    private final String label;

    Reason(String label) {
      this.label = label;
    }

    /** Returns the name in JSON and metrics. */
    public String label() {
      return label;
    }
  }

  /**
   * A range of entries or blocks that the index lacks.
   *
   * @param last the end of the range, inclusive
   * @param endMillis a chain time that no block of the range exceeds; {@link Long#MAX_VALUE} if
   *     unknown, and for entries
   */
  public record Gap(long first, long last, Reason reason, long endMillis) {
    /** Creates a gap whose time is unknown. */
    public Gap(long first, long last, Reason reason) {
      this(first, last, reason, Long.MAX_VALUE);
    }

    public long size() {
      return last - first + 1;
    }
  }

  /**
   * The index of one stream. Both lists are in ascending order.
   *
   * @param count the number of finalized entries in the local Outbox or Inbox; empty until the node
   *     has read it, and the gaps are unknown until then
   * @param settled for an incoming stream, the number of leading entries that have a finalized
   *     outcome; 0 for an outgoing stream
   * @param entryGaps the missing entries, up to {@code count}
   * @param blockGaps the finalized local blocks whose events are missing. The newest blocks, which
   *     the follower is about to read, are not a gap
   * @param recovery the rewinds of an incoming stream
   */
  public record StreamIndex(
      StreamId stream,
      OptionalLong count,
      long settled,
      List<Gap> entryGaps,
      List<Gap> blockGaps,
      InboxRecovery recovery) {
    public StreamIndex {
      entryGaps = List.copyOf(entryGaps);
      blockGaps = List.copyOf(blockGaps);
    }

    /** Creates the status of a stream that no local Inbox has rewound. */
    public StreamIndex(
        StreamId stream,
        OptionalLong count,
        long settled,
        List<Gap> entryGaps,
        List<Gap> blockGaps) {
      this(stream, count, settled, entryGaps, blockGaps, InboxRecovery.NONE);
    }

    /** Returns the status of a stream whose chain has not been read yet. */
    public static StreamIndex unread(StreamId stream) {
      return new StreamIndex(stream, OptionalLong.empty(), 0, List.of(), List.of());
    }

    /**
     * Returns why the index lacks an entry that a look-up did not find; empty if the local chain
     * has no such finalized entry.
     */
    public Optional<Reason> missingEntry(long index) {
      if (count.isPresent() && index > count.getAsLong()) {
        return Optional.empty();
      }
      return entryGaps.stream()
          .filter(gap -> gap.first() <= index && index <= gap.last())
          .map(Gap::reason)
          .findFirst()
          .or(() -> Optional.of(Reason.NOT_READ));
    }

    /**
     * Returns why the index may lack a local event at or after a chain time; empty if it lacks
     * none.
     */
    public Optional<Reason> missingEventsSince(long chainMillis) {
      return count.isEmpty()
          ? Optional.of(Reason.NOT_READ)
          : blockGaps.stream()
              .filter(gap -> gap.endMillis() >= chainMillis)
              .map(Gap::reason)
              .min(Comparator.naturalOrder());
    }

    /** Returns the number of entries that are missing for a reason. */
    public long missingEntries(Reason reason) {
      return size(entryGaps, reason);
    }

    /** Returns the number of blocks whose events are missing for a reason. */
    public long missingBlocks(Reason reason) {
      return size(blockGaps, reason);
    }

    /** Returns whether the node still has history to read. */
    public boolean isFilling() {
      return count.isEmpty()
          || missingEntries(Reason.NOT_READ) + missingBlocks(Reason.NOT_READ) > 0;
    }

    private static long size(List<Gap> gaps, Reason reason) {
      return gaps.stream().filter(gap -> gap.reason() == reason).mapToLong(Gap::size).sum();
    }
  }
}
