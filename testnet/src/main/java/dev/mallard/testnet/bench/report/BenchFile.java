package dev.mallard.testnet.bench.report;

import dev.mallard.chain.AtomicFile;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.LinkOption;
import java.nio.file.Path;
import java.util.List;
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
    save(JSON.writeValueAsString(report) + "\n", file);
  }

  /** Replaces the text of a report's file. */
  public static void save(String text, Path file) throws IOException {
    if (Files.isRegularFile(file, LinkOption.NOFOLLOW_LINKS)) {
      // An interruption must not destroy the measurements that are already saved.
      AtomicFile.write(file, text);
    } else {
      Files.writeString(file, text);
    }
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
        if (row instanceof ObjectNode fields) {
          fields.putIfAbsent("bundles", fields.stringNode(""));
          fields.putIfAbsent("boundMegabytes", fields.numberNode(0));
          fields.putIfAbsent("rounds", fields.arrayNode());
        }
      }
      if (!(report instanceof ObjectNode root) || root.isEmpty()) {
        throw new IOException(file + " is not a 'mallard bench' report");
      }
      List.of("realPathRounds", "notes", "failures")
          .forEach(added -> root.putIfAbsent(added, root.arrayNode()));
      return JSON.readValue(JSON.writeValueAsBytes(report), BenchReport.class);
    } catch (JacksonException e) {
      throw new IOException(
          file + " is not a 'mallard bench' report: " + e.getOriginalMessage(), e);
    }
  }
}
