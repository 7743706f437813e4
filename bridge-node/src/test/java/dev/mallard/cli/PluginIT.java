package dev.mallard.cli;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.mallard.fixture.TestPorts;
import java.io.IOException;
import java.io.InputStream;
import java.net.URI;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.TimeUnit;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Builds the example plug-in as a third party would, and runs it in the unmodified tarball. */
final class PluginIT {
  private static final String SECRET = "hunter2";

  @TempDir private Path folder = Path.of("");
  private final List<Process> nodes = new ArrayList<>();

  @AfterEach
  void stop() throws InterruptedException {
    for (Process node : nodes) {
      node.destroyForcibly().waitFor();
    }
  }

  @Test
  void aJdbcLedgerPluginDeliversAMessage() throws Exception {
    run(0, "tar", "-xzf", System.getProperty("mallard.tarball"), "--strip-components", "1");
    assertTrue(mallard(2, "ledger", "describe", url(1)).contains("schemes are file, http, https"));
    Path broken = Files.writeString(folder.resolve("plugins/broken.jar"), "no zip");
    assertTrue(mallard(2, "ledger", "describe", url(1)).contains("broken.jar is not a readable"));
    Files.delete(broken);
    try (Stream<Path> built = Files.list(buildExample())) {
      for (Path jar : built.toList()) {
        Files.copy(jar, folder.resolve("plugins").resolve(jar.getFileName()));
      }
    }

    List<Integer> ports = Stream.generate(TestPorts::free).limit(4).toList();
    for (int id = 1; id <= 2; id++) {
      String endpoint = "127.0.0.1:" + ports.get(id - 1);
      String output =
          mallard(
              0,
              "ledger",
              "init",
              url(id),
              "--id=" + id,
              "--endpoint=" + endpoint,
              "--remote=" + (3 - id) + "@127.0.0.1:" + ports.get(2 - id),
              "--listen-host=127.0.0.1",
              "--api-port=" + ports.get(id + 1),
              "--dir=n" + id);
      String key = output.substring(output.indexOf("0x"), output.indexOf("0x") + 42);
      mallard(0, "ledger", "members", url(id), "--id=" + id, "--member=" + key + "@" + endpoint);
      Files.writeString(folder.resolve(id + ".toml"), mallard(0, "ledger", "describe", url(id)));
    }
    for (int id = 1; id <= 2; id++) {
      mallard(0, "ledger", "connect", url(id), (3 - id) + ".toml");
      nodes.add(start("n" + id + ".log", launcher(), "run", "--config=n" + id + "/node.toml"));
    }
    mallard(0, "ledger", "send", url(1), "--to=2", "--text=hello from a table");

    long deadline = System.nanoTime() + TimeUnit.MINUTES.toNanos(3);
    while (!text("2.db").contains("hello from a table")) {
      assertTrue(System.nanoTime() < deadline, text("n1.log") + text("n2.log"));
      assertFalse(nodes.getLast().waitFor(100, TimeUnit.MILLISECONDS), text("n2.log"));
    }
    URI rest = URI.create("http://127.0.0.1:" + ports.get(3) + "/v1/status");
    try (InputStream response = rest.toURL().openStream()) {
      String status = new String(response.readAllBytes(), StandardCharsets.UTF_8);
      assertTrue(status.contains("jdbc:sqlite:"), status);
      String shown =
          status + text("n1.log") + text("n2.log") + mallard(0, "ledger", "status", url(2));
      assertFalse(shown.contains(SECRET), shown);
    }
  }

  private String url(int id) {
    return "jdbc:sqlite:" + folder.resolve(id + ".db") + "?busy_timeout=20000&password=" + SECRET;
  }

  /** Builds the example plug-in and returns the folder with its jars. */
  private Path buildExample() throws Exception {
    ExternalBuild build = new ExternalBuild("plugin", folder);
    build.addBuilt("contracts-abi", "stake-registry", "chain-connectors");
    return build.packageExample("chain-connectors/examples/jdbc-ledger").resolve("target/plugins");
  }

  private String launcher() {
    return folder.resolve("bin/mallard").toString();
  }

  private String mallard(int exitCode, String... arguments) throws Exception {
    return run(
        exitCode,
        Stream.concat(Stream.of(launcher()), Stream.of(arguments)).toArray(String[]::new));
  }

  private String run(int exitCode, String... command) throws Exception {
    Process process = start("output", command);
    boolean isDone = process.waitFor(10, TimeUnit.MINUTES);
    process.destroyForcibly();
    assertTrue(isDone, text("output"));
    assertEquals(exitCode, process.exitValue(), text("output"));
    return text("output");
  }

  private Process start(String output, String... command) throws IOException {
    ProcessBuilder builder = new ProcessBuilder(command).directory(folder.toFile());
    builder.environment().put("MALLARD_JAVA_OPTIONS", "-Djava.io.tmpdir=" + folder);
    return builder
        .redirectErrorStream(true)
        .redirectOutput(folder.resolve(output).toFile())
        .start();
  }

  private String text(String file) throws IOException {
    return Files.readString(folder.resolve(file), StandardCharsets.ISO_8859_1);
  }
}
