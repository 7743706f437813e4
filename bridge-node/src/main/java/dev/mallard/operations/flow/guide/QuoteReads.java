package dev.mallard.operations.flow.guide;

import dev.mallard.operations.family.Deployment;
import dev.mallard.operations.family.model.Finding;
import dev.mallard.operations.family.model.IoFunction;
import dev.mallard.operations.family.model.audit.StreamFault;
import dev.mallard.operations.family.model.guide.TransferRequest;
import dev.mallard.operations.flow.audit.StreamCheck;
import dev.mallard.picsou.internal.limit.ReadLimit;
import dev.mallard.stake.RsmId;
import java.time.Duration;
import java.util.LinkedHashMap;
import java.util.Optional;
import java.util.SequencedMap;
import java.util.function.LongSupplier;

/**
 * The reads that all quotes of one stream share, because they depend on no account or amount.
 * Thread-safe.
 */
final class QuoteReads {
  /** How long a result serves further quotes. */
  private static final Duration TTL = Duration.ofSeconds(5);

  /**
   * How long a result may be used in place of a later read that fails or is slow. No deposit is
   * approved on the basis of an older result.
   */
  private static final Duration FALLBACK_TTL = Duration.ofMinutes(1);

  /**
   * How long the result of the check for a reorg is reused. It is longer than {@link #TTL}, because
   * the search for an idle stream's last delivery can take many log queries.
   */
  private static final Duration BLOCKS_TTL = Duration.ofMinutes(1);

  /**
   * The most tokens whose escrow checks are cached. Evicting a check does no harm, because the next
   * quote repeats it.
   */
  private static final int ESCROWS_MAX = 256;

  final OverdueSearch overdue;

  /** Whether the destination has executed other entries than the source has sent. */
  final SharedRead<Optional<StreamFault>> entries;

  /** Whether the source has replaced the block of the last delivered entry. */
  final SharedRead<Optional<StreamFault>> blocks;

  /** For how long the destination has been without a block that it should have produced. */
  final SharedRead<Duration> stall;

  private final Deployment source;
  private final Deployment destination;
  private final IoFunction<RsmId, Optional<Deployment>> chains;
  private final LongSupplier nanoClock;
  private final SequencedMap<EscrowCheck, SharedRead<Optional<Finding>>> escrows =
      new LinkedHashMap<>();

  QuoteReads(
      Deployment source,
      Deployment destination,
      IoFunction<RsmId, Optional<Deployment>> chains,
      LongSupplier nanoClock) {
    this.source = source;
    this.destination = destination;
    this.chains = chains;
    this.nanoClock = nanoClock;
    this.overdue = new OverdueSearch(source, destination, nanoClock);
    StreamCheck check = new StreamCheck(source, destination);
    this.entries = share(check::compareEntries);
    this.stall = share(destination::stalledFor);
    this.blocks =
        new SharedRead<>(
            () -> check.run().filter(StreamFault::isReorg),
            BLOCKS_TTL,
            BLOCKS_TTL.plus(FALLBACK_TTL),
            nanoClock);
  }

  /**
   * Returns the shared check of whether the escrow of a deposit's token holds all that it owes. The
   * token must be transferable between the two chains.
   */
  synchronized SharedRead<Optional<Finding>> escrow(TransferRequest deposit) {
    SharedRead<Optional<Finding>> read =
        escrows.computeIfAbsent(
            new EscrowCheck(source, destination, chains, deposit.token(), deposit.route()),
            check -> share(check::run));
    if (escrows.size() > ESCROWS_MAX) {
      escrows.pollFirstEntry().getValue().cancel();
    }
    return read;
  }

  private <T> SharedRead<T> share(ReadLimit.Read<T> read) {
    return new SharedRead<>(read, TTL, FALLBACK_TTL, nanoClock);
  }

  /** Interrupts the running reads. */
  synchronized void cancel() {
    overdue.searches().cancel();
    entries.cancel();
    blocks.cancel();
    stall.cancel();
    escrows.values().forEach(SharedRead::cancel);
  }
}
