package dev.mallard.node.monitors;

import dev.mallard.node.status.CoverageStatus;
import dev.mallard.node.status.NodeStatus.Identity;
import dev.mallard.operations.family.model.guide.StakeCoverage;
import dev.mallard.stake.internal.Backoff;
import java.io.IOException;
import java.time.Duration;
import java.time.InstantSource;
import java.util.Optional;
import java.util.function.LongSupplier;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * Reads the share of the local chain's stake that runs a bridge node. It reads whenever the
 * validator set changes, and at least every five minutes. No health check depends on the result.
 *
 * <p>The share is unknown after a failed read, after a change of the validator set, and once it is
 * older than {@link #AGE_MAX}.
 */
public final class CoverageWatch {
  /**
   * The first interval after a start, a new validator set or a failure. It is short because new
   * members may not have sent their first heartbeat yet. Each later interval is twice as long.
   */
  private static final Duration INTERVAL_MIN = Duration.ofSeconds(15);

  private static final Duration INTERVAL_MAX = Duration.ofMinutes(5);

  /**
   * The age at which the last share that was read is reported as unknown. This matters if the next
   * read hangs.
   */
  private static final Duration AGE_MAX = Duration.ofMinutes(10);

  private static final Duration TICK = Duration.ofSeconds(1);

  private final Optional<Reader> feed;
  private final InstantSource clock;
  private volatile @Nullable Reading last;

  /** A blocking reader of the local chain's coverage. */
  public interface Reader {
    /** Reads the coverage at the newest block, and fails if that is before {@code blockMin}. */
    StakeCoverage read(long blockMin) throws IOException;
  }

  /**
   * The result of one read.
   *
   * @param identity the node's place in the validator set when the read began; it changes with
   *     every epoch
   * @param millis the time at which the read began
   * @param intervalMillis the time from then until the next read
   */
  private record Reading(
      CoverageStatus status, Identity identity, long millis, long intervalMillis) {
    /**
     * Returns whether this reading is at least {@code ageMillis} old. Also returns true if the
     * clock was set back, because the age is then unknown.
     */
    boolean hasAge(long ageMillis, long nowMillis) {
      return nowMillis < millis || nowMillis - millis >= ageMillis;
    }
  }

  /**
   * Creates a watch that has not started.
   *
   * @param feed empty if the chain has no StakeRegistry
   */
  public CoverageWatch(Optional<Reader> feed, InstantSource clock) {
    this.feed = feed;
    this.clock = clock;
  }

  public void start(
      MonitorScheduler scheduler, Supplier<Identity> identity, LongSupplier finalizedBlock) {
    if (feed.isPresent()) {
      scheduler.startWithInterval(
          "coverage", TICK, () -> readIfDue(identity.get(), finalizedBlock));
    }
  }

  /** Reads the coverage if the validator set has changed or the interval has passed. Blocks. */
  void readIfDue(Identity identity, LongSupplier finalizedBlock) {
    Reading previous = last;
    long now = clock.millis();
    boolean isSameSet = previous != null && previous.identity().equals(identity);
    if (previous != null && isSameSet && !previous.hasAge(previous.intervalMillis(), now)) {
      return;
    }
    CoverageStatus before = previous == null ? CoverageStatus.UNREAD : previous.status();
    CoverageStatus status = read(before, finalizedBlock, now);
    boolean hasBegunToFail = before.failure().isEmpty() && !status.failure().isEmpty();
    long interval = INTERVAL_MIN.toMillis();
    if (status.state() == CoverageStatus.State.INDEPENDENT) {
      interval = INTERVAL_MAX.toMillis();
    } else if (previous != null && isSameSet && !hasBegunToFail) {
      interval = Backoff.next(previous.intervalMillis(), INTERVAL_MAX.toMillis());
    }
    last = new Reading(status, identity, now, interval);
  }

  private CoverageStatus read(CoverageStatus before, LongSupplier finalizedBlock, long nowMillis) {
    try {
      StakeCoverage coverage = feed.orElseThrow().read(finalizedBlock.getAsLong());
      return CoverageStatus.of(coverage, nowMillis);
    } catch (IOException | RuntimeException failed) {
      String message = failed.getMessage();
      return before.outdated(
          "the last read failed",
          message == null || message.isEmpty() ? failed.toString() : message);
    }
  }

  /** Returns the coverage for the node's present validator set. It never blocks. */
  public CoverageStatus status(Identity identity) {
    Reading reading = last;
    if (reading == null) {
      return feed.isPresent() ? CoverageStatus.UNREAD : CoverageStatus.NO_REGISTRY;
    }
    CoverageStatus status = reading.status();
    if (status.share().isEmpty()) {
      return status;
    }
    if (!reading.identity().equals(identity)) {
      return status.outdated("the validator set has changed since the last read", "");
    }
    return reading.hasAge(AGE_MAX.toMillis(), clock.millis())
        ? status.outdated("the last read is too old", "")
        : status;
  }
}
