package dev.mallard.picsou.internal.c3b.receive;

import java.util.Arrays;

/**
 * Rate-limits the destination replicas that fetch missing bundles from this replica, which may
 * belong to the destination or the source ([GC-2], [G-4]). A source replica also uses this class to
 * limit requests to re-sign a bundle. Each peer has one budget of requests and one of bundles. A
 * correct peer normally stays within both, because it waits for a response or a timeout between
 * requests, and needs each bundle only once. A peer that keeps requesting the same bundles is
 * eventually throttled.
 */
public final class ServeBudget {
  /** The maximum number of requests that a peer may make in a burst. */
  public static final int BURST_REQUESTS = 8;

  /**
   * The number of bundles added to each peer's budget for every bundle that this replica stores. It
   * exceeds one because responses can be lost.
   */
  private static final int BUDGET_PER_BUNDLE = 2;

  private final long refillMillis;
  private final long bundlesMax;
  private final int[] tokens;
  private final long[] refilledAt;

  /** The remaining budget of each peer, in bundles. */
  private final long[] bundles;

  /**
   * Creates a full budget for each peer.
   *
   * @param refillMillis the interval at which a peer earns one more request and one more bundle
   * @param bundlesMax the cap on a peer's bundle budget
   */
  public ServeBudget(int peers, long refillMillis, long bundlesMax) {
    this.refillMillis = refillMillis;
    this.bundlesMax = bundlesMax;
    this.tokens = new int[peers];
    this.refilledAt = new long[peers];
    this.bundles = new long[peers];
    Arrays.fill(tokens, BURST_REQUESTS);
    Arrays.fill(bundles, bundlesMax);
  }

  /**
   * Increases each peer's budget after this replica has stored {@code more} bundles that the peers
   * may lack.
   */
  public void onHeld(long more) {
    Arrays.setAll(bundles, i -> Math.min(bundlesMax, bundles[i] + BUDGET_PER_BUNDLE * more));
  }

  /**
   * Deducts up to {@code requested} bundles from a peer's budget, and returns the number granted.
   */
  public int takeBundles(int peer, int requested) {
    int granted = (int) Math.min(requested, bundles[peer]);
    bundles[peer] -= granted;
    return granted;
  }

  /** Consumes one of the peer's request tokens, and returns whether one was available. */
  public boolean tryAcquireRequest(int peer, long now) {
    long earned = (now - refilledAt[peer]) / refillMillis;
    if (earned > 0) {
      tokens[peer] = (int) Math.min(BURST_REQUESTS, tokens[peer] + earned);
      bundles[peer] = Math.min(bundlesMax, bundles[peer] + earned);
      // The remainder counts, or jitter would exhaust the budget of a peer that keeps to the rate.
      refilledAt[peer] += earned * refillMillis;
    }
    if (tokens[peer] == 0) {
      return false;
    }
    tokens[peer]--;
    return true;
  }
}
