package dev.mallard.testnet.app;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.PrintWriter;
import java.io.StringWriter;
import java.util.stream.Stream;
import tools.jackson.databind.DeserializationFeature;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.json.JsonMapper;

/** What a command prints with {@code --json}. */
final class JsonReport {
  private JsonReport() {}

  /** Asserts the exit code, and that standard output is one JSON object and nothing else. */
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

  /** Asserts values as JSON text, each written as {@code /pointer=value}. */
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
