package dev.mallard.testnet.app;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.PrintWriter;
import java.io.StringWriter;
import java.util.stream.Stream;
import tools.jackson.databind.DeserializationFeature;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.json.JsonMapper;

/** Runs commands with {@code --json}, and checks their reports. */
final class JsonReport {
  private JsonReport() {}

  /**
   * Runs a command with {@code --json} and returns its report. Asserts the exit code, and that
   * standard output is exactly one JSON object.
   */
  static JsonNode of(int exitCode, String... arguments) {
    String[] all = Stream.concat(Stream.of(arguments), Stream.of("--json")).toArray(String[]::new);
    StringWriter out = new StringWriter();
    StringWriter err = new StringWriter();
    int code =
        MallardTestnet.commandLineFor(all)
            .setOut(new PrintWriter(out))
            .setErr(new PrintWriter(err))
            .execute(all);
    assertEquals(exitCode, code, () -> String.join(" ", all) + "\n" + out + err);
    JsonNode report =
        JsonMapper.shared()
            .reader()
            .with(DeserializationFeature.FAIL_ON_TRAILING_TOKENS)
            .readTree(out.toString());
    assertTrue(report.isObject(), out::toString);
    return report;
  }

  /**
   * Asserts values in a report. Each expectation has the form {@code /pointer=value}, where the
   * value is JSON text with single quotes in place of double quotes.
   */
  static void assertHas(JsonNode report, String... expected) {
    for (String pair : expected) {
      String[] parts = pair.split("=", 2);
      assertEquals(
          parts[1].replace('\'', '"'),
          report.at(parts[0]).toString(),
          () -> parts[0] + " in " + report);
    }
  }
}
