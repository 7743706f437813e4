package dev.mallard.operations.algorand.token;

import dev.mallard.chain.algorand.internal.contracts.model.TokenBox;
import dev.mallard.operations.family.model.token.TokenRules;
import java.time.Duration;
import java.util.Optional;

/** The bounds of a wrapped asset, whose amounts have 64 bits and whose texts are short. */
public final class WrappedAssets {
  /**
   * How many delayed payouts from a newly connected chain can wait at once. Connecting the chain
   * pays for their storage.
   */
  public static final long FIRST_SLOTS = 32;

  /**
   * The bounds of a wrapped asset and of its rate limit. A limit's capacity and its refill during
   * the longest wait, 7 days, must fit into 64 bits together.
   */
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
