package dev.mallard.node.status;

import dev.mallard.stake.Stake;
import dev.mallard.text.Percent;

/** Formats stake as a share of a validator set's total. */
public final class StakeText {
  private StakeText() {}

  /** Returns a text such as "57.1 %". */
  public static String share(Stake part, Stake total) {
    return Percent.of(part.units(), total.units());
  }

  /**
   * Returns a text such as "57.1 %, needed 66.7 %". Stake below the threshold never reads as equal
   * to it.
   */
  public static String against(Stake present, Stake needed, Stake total) {
    String shown = share(present, total);
    String threshold = share(needed, total);
    boolean looksEnough = !present.isAtLeast(needed) && shown.equals(threshold);
    return shown + ", needed " + (looksEnough ? "slightly more" : threshold);
  }
}
