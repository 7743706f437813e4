package dev.mallard.stake;

import java.util.Locale;

/**
 * Identifies a replicated state machine: a chain, or another cluster with its own consensus
 * (docs/internals/ARCHITECTURE.md).
 *
 * @param value a positive number; for an EVM chain its chain id, so that signatures and
 *     certificates are bound to that chain
 */
public record RsmId(long value) implements Comparable<RsmId> {

  private static final int DIGITS_MAX = 19;

  public RsmId {
    if (value <= 0) {
      throw new IllegalArgumentException("an RSM id must be a positive number, got " + value);
    }
  }

  /**
   * Parses the canonical decimal form, which has no sign and no leading zero, so that each RSM has
   * exactly one spelling.
   *
   * @throws IllegalArgumentException if {@code text} has any other form
   */
  public static RsmId parse(String text) {
    if (!isCanonical(text)) {
      throw new IllegalArgumentException(
          "an RSM id must be a positive decimal number, got " + quoteForError(text));
    }
    try {
      return new RsmId(Long.parseLong(text));
    } catch (NumberFormatException tooLarge) {
      throw new IllegalArgumentException(
          "an RSM id must be below 2^63, got " + quoteForError(text), tooLarge);
    }
  }

  /**
   * Quotes the input for an error message, or gives only its length if it is much too long for an
   * id. The length limit matters because API clients receive these error messages.
   */
  private static String quoteForError(String text) {
    return text.length() <= DIGITS_MAX + 1 ? "'" + text + "'" : text.length() + " characters";
  }

  private static boolean isCanonical(String text) {
    return !text.isEmpty()
        && text.charAt(0) != '0'
        && text.chars().allMatch(c -> c >= '0' && c <= '9');
  }

  @Override
  public int compareTo(RsmId other) {
    return Long.compare(value, other.value);
  }

  /** Returns the decimal form that {@link #parse} accepts. */
  @Override
  public String toString() {
    return Long.toString(value);
  }

  /**
   * Returns this id as an address. A chain without contracts uses it in place of an Inbox or
   * account address.
   */
  public BridgeAddress asAddress() {
    return BridgeAddress.fromHex(String.format(Locale.ROOT, "0x%040x", value));
  }
}
