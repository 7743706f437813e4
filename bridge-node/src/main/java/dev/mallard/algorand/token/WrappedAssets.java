package dev.mallard.algorand.token;

import dev.mallard.chain.algorand.internal.token.TokenBox;
import dev.mallard.chain.algorand.internal.token.TokenClient;
import dev.mallard.family.model.token.TokenRules;
import java.time.Duration;
import java.util.Optional;

/** The bounds of a wrapped asset, whose amounts have 64 bits and whose texts are short. */
public final class WrappedAssets {
  /** The slots for delayed transfers with which a connection begins. */
  public static final long FIRST_SLOTS = 32;

  /** The microALGO that a new connection locks for its slots. */
  public static final long FIRST_SLOTS_DEPOSIT = FIRST_SLOTS * TokenClient.RECORD_DEPOSIT;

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
