package dev.mallard.chain.algorand.internal.algod;

import java.util.Optional;

/**
 * The range of rounds whose blocks an algod stores. Algod does not report its pruning settings, so
 * they are inferred from this range.
 */
public record BlockHistory(long oldest, long last) {
  /**
   * The number of blocks that an algod should keep: a month of rounds of 2.8 s, which covers the
   * default trusting period of a validator set.
   */
  private static final long ROUNDS_ENOUGH = 1_000_000;

  /**
   * The round by which an algod with default settings has begun to prune. That holds even if it
   * stores catchpoints (state snapshots), for which it keeps 20,000 blocks.
   */
  private static final long PRUNED_BY_ROUND = 25_000;

  public static final String REMEDY =
      "set \"MaxBlockHistoryLookback\": "
          + ROUNDS_ENOUGH
          + " (a month) or \"Archival\": true in algod's config.json, and restart algod";

  /** The remedy for a history that {@link #isTooShort}. Pruned blocks do not come back. */
  public static final String REMEDY_SHORT =
      REMEDY + ". Then wait until it has " + PRUNED_BY_ROUND + " blocks, about 20 hours";

  public long kept() {
    return last - oldest + 1;
  }

  /**
   * Returns whether algod has pruned blocks, and keeps so few that it appears to run with default
   * settings.
   */
  public boolean isTooShort() {
    return oldest > 1 && kept() < PRUNED_BY_ROUND;
  }

  /** Returns what the bridge risks with this algod, or empty if it is seen to keep enough. */
  public Optional<String> risk() {
    if (kept() >= (oldest > 1 ? ROUNDS_ENOUGH : PRUNED_BY_ROUND)) {
      return Optional.empty();
    }
    return Optional.of(
        (oldest > 1
                ? "algod has pruned the blocks before round " + oldest + ", and keeps " + kept()
                : "by default algod keeps only about 1,000 blocks (47 minutes), and this network is"
                    + " too young to show its setting")
            + ". A deposit whose block is pruned during an outage of the validators stays locked,"
            + " and stops its stream; slashing and claims need old blocks too");
  }
}
