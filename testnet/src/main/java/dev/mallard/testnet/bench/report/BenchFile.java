package dev.mallard.testnet.bench.report;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import tools.jackson.core.JacksonException;
import tools.jackson.databind.DeserializationFeature;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.SerializationFeature;
import tools.jackson.databind.json.JsonMapper;
import tools.jackson.databind.node.ObjectNode;

/** Reads and writes a report as JSON, with the field names of {@link BenchReport}. */
public final class BenchFile {
  private static final JsonMapper JSON =
      JsonMapper.builder()
          .enable(SerializationFeature.INDENT_OUTPUT)
          .enable(DeserializationFeature.FAIL_ON_MISSING_CREATOR_PROPERTIES)
          .enable(DeserializationFeature.FAIL_ON_NULL_CREATOR_PROPERTIES)
          .build();

  private BenchFile() {}

  /** Writes the report, replacing any existing file. */
  public static void write(BenchReport report, Path file) throws IOException {
    Files.writeString(file, JSON.writeValueAsString(report) + "\n");
  }

  /**
   * Reads a report that {@link #write} has written.
   *
   * @throws IOException if the file is unreadable or holds anything else; the message names the
   *     file
   */
  public static BenchReport read(Path file) throws IOException {
    try {
      JsonNode report = JSON.readTree(Files.readAllBytes(file));
      for (JsonNode row : report.findParents("guarantees")) {
        if (row instanceof ObjectNode fields && !fields.has("bundles")) {
          fields.put("bundles", "");
        }
      }
      return JSON.readValue(JSON.writeValueAsBytes(report), BenchReport.class);
    } catch (JacksonException e) {
      throw new IOException(
          file + " is not a 'mallard bench' report: " + e.getOriginalMessage(), e);
    }
  }
}
