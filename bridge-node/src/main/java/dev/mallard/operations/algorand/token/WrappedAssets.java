package dev.mallard.operations.algorand.token;

import dev.mallard.chain.algorand.internal.contracts.model.TokenBox;
import dev.mallard.operations.family.model.token.TokenRules;
import java.time.Duration;
import java.util.Optional;

/** The bounds of a wrapped asset, whose amounts have 64 bits and whose texts are short. */
public final class WrappedAssets {
  /** The slots for delayed transfers with which a connection begins. */
  public static final long FIRST_SLOTS = 32;

  /** A limit's capacity and its refill during the longest wait must fit 64 bits together. */
  public static final TokenRules RULES =
      new TokenRules(
          "asset",
          /* nameBytesMax= */ 32,
          /* symbolBytesMax= */ 8,
          Long.SIZE,
          Duration.ofDays(7),
          Optional.of(
              new TokenRules.Range(
                  "Algorand",
                  TokenBox.WRAPPED_TOTAL,
                  /* decimalsMax= */ 8,
                  TokenBox.DROPPED_DECIMALS_MAX)));

  private WrappedAssets() {}
}
