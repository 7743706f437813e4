package dev.mallard.config;

import dev.mallard.chain.Mistake;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.function.UnaryOperator;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.apache.tuweni.toml.Toml;
import org.apache.tuweni.toml.TomlParseResult;

/**
 * Parses untrusted TOML. Syntax errors and parser crashes are reported as a {@link Mistake}
 * (configuration error) instead of being thrown.
 */
public final class TomlText {
  private static final String REMEDY = "correct the TOML syntax";
  private static final int ERRORS_SHOWN_MAX = 20;

  private static final Pattern LONE_CR = Pattern.compile("\r(?!\r?\n)");
  private static final Pattern ODD_SPACE = Pattern.compile("[\\p{Z}\\p{Cf}&&[^ ]]");
  private static final Pattern CURLY_QUOTE = Pattern.compile("[‘’“”„«»]");

  private TomlText() {}

  /**
   * Redacts single-quoted text of four or more characters from a parser message. Such text is
   * copied from the input, and may be a secret.
   */
  public static String redactQuotes(String message) {
    return message.replaceAll("(?s)'[^']{4,}'", "'…'");
  }

  /**
   * Returns the text in double quotes for a TOML file, with backslashes, quotes and control
   * characters escaped.
   */
  public static String quoted(String text) {
    StringBuilder quoted = new StringBuilder("\"");
    for (int i = 0; i < text.length(); i++) {
      char c = text.charAt(i);
      if (c == '\\' || c == '"') {
        quoted.append('\\').append(c);
      } else if (Character.isISOControl(c)) {
        quoted.append(String.format(Locale.ROOT, "\\u%04X", (int) c));
      } else {
        quoted.append(c);
      }
    }
    return quoted.append('"').toString();
  }

  /**
   * Parses a document, whose lines may end with LF, CR LF or CR.
   *
   * @param errors the list to which syntax errors are added
   * @param redact redacts each parser message, which quotes the input
   * @return the parsed document, or empty if it has a syntax error, is nested too deeply or crashes
   *     the parser
   */
  public static Optional<TomlParseResult> parse(
      String text, List<Mistake> errors, UnaryOperator<String> redact) {
    // The parser does not treat a lone CR as a line end, so a comment in such a file would extend
    // to the end of the file. Convert lone CRs to LFs.
    String toml = LONE_CR.matcher(text).replaceAll("\n");
    OptionalInt deep = TomlNesting.firstTooDeep(toml);
    if (deep.isPresent()) {
      errors.add(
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
              errors.add(
                  new Mistake(
                      "line " + error.position().line(),
                      redact.apply(String.valueOf(error.getMessage())),
                      remedy(toml, error.position().line()))));
      return parsed.hasErrors() ? Optional.empty() : Optional.of(parsed);
    } catch (AssertionError
        | StackOverflowError
        | RuntimeException crash) { // The parser itself failed.
      errors.add(
          new Mistake(
              "a string",
              Mistake.NOTHING,
              REMEDY + ": parsing failed, possibly because of an invalid backslash escape"));
      return Optional.empty();
    }
  }

  /**
   * Returns the remedy for a syntax error in a line. Points out copy-and-paste artefacts that the
   * parser's message does not show: code fences, typographic quotes and invisible characters.
   */
  private static String remedy(String toml, int lineNumber) {
    String line = toml.lines().skip(Math.max(0, lineNumber - 1)).findFirst().orElse("");
    Matcher space = ODD_SPACE.matcher(line);
    if (line.strip().startsWith("```")) {
      return "remove this Markdown code fence";
    }
    if (CURLY_QUOTE.matcher(line).find()) {
      return REMEDY + ": the line has typographic quotes, and TOML takes only straight ones";
    }
    return space.find()
        ? String.format(
            Locale.ROOT,
            "%s: the line has U+%04X, a special space or invisible character",
            REMEDY,
            space.group().codePointAt(0))
        : REMEDY;
  }
}
