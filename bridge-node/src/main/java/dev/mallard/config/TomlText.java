package dev.mallard.config;

import dev.mallard.chain.Mistake;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.tomlj.Toml;
import org.tomlj.TomlParseError;
import org.tomlj.TomlParseOptions;
import org.tomlj.TomlParseResult;
import org.tomlj.TomlVersion;

/** Parses untrusted TOML, and reports each syntax error as a {@link Mistake} with a remedy. */
public final class TomlText {
  private static final String REMEDY = "correct the TOML syntax";
  private static final int ERRORS_SHOWN_MAX = 20;

  /**
   * Accepts only TOML 1.0, because the same files are also read by tools that know no later
   * version.
   */
  private static final TomlParseOptions OPTIONS =
      TomlParseOptions.defaults().withVersion(TomlVersion.V1_0_0).withMaxNestingDepth(16);

  private static final Pattern LONE_CR = Pattern.compile("\r(?!\n)");
  private static final Pattern ODD_SPACE = Pattern.compile("[\\p{Z}\\p{Cf}\\p{Cc}&&[^ \\t]]");
  private static final Pattern CURLY_QUOTE = Pattern.compile("[‘’“”„«»]");

  private TomlText() {}

  /**
   * Redacts single-quoted text of four or more characters from a parser message. Such text is
   * copied from the input, and may be a secret.
   */
  private static String redactQuotes(String message) {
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
   * @return the parsed document, or empty if it has a syntax error or is nested too deeply
   */
  public static Optional<TomlParseResult> parse(String text, List<Mistake> errors) {
    // TOML does not allow a lone CR as a line end.
    String toml = LONE_CR.matcher(text).replaceAll("\n");
    TomlParseResult parsed = Toml.parse(toml, OPTIONS);
    for (TomlParseError error : parsed.errors().stream().limit(ERRORS_SHOWN_MAX).toList()) {
      int line = error.position().line();
      String message = redactQuotes(String.valueOf(error.getMessage()));
      errors.add(new Mistake("line " + line, message, remedy(toml, line)));
    }
    return parsed.hasErrors() ? Optional.empty() : Optional.of(parsed);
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
