package dev.mallard.config;

import dev.mallard.chain.Mistake;
import java.util.List;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.function.UnaryOperator;
import org.apache.tuweni.toml.Toml;
import org.apache.tuweni.toml.TomlParseResult;

/** TOML from outside. What the parser can't read, or stumbles over, is a {@link Mistake}. */
public final class TomlText {
  private static final String REMEDY = "correct the TOML syntax";
  private static final int ERRORS_SHOWN_MAX = 20;

  private TomlText() {}

  /** The parser quotes what it stumbled over, which may be a secret: longer quotes are left out. */
  public static String withoutQuotes(String message) {
    return message.replaceAll("(?s)'[^']{4,}'", "'…'");
  }

  /** A string as TOML writes it. */
  public static String quoted(String text) {
    return '"' + text.replace("\\", "\\\\").replace("\"", "\\\"") + '"';
  }

  /**
   * Parses a document.
   *
   * @param mistakes where what is wrong is noted, all of it
   * @param shown applied to each message of the parser, which quotes what it read
   * @return empty if anything is wrong with the syntax
   */
  public static Optional<TomlParseResult> parse(
      String toml, List<Mistake> mistakes, UnaryOperator<String> shown) {
    OptionalInt deep = TomlNesting.firstTooDeep(toml);
    if (deep.isPresent()) {
      mistakes.add(
          new Mistake(
              "line " + deep.getAsInt(),
              Setting.NOT_SHOWN,
              "nest lists, tables and keys at most " + TomlNesting.DEPTH_MAX + " deep"));
      return Optional.empty();
    }
    try {
      TomlParseResult parsed = Toml.parse(toml);
      parsed.errors().stream()
          .limit(ERRORS_SHOWN_MAX)
          .forEach(error ->
              mistakes.add(
                  new Mistake(
                      "line " + error.position().line(),
                      shown.apply(String.valueOf(error.getMessage())),
                      REMEDY)));
      return parsed.hasErrors() ? Optional.empty() : Optional.of(parsed);
    } catch (AssertionError
        | StackOverflowError
        | RuntimeException stumbled) { // of the parser itself
      mistakes.add(
          new Mistake(
              "a string",
              Mistake.NOTHING,
              REMEDY + ": the parser gave up, as it does on a backslash that starts no escape"));
      return Optional.empty();
    }
  }
}
