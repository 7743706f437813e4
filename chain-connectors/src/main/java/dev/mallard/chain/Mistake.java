package dev.mallard.chain;

/**
 * One thing wrong with a configuration, for the person who can put it right.
 *
 * @param key where it stands, for example {@code validator[2].stake (line 14)}
 * @param value what stands there, shortened; {@code (nothing)} if the key is missing
 * @param remedy what to write instead
 */
public record Mistake(String key, String value, String remedy) {
  /** Shown where a key is missing. */
  public static final String NOTHING = "(nothing)";

  private static final int VALUE_CHARS_MAX = 100;

  public Mistake {
    key = printable(key);
    value = printable(value);
  }

  /**
   * Cuts a long value and hides control characters: it comes from outside and goes to a terminal.
   */
  private static String printable(String value) {
    return Printable.of(Printable.cut(value, VALUE_CHARS_MAX));
  }

  @Override
  public String toString() {
    return key + " = " + value + ": " + remedy;
  }
}
