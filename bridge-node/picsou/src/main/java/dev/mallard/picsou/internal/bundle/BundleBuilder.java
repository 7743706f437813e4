package dev.mallard.picsou.internal.bundle;

import dev.mallard.chain.Accumulator;
import dev.mallard.chain.BlockEntries;
import dev.mallard.chain.BundleLimits;
import dev.mallard.chain.OutboxEntry;
import dev.mallard.picsou.internal.c3b.stream.BundleHeader;
import dev.mallard.stake.Epoch;
import dev.mallard.stake.Hash32;
import dev.mallard.stake.StreamId;
import java.util.ArrayList;
import java.util.List;

/**
 * Groups one stream's finalized entries into bundles: one per block, or several if a limit is
 * reached or an epoch ends ([OUT-3], [EPOCH-1]). The result depends only on the chain and the
 * limits, so all correct replicas build the same bundles no matter how many blocks each passes to
 * {@link #build} at a time.
 */
public final class BundleBuilder {
  private final StreamId stream;
  private final Epoch epoch;
  private final BundleLimits limits;
  private final Accumulator accumulator;

  /**
   * Creates a builder for one stream.
   *
   * @param epoch the epoch in which the first bundle to be built is certified
   */
  public BundleBuilder(StreamId stream, Epoch epoch, BundleLimits limits, Accumulator accumulator) {
    this.stream = stream;
    this.epoch = epoch;
    this.limits = limits;
    this.accumulator = accumulator;
  }

  /** Returns a copy of this builder that starts in the given epoch. */
  public BundleBuilder withEpoch(Epoch other) {
    return new BundleBuilder(stream, other, limits, accumulator);
  }

  /**
   * Builds the bundles for the given blocks, which follow the last bundle built.
   *
   * @param lastSequence the sequence number of the last bundle built, or 0 if there is none
   * @param acc the accumulator after that bundle
   */
  public List<BuiltBundle> build(long lastSequence, Hash32 acc, List<BlockEntries> blocks) {
    List<BuiltBundle> bundles = new ArrayList<>();
    Hash32 before = acc;
    Epoch currentEpoch = epoch;
    for (BlockEntries block : blocks) {
      int from = 0;
      while (from < block.entries().size()) {
        int to = limits.cut(block.entries(), from);
        long sequence = lastSequence + bundles.size() + 1;
        BuiltBundle bundle = bundle(sequence, currentEpoch, before, block, from, to);
        before = bundle.header().accAfter();
        currentEpoch = bundle.epochAfter();
        bundles.add(bundle);
        from = to;
      }
    }
    return bundles;
  }

  private BuiltBundle bundle(
      long sequence, Epoch currentEpoch, Hash32 before, BlockEntries block, int from, int to) {
    List<OutboxEntry> entries = block.entries().subList(from, to);
    boolean isHashed = !block.accs().isEmpty() && block.accs().get(from).equals(before);
    Hash32 after =
        isHashed ? block.accs().get(to) : accumulator.chain(stream, before, entries).getLast();
    BundleHeader header =
        new BundleHeader(
            stream,
            sequence,
            currentEpoch,
            block.block().ref().number(),
            block.block().ref().hash(),
            entries.getFirst().index(),
            entries.getLast().index(),
            before,
            after);
    return new BuiltBundle(
        header,
        EntriesCodec.encode(entries),
        block.block(),
        entries,
        block.transactions().subList(from, to));
  }
}
