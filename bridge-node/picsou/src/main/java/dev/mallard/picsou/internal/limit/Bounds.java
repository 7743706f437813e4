package dev.mallard.picsou.internal.limit;

/**
 * Validates the components of records that hold limits. Each method throws an {@code
 * IllegalArgumentException} for an invalid value.
 */
public final class Bounds {
  private Bounds() {}

  /** Requires {@code 1 <= value}. */
  public static void checkPositive(String name, long value) {
    if (value < 1) {
      throw new IllegalArgumentException(name + " is " + value + ", must be positive");
    }
  }

  /** Requires {@code 1 <= low <= high}. */
  public static void checkOrder(String lowName, long low, String highName, long high) {
    checkPositive(lowName, low);
    if (low > high) {
      throw new IllegalArgumentException(
          highName + " is " + high + ", must be at least " + lowName + ", which is " + low);
    }
  }
}
