package dev.mallard.chain;

/**
 * A configuration error, described for the operator who can fix it.
 *
 * @param key the location of the error, for example {@code validator[2].stake (line 14)}
 * @param value the configured value, shortened; {@code (nothing)} if the key is missing
 * @param remedy advice on what to write instead
 */
public record Mistake(String key, String value, String remedy) {
  /** The value that is shown for a missing key. */
  public static final String NOTHING = "(nothing)";

  private static final int VALUE_CHARS_MAX = 100;

  public Mistake {
    key = printable(key);
    value = printable(value);
  }

  /**
   * Truncates a long value and masks control characters, because the text is untrusted and is
   * printed to a terminal.
   */
  private static String printable(String value) {
    return Printable.of(Printable.cut(value, VALUE_CHARS_MAX));
  }

  @Override
  public String toString() {
    return key + " = " + value + ": " + remedy;
  }
}
