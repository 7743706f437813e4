package dev.mallard.operations.family.model.price;

import static dev.mallard.operations.family.chain.ChainNames.chainLabel;

import dev.mallard.stake.RsmId;

/**
 * The gas with which a command wants transfers to be executed on one destination chain.
 *
 * @param keepsHigher whether a higher value also meets the target
 */
public record ArrivalTarget(long gas, boolean keepsHigher) {
  /**
   * Returns a target that Mallard has computed. Any higher setting meets it, so it never lowers the
   * gas.
   */
  public static ArrivalTarget atLeast(long gas) {
    return new ArrivalTarget(gas, /* keepsHigher= */ true);
  }

  /** Returns a target that the user has chosen. */
  public static ArrivalTarget exactly(long gas) {
    return new ArrivalTarget(gas, /* keepsHigher= */ false);
  }

  public boolean isMetBy(long present) {
    return keepsHigher ? present >= gas : present == gas;
  }

  /** Describes the step that sets the arrival gas. */
  public String describe(RsmId destination) {
    return "give each transfer to " + chainLabel(destination) + " " + gas + " gas there";
  }
}
