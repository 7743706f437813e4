package dev.mallard.limit;

/** Checks the components of a record of limits; each throws IllegalArgumentException. */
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
