package dev.mallard.testnet.harness;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertNotEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.mallard.cli.common.ExitCode;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import tools.jackson.databind.DeserializationFeature;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.json.JsonMapper;

/**
 * How a command ended. The assertions return the result, so that they can be chained.
 *
 * @param text standard output and standard error together, as a terminal shows them
 */
public record Result(String command, int code, String out, String err, String text) {
  /** The exit code of a process after SIGKILL. */
  public static final int KILLED = 128 + 9;

  /** Asserts the exit code, and that the text has all of the parts. */
  public Result expect(int expected, String... parts) {
    assertEquals(expected, code, this::toString);
    return prints(parts);
  }

  public Result succeeds(String... parts) {
    return expect(0, parts);
  }

  public Result fails(String... parts) {
    return expect(ExitCode.FAILED, parts);
  }

  /** Asserts any exit code but 0. */
  public Result isRefused() {
    assertNotEquals(0, code, this::toString);
    return this;
  }

  /** Asserts that another account must still act. */
  public Result isUnfinished(String... parts) {
    return expect(ExitCode.UNFINISHED, parts);
  }

  /** Asserts that one administrator's turn of a set-up went well, whether or not it is the last. */
  public Result endsTurn() {
    return code == 0 ? this : isUnfinished();
  }

  /** Asserts a usage error, whose parts must be on standard error. */
  public Result isUsageError(String... parts) {
    assertContains(expect(ExitCode.USAGE).err, parts);
    return this;
  }

  public Result prints(String... parts) {
    for (String part : parts) {
      assertTrue(text.contains(part), () -> "\"" + part + "\" is missing in " + this);
    }
    return this;
  }

  public Result omits(String... parts) {
    for (String part : parts) {
      assertFalse(text.contains(part), () -> "\"" + part + "\" occurs in " + this);
    }
    return this;
  }

  /** Asserts values of the JSON report, as {@link #assertHas} does. */
  public Result has(String... expected) {
    assertHas(json(), expected);
    return this;
  }

  public boolean isKilled() {
    return code == KILLED;
  }

  public String find(String regex) {
    return find(text, regex);
  }

  /** Asserts that the pattern occurs in the text, and returns its first group. */
  public static String find(String text, String regex) {
    Matcher found = Pattern.compile(regex).matcher(text);
    assertTrue(found.find(), () -> "\"" + regex + "\" is missing in:\n" + text);
    return found.group(1);
  }

  /** Asserts that standard output is exactly one JSON object, and returns it. */
  public JsonNode json() {
    JsonNode report =
        JsonMapper.shared()
            .reader()
            .with(DeserializationFeature.FAIL_ON_TRAILING_TOKENS)
            .readTree(out);
    assertTrue(report.isObject(), this::toString);
    return report;
  }

  @Override
  public String toString() {
    return "`mallard " + command + "`, which exited with " + code + ":\n" + text;
  }

  public static void assertContains(String text, String... parts) {
    for (String part : parts) {
      assertTrue(text.contains(part), () -> "\"" + part + "\" is missing in:\n" + text);
    }
  }

  /**
   * Asserts values in a report. Each expectation has the form {@code /pointer=value}, where the
   * value is JSON text with single quotes in place of double quotes.
   */
  public static void assertHas(JsonNode report, String... expected) {
    for (String pair : expected) {
      String[] parts = pair.split("=", 2);
      assertEquals(
          parts[1].replace('\'', '"'),
          report.at(parts[0]).toString(),
          () -> parts[0] + " in " + report);
    }
  }
}
