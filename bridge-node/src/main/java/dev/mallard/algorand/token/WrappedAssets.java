package dev.mallard.algorand.token;

import dev.mallard.chain.algorand.internal.token.TokenBox;
import dev.mallard.chain.algorand.internal.token.TokenClient;
import dev.mallard.family.model.token.TokenMetadata;
import dev.mallard.family.model.token.TokenRules;
import dev.mallard.family.model.token.TokenSupply;
import dev.mallard.family.model.token.Wrapping;
import java.io.IOException;
import java.math.BigInteger;
import java.time.Duration;
import java.util.Optional;

/** Fits a token into an asset, whose amounts have 64 bits and whose texts are short. */
public final class WrappedAssets {
  /** The slots for delayed transfers with which a connection begins. */
  public static final long FIRST_SLOTS = 32;

  /** The microALGO that a new connection locks for its slots. */
  public static final long FIRST_SLOTS_DEPOSIT = FIRST_SLOTS * TokenClient.RECORD_DEPOSIT;

  /** A limit's capacity and its refill during the longest wait must fit 64 bits together. */
  public static final TokenRules RULES =
      new TokenRules(
          "asset", /* nameBytesMax= */ 32, /* symbolBytesMax= */ 8, Long.SIZE, Duration.ofDays(7));

  private static final int DECIMALS_MAX = 8;

  /** The factor by which a supply without a cap may grow, and still fit. */
  private static final BigInteger HEADROOM = BigInteger.valueOf(100);

  private WrappedAssets() {}

  /**
   * Keeps as many decimals as the supply allows. If it does not fit even without decimals, only a
   * part of it can cross.
   */
  public static Wrapping of(TokenMetadata original, TokenSupply supply) throws IOException {
    int decimals = original.decimals().orElseThrow();
    BigInteger needed = supply.cap().orElseGet(() -> supply.circulating().multiply(HEADROOM));
    int dropped = Math.max(0, decimals - DECIMALS_MAX);
    while (dropped < decimals
        && needed.divide(BigInteger.TEN.pow(dropped)).compareTo(TokenBox.WRAPPED_TOTAL) > 0) {
      dropped++;
    }
    if (dropped > TokenBox.DROPPED_DECIMALS_MAX) {
      throw new IOException(
          (original.symbol() + " cannot be wrapped on Algorand: its asset would drop " + dropped)
              + (" of its "
                  + decimals
                  + " decimals, and may drop only "
                  + TokenBox.DROPPED_DECIMALS_MAX));
    }
    return new Wrapping(
        RULES.shorten(original.dropDecimals(dropped)),
        dropped,
        Optional.of(TokenBox.WRAPPED_TOTAL));
  }
}
