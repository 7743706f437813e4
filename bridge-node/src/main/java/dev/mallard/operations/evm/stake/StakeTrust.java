package dev.mallard.operations.evm.stake;

import java.io.IOException;

/**
 * Describes whom token holders must trust when the validators' weights come from a source other
 * than bonds.
 */
public final class StakeTrust {
  private StakeTrust() {}

  /** Returns a sentence, without a capital letter or a full stop, that names who is trusted. */
  public static String describe(Source source) throws IOException {
    return "the validators' weights come from "
        + source.describe()
        + ", and the bridge neither caps nor slashes them. Those who can change its answers can"
        + " take the escrow without notice: "
        + source.controllers();
  }
}
