package dev.mallard.chain.evm.internal.read;

import dev.mallard.chain.BlockHead;
import dev.mallard.chain.BlockRef;
import dev.mallard.chain.ChainHeads;
import dev.mallard.chain.evm.internal.rpc.EndpointState;
import dev.mallard.chain.evm.internal.rpc.RpcPool;
import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/**
 * Chooses which endpoint's heads to use when the RPC quorum is one. Another endpoint's claim to be
 * ahead is no reason to leave the preferred endpoint, because the claim may be forged. The others
 * are consulted only when the preferred endpoint fails, or its own responses suggest that it has
 * stalled. Thread-safe.
 */
public final class HeadFailover {

  private final Duration ageMax;
  private final InstantSource wallClock;
  private final InstantSource steadyClock;
  private final Map<EndpointState, HeadProgress> progressByEndpoint = new HashMap<>();
  private volatile boolean isComparing;

  /**
   * The observed progress of one endpoint's heads.
   *
   * @param movedAt when the endpoint's newest block was first seen
   * @param usualLagSeconds the smallest observed difference between the timestamps of its newest
   *     and its finalized block
   */
  private record HeadProgress(BlockRef latest, Instant movedAt, long usualLagSeconds) {}

  /**
   * An endpoint's heads, with flags for whether its newest and its finalized block appear stalled.
   */
  private record Candidate(
      EndpointState endpoint, HeadView view, boolean isHeadOld, boolean isFinalityOld) {

    boolean isOvertakenBy(Candidate other) {
      return (isHeadOld && other.view.latestNumber() > view.latestNumber())
          || (isFinalityOld && other.view.finalizedNumber() > view.finalizedNumber());
    }
  }

  public HeadFailover(Duration ageMax, InstantSource wallClock, InstantSource steadyClock) {
    this.ageMax = ageMax;
    this.wallClock = wallClock;
    this.steadyClock = steadyClock;
  }

  /**
   * Returns a callback for {@link RpcPool} that receives each endpoint's heads during one poll, and
   * chooses among them. It stops the poll at the first endpoint that does not appear stalled.
   */
  RpcPool.Collector<HeadView, HeadView> collector() {
    List<Candidate> candidates = new ArrayList<>();
    return new RpcPool.Collector<>() {
      private Optional<Candidate> chosen = Optional.empty();

      @Override
      public Optional<HeadView> add(EndpointState endpoint, HeadView view) {
        Candidate candidate = assess(endpoint, view);
        candidates.add(candidate);
        return candidate.isHeadOld() || candidate.isFinalityOld() ? Optional.empty() : conclude();
      }

      @Override
      public Optional<HeadView> conclude() {
        isComparing = candidates.size() > 1;
        chosen = candidates.isEmpty() ? Optional.empty() : Optional.of(choose(candidates));
        return chosen.map(Candidate::view);
      }

      @Override
      public Optional<EndpointState> source() {
        return chosen.map(Candidate::endpoint);
      }
    };
  }

  /**
   * Returns whether the last poll also queried a backup endpoint, because the preferred endpoint
   * appeared stalled.
   */
  boolean isComparing() {
    return isComparing;
  }

  /** Returns whether a newest block is so old that the other endpoints must be consulted. */
  synchronized boolean isOld(BlockHead latest) {
    Instant now = steadyClock.instant();
    return progressByEndpoint.values().stream()
        .anyMatch(seen -> seen.latest().equals(latest.ref()) && isOld(latest, seen.movedAt(), now));
  }

  private boolean isOld(BlockHead latest, Instant movedAt, Instant now) {
    long age = wallClock.instant().getEpochSecond() - latest.timestampSeconds();
    return age > ageMax.toSeconds() || movedAt.plus(ageMax).isBefore(now);
  }

  private synchronized Candidate assess(EndpointState endpoint, HeadView view) {
    BlockHead latest = view.heads().latest();
    long lag = lagSeconds(view);
    Instant now = steadyClock.instant();
    HeadProgress before =
        progressByEndpoint.getOrDefault(endpoint, new HeadProgress(latest.ref(), now, lag));
    Instant movedAt = before.latest().equals(latest.ref()) ? before.movedAt() : now;
    progressByEndpoint.put(
        endpoint, new HeadProgress(latest.ref(), movedAt, Math.min(lag, before.usualLagSeconds())));
    boolean isHeadOld = isOld(latest, movedAt, now);
    // The lag is the time from the finalized block to the newest. Allow twice the smallest lag
    // seen, plus ageMax: on chains that finalize a whole consensus epoch at once, the lag normally
    // varies by up to a factor of two.
    boolean isFinalityOld = lag > 2 * before.usualLagSeconds() + ageMax.toSeconds();
    return new Candidate(endpoint, view, isHeadOld, isFinalityOld);
  }

  private static Candidate choose(List<Candidate> candidates) {
    Candidate chosen = candidates.getFirst();
    for (Candidate other : candidates) {
      if (chosen.isOvertakenBy(other)) {
        chosen.endpoint().checkSoon();
        chosen = other;
      }
    }
    return chosen;
  }

  private static long lagSeconds(HeadView view) {
    ChainHeads heads = view.heads();
    return Math.max(0, heads.latest().timestampSeconds() - heads.finalized().timestampSeconds());
  }
}
