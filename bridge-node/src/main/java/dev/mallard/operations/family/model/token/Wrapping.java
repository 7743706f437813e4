package dev.mallard.operations.family.model.token;

import java.math.BigInteger;
import java.util.Optional;

/**
 * The metadata and bounds with which a wrapped token is created, and which can never change.
 *
 * @param droppedDecimals how many more decimals the original has
 * @param supplyMax the largest supply in the wrapped token's smallest unit, if the chain bounds it
 */
public record Wrapping(
    TokenMetadata metadata, int droppedDecimals, Optional<BigInteger> supplyMax) {
  /** Returns the values for a wrapped token that keeps the original's name, symbol and decimals. */
  public static Wrapping exact(TokenMetadata original) {
    return new Wrapping(original, 0, Optional.empty());
  }

  /** Converts an amount from the original's unit, rounding down. */
  public BigInteger fromOrigin(BigInteger amount) {
    return amount.divide(BigInteger.TEN.pow(droppedDecimals));
  }

  /**
   * Describes the wrapped token for the text of a plan, including each way in which it falls short
   * of the original.
   */
  public String describe(TokenMetadata original) {
    StringBuilder text = new StringBuilder(metadata.describe());
    if (droppedDecimals > 0) {
      text.append(" instead of ").append(original.decimals().orElseThrow());
    }
    supplyMax.ifPresent(
        most -> text.append(", and a supply of at most ").append(metadata.format(most)));
    if (!metadata.name().equals(original.name())) {
      text.append("; the name is cut from \"").append(original.name()).append('"');
    }
    if (!metadata.symbol().equals(original.symbol())) {
      text.append("; the symbol is cut from \"").append(original.symbol()).append('"');
    }
    return text.toString();
  }
}
