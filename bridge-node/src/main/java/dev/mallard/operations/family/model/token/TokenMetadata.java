package dev.mallard.operations.family.model.token;

import dev.mallard.config.input.Amounts;
import dev.mallard.operations.family.chain.Currency;
import dev.mallard.stake.RsmId;
import java.math.BigDecimal;
import java.math.BigInteger;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.regex.Pattern;

/**
 * A token's name, symbol and decimals. ERC-20 makes all three optional; a wrapped token has all
 * three, permanently.
 *
 * @param name the name, or an empty string if it is unknown
 * @param symbol the symbol, or an empty string if it is unknown
 */
public record TokenMetadata(String name, String symbol, OptionalInt decimals) {
  /** The metadata of a token that reports none, or could not be read. */
  public static final TokenMetadata UNKNOWN = new TokenMetadata("", "", OptionalInt.empty());

  /** The largest value that ERC-20's {@code decimals()} can return. */
  public static final int DECIMALS_MAX = 255;

  /**
   * The maximum length of a name or symbol in bytes, equal to {@code TokenBridge.NAME_BYTES_MAX}.
   */
  public static final int TEXT_BYTES_MAX = 64;

  private static final int CODE_POINTS_MAX = 64;

  /** A symbol that needs no quotes. Some other letters and signs look like spaces or digits. */
  private static final Pattern PLAIN_SYMBOL =
      Pattern.compile("[0-9]?[A-Za-z\\p{Sc}][A-Za-z\\p{Sc}0-9.+_-]*");

  /**
   * Matches control, format, private-use and unassigned characters, and line and paragraph
   * separators.
   */
  private static final Pattern INVISIBLE = Pattern.compile("[\\p{C}\\p{Zl}\\p{Zp}]");

  /**
   * Removes invisible characters and outer spaces from a text, and truncates it to the length that
   * a wrapped token allows.
   */
  public static String fit(String text) {
    return fit(text, TEXT_BYTES_MAX);
  }

  /** Like {@link #fit(String)}, for a given maximum length in UTF-8. */
  public static String fit(String text, int bytesMax) {
    String fitted = sanitize(text).strip();
    while (fitted.getBytes(StandardCharsets.UTF_8).length > bytesMax) {
      fitted = fitted.substring(0, fitted.offsetByCodePoints(fitted.length(), -1));
    }
    return fitted.strip();
  }

  /** Returns this metadata with unknown fields taken from {@code other}. */
  public TokenMetadata or(TokenMetadata other) {
    return new TokenMetadata(
        name.isEmpty() ? other.name : name,
        symbol.isEmpty() ? other.symbol : symbol,
        decimals.isEmpty() ? other.decimals : decimals);
  }

  /** Completes a native token's name and symbol with placeholders made from its chain's id. */
  public TokenMetadata orPlaceholder(RsmId chain) {
    return or(new TokenMetadata("Coin of chain " + chain, "C" + chain, decimals));
  }

  /** Returns this metadata with fewer decimals, but not fewer than none. */
  public TokenMetadata dropDecimals(int dropped) {
    return new TokenMetadata(
        name, symbol, decimals.stream().map(all -> Math.max(0, all - dropped)).findFirst());
  }

  /** Returns the names of the unknown fields, out of "name", "symbol" and "decimals". */
  public List<String> missing() {
    List<String> missing = new ArrayList<>();
    if (name.isEmpty()) {
      missing.add("name");
    }
    if (symbol.isEmpty()) {
      missing.add("symbol");
    }
    if (decimals.isEmpty()) {
      missing.add("decimals");
    }
    return missing;
  }

  /**
   * Describes the first difference between {@code given} and this metadata, as in "18 decimals, but
   * X has 6". Fields that are unknown in either are ignored. Returns empty if there is no
   * difference.
   *
   * @param owner the name for the source of this metadata, "X" in the example
   */
  public Optional<String> mismatch(TokenMetadata given, String owner) {
    String but = ", but " + owner + " has ";
    if (decimals.isPresent() && given.decimals.isPresent() && !decimals.equals(given.decimals)) {
      return Optional.of(given.decimals.getAsInt() + " decimals" + but + decimals.getAsInt());
    }
    if (differ(symbol, given.symbol)) {
      return Optional.of("the symbol " + quoted(given.symbol) + but + quoted(symbol));
    }
    return differ(name, given.name)
        ? Optional.of("the name " + quoted(given.name) + but + quoted(name))
        : Optional.empty();
  }

  private static boolean differ(String one, String other) {
    return !one.isEmpty() && !other.isEmpty() && !one.equals(other);
  }

  /**
   * Returns whether the name and symbol can be given to a wrapped token unchanged: they have no
   * invisible characters or outer spaces, and at most 64 bytes each.
   */
  public boolean isRegistrable() {
    return fit(name).equals(name) && fit(symbol).equals(symbol);
  }

  /** Describes the name, symbol and decimals for a transaction plan. */
  public String describe() {
    return "name "
        + quoted(name)
        + ", symbol "
        + quoted(symbol)
        + ", "
        + (decimals.isPresent() ? Integer.toString(decimals.getAsInt()) : "no")
        + " decimals";
  }

  private static String quoted(String text) {
    return '"' + sanitize(text) + '"';
  }

  /**
   * Formats an amount, given in the smallest unit, in whole tokens without rounding, as in "1.5
   * USDT". If the decimals are unknown, the amount stays in the smallest unit.
   */
  public String format(BigInteger units) {
    String shown = fit(symbol);
    // A symbol such as "000 USDT" must not read as part of the amount or of the sentence.
    if (!shown.isEmpty() && !PLAIN_SYMBOL.matcher(shown).matches()) {
      shown = quoted(shown.replace('"', '?'));
    }
    if (decimals.isEmpty()) {
      return units + " smallest units" + (shown.isEmpty() ? "" : " of " + shown);
    }
    return Amounts.format(units, decimals.getAsInt()) + " " + (shown.isEmpty() ? "tokens" : shown);
  }

  /** Formats an amount that keeps changing, rounded down like a {@link Currency#balance}. */
  public String brief(BigInteger units) {
    int scale = decimals.orElse(0);
    return format(
        new BigDecimal(new Currency("", scale).brief(units)).movePointRight(scale).toBigInteger());
  }

  /**
   * Formats an amount with its token's identity, as in "1.5 USDT (asset 7)": symbols are not
   * unique.
   */
  public String format(BigInteger units, String identity) {
    return format(units) + " (" + identity + ")";
  }

  /**
   * Makes an untrusted name safe to display: truncates it, and removes invisible characters that
   * could reorder or hide adjacent text.
   */
  public static String sanitize(String name) {
    StringBuilder letters = new StringBuilder();
    INVISIBLE
        .matcher(name)
        .replaceAll("")
        .codePoints()
        .limit(CODE_POINTS_MAX)
        .forEach(letters::appendCodePoint);
    return letters.toString();
  }
}
