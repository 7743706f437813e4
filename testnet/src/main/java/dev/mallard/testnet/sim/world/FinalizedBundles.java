package dev.mallard.testnet.sim.world;

import dev.mallard.chain.Accumulator;
import dev.mallard.chain.BlockEntries;
import dev.mallard.chain.BundleLimits;
import dev.mallard.picsou.internal.bundle.BuiltBundle;
import dev.mallard.picsou.internal.bundle.BundleBuilder;
import dev.mallard.picsou.internal.c3b.stream.Attestation;
import dev.mallard.picsou.internal.c3b.stream.BundleHeader;
import dev.mallard.picsou.internal.certify.Attestations;
import dev.mallard.stake.Hash32;
import dev.mallard.stake.StakeTable;
import dev.mallard.stake.StreamId;
import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * The bundles of one stream, computed from the source chain's finalized blocks ([OUT-3]). Checkers
 * use them as the ground truth.
 */
public final class FinalizedBundles {
  private BundleBuilder builder;
  private final StreamId stream;
  private final List<BuiltBundle> bundles = new ArrayList<>();
  private final List<Long> finalizedAt = new ArrayList<>();
  private final List<Attestation> attestations = new ArrayList<>();
  private Hash32 acc = Hash32.ZERO;
  private int blocksSeen;

  /** Creates an empty history that starts before the first block. */
  public FinalizedBundles(StreamId stream, StakeTable source, Accumulator accumulator) {
    this.stream = stream;
    this.builder = new BundleBuilder(stream, source.epoch(), BundleLimits.V1, accumulator);
  }

  /**
   * Builds the bundles of the blocks that were finalized since the previous call. {@code blocks}
   * must contain all finalized blocks with entries.
   */
  public void onFinalized(List<BlockEntries> blocks, long now) {
    if (blocks.size() > blocksSeen) {
      List<BuiltBundle> built =
          builder.build(bundles.size(), acc, blocks.subList(blocksSeen, blocks.size()));
      bundles.addAll(built);
      built.forEach(bundle -> attestations.add(Attestations.of(bundle.header())));
      blocksSeen = blocks.size();
      while (finalizedAt.size() < bundles.size()) {
        finalizedAt.add(now);
      }
      if (!bundles.isEmpty()) {
        acc = bundles.getLast().header().accAfter();
        builder = builder.withEpoch(bundles.getLast().epochAfter());
      }
    }
  }

  public StreamId stream() {
    return stream;
  }

  /** Returns the virtual time at which a bundle was finalized. The bundle must exist. */
  public long finalizedAt(long sequence) {
    return finalizedAt.get((int) sequence - 1);
  }

  /** Returns the number of finalized bundles. */
  public long count() {
    return bundles.size();
  }

  /** Returns the bundle with this sequence number, or null if there is none. */
  public @Nullable BuiltBundle bundle(long sequence) {
    return sequence < 1 || sequence > bundles.size() ? null : bundles.get((int) sequence - 1);
  }

  /** Returns the correct attestation for a bundle, or null if there is no such bundle. */
  public @Nullable Attestation attestation(long sequence) {
    return bundle(sequence) == null ? null : attestations.get((int) sequence - 1);
  }

  /** Returns whether a header equals that of the finalized bundle with the same sequence number. */
  public boolean isGenuine(BundleHeader header) {
    BuiltBundle bundle = bundle(header.sequence());
    return bundle != null && bundle.header().equals(header);
  }

  /**
   * Returns the number of entries up to and including a bundle, or 0 if there is no such bundle.
   */
  public long entriesUpTo(long sequence) {
    BuiltBundle bundle = bundle(sequence);
    return bundle == null ? 0 : bundle.header().lastIndex();
  }
}
