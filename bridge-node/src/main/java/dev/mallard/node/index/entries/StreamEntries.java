package dev.mallard.node.index.entries;

import dev.mallard.chain.EntryFact;
import dev.mallard.chain.FailureKind;
import dev.mallard.chain.OutboxEntry;
import dev.mallard.node.index.EntrySource;
import dev.mallard.node.store.index.MessageIndex;
import dev.mallard.node.store.index.coverage.Ranges;
import dev.mallard.picsou.internal.replica.PastBundles;
import java.io.IOException;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.TimeUnit;
import java.util.function.Supplier;

/**
 * Fills in one stream's missing entries from stored bundles, newest first. Each verified bundle
 * supplies the trusted accumulator for the bundle before it. Where neither this node nor a peer has
 * a bundle, incoming entries come from the local chain's delivery transactions. Those are the
 * second choice, because they cost RPC requests and name only their last bundle.
 */
final class StreamEntries implements EntrySource {
  /** The maximum number of bundles that one step reads. */
  private static final int STEP_BUNDLES_MAX = 64;

  /**
   * After this many failed reads in a row, a block counts as pruned. Not every RPC says so in its
   * error.
   */
  static final int FAILURES_MAX = 8;

  private final PastBundles bundles;
  private final Head head;
  private final Supplier<Optional<DeliveryWalk>> newWalk;
  private final MessageIndex index;

  private Optional<PastBundles.Anchor> anchor = Optional.empty();
  private Optional<DeliveryWalk> walk = Optional.empty();
  private int failures;

  /**
   * The entries that the index should hold and whose delivery was read, but whose contents are in
   * no block. On Algorand, a delivery holds only the entries' hashes.
   */
  private Ranges absent = Ranges.NONE;

  /** Supplies the stream's newest trusted state, or empty if it is not known yet. */
  interface Head {
    Optional<PastBundles.Anchor> read(Missing missing) throws IOException;
  }

  /**
   * Creates the source.
   *
   * @param newWalk starts a backward scan at the newest finalized delivery; it returns empty if the
   *     chain has no deliveries to read
   */
  StreamEntries(
      PastBundles bundles,
      Head head,
      Supplier<Optional<DeliveryWalk>> newWalk,
      MessageIndex index) {
    this.bundles = bundles;
    this.head = head;
    this.newWalk = newWalk;
    this.index = index;
  }

  @Override
  public Result fill(Missing missing, long nowMillis) throws IOException {
    if (anchor.isEmpty() || anchor.get().count() < missing.last()) {
      anchor = head.read(missing).filter(newest -> newest.count() >= missing.last());
      failures = 0;
    }
    for (int i = 0;
        i < STEP_BUNDLES_MAX && anchor.isPresent() && anchor.get().count() >= missing.first();
        i++) {
      Optional<PastBundles.Anchor> own =
          bundles
              .attested(anchor.get().sequence() - 1)
              .filter(earlier -> earlier.count() >= missing.last());
      if (own.isPresent()) {
        anchor = own;
        continue;
      }
      switch (bundles.poll(anchor.get(), nowMillis)) {
        case PastBundles.Found found -> {
          store(
              missing,
              new Recovered(
                  found.header().sequence(), found.header().epoch().number(), found.entries()));
          anchor = Optional.of(found.previous());
        }
        case PastBundles.NotFound reason -> {
          return onNotFound(missing, reason, Math.min(missing.last(), anchor.get().count()));
        }
      }
    }
    return Result.WORKING;
  }

  private Result onNotFound(Missing missing, PastBundles.NotFound reason, long last)
      throws IOException {
    absent = absent.without(0, index.coverage(missing.stream()).keptFrom(missing.count()) - 1);
    Ranges wanted = absent.missing(missing.first(), last);
    if (reason == PastBundles.NotFound.SEARCHING
        || (!wanted.isEmpty() && readChain(missing, wanted.highest()))
        || reason == PastBundles.NotFound.UNREACHABLE) {
      return Result.WORKING;
    }
    // Keep the anchor, the oldest verified state of the stream, so that the next attempt does not
    // fetch the newer bundles again.
    bundles.reset();
    // Keep the backward scan of deliveries only if it has found that no block holds this gap's
    // entries. It can then continue with the older gaps.
    walk = walk.filter(_ -> wanted.isEmpty());
    failures = 0;
    return Result.PRUNED;
  }

  /**
   * Takes one step of the backward scan for the delivery of entry {@code last}, and stores the
   * entries that it finds. Returns false if the chain cannot supply that delivery.
   */
  private boolean readChain(Missing missing, long last) throws IOException {
    walk = walk.filter(current -> current.canReach(last)).or(newWalk);
    if (walk.isEmpty() || failures >= FAILURES_MAX) {
      return false;
    }
    Optional<DeliveryWalk.Delivered> delivered;
    try {
      delivered = walk.get().step(last);
    } catch (IOException failure) {
      failures = FailureKind.of(failure) == FailureKind.HISTORY_LOST ? FAILURES_MAX : failures + 1;
      if (failures < FAILURES_MAX) {
        throw failure;
      }
      return false;
    }
    failures = 0;
    if (delivered.isPresent()) {
      for (Recovered run : delivered.get().runs().reversed()) {
        store(missing, run);
      }
      for (long entry : delivered.get().absent()) {
        absent = absent.with(entry, entry);
      }
    }
    return true;
  }

  private void store(Missing missing, Recovered recovered) throws IOException {
    List<OutboxEntry> entries =
        recovered.entries().stream()
            .filter(entry -> entry.index() >= missing.first() && entry.index() <= missing.last())
            .toList();
    if (entries.isEmpty()) {
      return;
    }
    List<EntryFact> facts = index.facts(missing.stream(), entries.getLast().index());
    long chainMillis = facts.isEmpty() ? 0 : TimeUnit.SECONDS.toMillis(facts.getFirst().seconds());
    if (!index.write(
        writer ->
            writer.onOlderEntries(
                missing.stream(),
                recovered.sequence(),
                recovered.epoch(),
                entries,
                List.of(),
                chainMillis))) {
      throw new IOException("the message index did not store the entries of " + missing.stream());
    }
  }
}
