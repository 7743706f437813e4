package dev.mallard.operations.family.model.price;

import static dev.mallard.operations.family.chain.ChainNames.chainLabel;

import dev.mallard.stake.RsmId;

/**
 * The arrival gas that a command wants for one destination.
 *
 * @param keepsHigher whether a higher value also meets the target
 */
public record ArrivalTarget(long gas, boolean keepsHigher) {
  /** Returns a derived target, which never lowers a value. */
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
