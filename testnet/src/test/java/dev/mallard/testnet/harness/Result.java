package dev.mallard.testnet.harness;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertNotEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.mallard.cli.common.ExitCode;
import java.util.List;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;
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

  /**
   * Asserts that a set-up command has either finished, or has done its part and waits for another
   * administrator.
   */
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

  /** Asserts that an array of the JSON report has an item with all of the values. */
  public Result hasItem(String array, String... expected) {
    assertTrue(
        isInArray(array, expected),
        () -> List.of(expected) + " is not in " + array + " of " + this);
    return this;
  }

  /** Asserts that an array of the JSON report has no item with all of the values. */
  public Result lacksItem(String array, String... values) {
    assertFalse(
        isInArray(array, values), () -> List.of(values) + " is in " + array + " of " + this);
    return this;
  }

  private boolean isInArray(String pointer, String... values) {
    JsonNode array = json().at(pointer);
    assertTrue(array.isArray(), () -> pointer + " is not an array in " + this);
    return array
        .valueStream()
        .anyMatch(item ->
            Stream.of(values).map(Expectation::parse).allMatch(value -> value.holdsIn(item)));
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
   * value is JSON text with single quotes in place of double quotes. An empty value asserts that
   * the field is absent.
   */
  public static void assertHas(JsonNode report, String... expected) {
    for (String pair : expected) {
      Expectation value = Expectation.parse(pair);
      assertEquals(value.json(), value.actual(report), () -> value.pointer() + " in " + report);
    }
  }

  private record Expectation(String pointer, String json) {
    static Expectation parse(String pair) {
      String[] parts = pair.split("=", 2);
      return new Expectation(parts[0], parts[1].replace('\'', '"'));
    }

    String actual(JsonNode report) {
      return report.at(pointer).toString();
    }

    boolean holdsIn(JsonNode report) {
      return json.equals(actual(report));
    }
  }
}
