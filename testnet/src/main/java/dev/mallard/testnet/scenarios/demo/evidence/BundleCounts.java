package dev.mallard.testnet.scenarios.demo.evidence;

/**
 * Bundle counters of one or more streams, as the nodes report them.
 *
 * @param count the number of bundles built
 * @param crossings the number of scheduled first transmissions to the other chain
 * @param resends the number of repeated transmissions, of bundles that seemed lost
 */
public record BundleCounts(long count, long crossings, long resends) {
  /** Counters that are all zero. */
  public static final BundleCounts NONE = new BundleCounts(0, 0, 0);

  /**
   * Returns whether each bundle was sent to the other chain exactly once, with no resends ([G-5]).
   */
  public boolean isParsimonious() {
    return crossings == count && resends == 0;
  }

  public BundleCounts plus(BundleCounts other) {
    return new BundleCounts(
        count + other.count, crossings + other.crossings, resends + other.resends);
  }
}
