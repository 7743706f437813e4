package dev.mallard.operations.family.model.token;

import java.io.IOException;
import java.math.BigInteger;
import java.time.Duration;
import java.util.Optional;

/**
 * The constant bounds of a chain's token bridge.
 *
 * @param noun the chain's word for a token
 * @param nameBytesMax the longest name of a wrapped token, in UTF-8
 * @param limitBits the number of bits in which a rate limit is stored
 * @param limitRefill the time whose refill must fit these bits together with the capacity
 * @param range the bounds of a wrapped token, if its amounts have fewer than 256 bits
 */
public record TokenRules(
    String noun,
    int nameBytesMax,
    int symbolBytesMax,
    int limitBits,
    Duration limitRefill,
    Optional<Range> range) {
  public static final TokenRules EVM =
      new TokenRules(
          "token",
          TokenMetadata.TEXT_BYTES_MAX,
          TokenMetadata.TEXT_BYTES_MAX,
          /* limitBits= */ 128,
          Duration.ZERO,
          Optional.empty());

  /**
   * The factor by which a token's supply may grow, if it has no cap, and still fit into its wrapped
   * token's largest supply.
   */
  private static final BigInteger HEADROOM = BigInteger.valueOf(100);

  /**
   * The limits of a wrapped token on a platform: its largest supply, its most decimals, and how
   * many of the original's decimals it may drop.
   */
  public record Range(String platform, BigInteger supplyMax, int decimalsMax, int droppedMax) {}

  /**
   * Chooses the form of a new wrapped token, and fails if it can have none. It keeps as many
   * decimals as it can while the original's supply still fits. If the supply does not fit even
   * without decimals, only a part of the supply can be bridged.
   */
  public Wrapping wrap(TokenMetadata original, TokenSupply supply) throws IOException {
    if (range.isEmpty()) {
      return Wrapping.exact(original);
    }
    Range bounds = range.get();
    int decimals = original.decimals().orElseThrow();
    BigInteger needed = supply.cap().orElseGet(() -> supply.circulating().multiply(HEADROOM));
    int dropped = Math.max(0, decimals - bounds.decimalsMax());
    while (dropped < decimals
        && needed.divide(BigInteger.TEN.pow(dropped)).compareTo(bounds.supplyMax()) > 0) {
      dropped++;
    }
    if (dropped > bounds.droppedMax()) {
      throw new IOException(
          (original.symbol() + " cannot be wrapped on " + bounds.platform())
              + (": its " + noun + " would drop " + dropped)
              + (" of its " + decimals + " decimals, and may drop only " + bounds.droppedMax()));
    }
    return new Wrapping(
        shorten(original.dropDecimals(dropped)), dropped, Optional.of(bounds.supplyMax()));
  }

  /** Cuts a name and symbol to the lengths that wrapped tokens can have. */
  public TokenMetadata shorten(TokenMetadata original) {
    return new TokenMetadata(
        TokenMetadata.fit(original.name(), nameBytesMax),
        TokenMetadata.fit(original.symbol(), symbolBytesMax),
        original.decimals());
  }

  /**
   * Returns whether a rate limit's values fit into the bits in which the chain's TokenBridge stores
   * them.
   */
  public boolean canStore(Rate rate) {
    BigInteger refill = rate.perSecond().multiply(BigInteger.valueOf(limitRefill.toSeconds()));
    return rate.capacity().add(refill).max(rate.perSecond()).bitLength() <= limitBits;
  }
}
