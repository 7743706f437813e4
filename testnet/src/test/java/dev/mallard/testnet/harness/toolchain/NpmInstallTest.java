package dev.mallard.testnet.harness.toolchain;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import com.sun.net.httpserver.HttpExchange;
import com.sun.net.httpserver.HttpServer;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicInteger;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Runs the build's {@code npm ci} against a registry that stalls in the middle of a tarball. */
@Tag("system")
class NpmInstallTest {
  private final AtomicInteger stallsLeft = new AtomicInteger();
  @TempDir private Path project;
  private HttpServer registry;
  private String url;

  @BeforeEach
  void startRegistry() throws Exception {
    registry = HttpServer.create(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0), 0);
    registry.createContext("/duck.tgz", this::sendTarball);
    registry.start();
    url = "http://127.0.0.1:" + registry.getAddress().getPort();

    Files.writeString(
        Files.createDirectory(project.resolve("package")).resolve("package.json"),
        "{\"name\": \"duck\", \"version\": \"1.0.0\"}");
    run(List.of("tar", "czf", "duck.tgz", "package"), "", 0);
    String manifest = "{\"dependencies\": {\"duck\": \"1.0.0\"}}";
    Files.writeString(project.resolve("package.json"), manifest);
    Files.writeString(
        project.resolve("package-lock.json"),
        String.format(
            Locale.ROOT,
            """
            {"lockfileVersion": 3, "packages": {
              "": %s, "node_modules/duck": {"version": "1.0.0", "resolved": "%s/duck.tgz"}}}
            """,
            manifest,
            url));
  }

  @AfterEach
  void stopRegistry() {
    registry.stop(0);
  }

  @Test
  void retriesStalledDownload() throws Exception {
    stallsLeft.set(1);

    String output = run(Downloads.npmCi(), "5", 0);

    assertTrue(output.contains("did not finish in 5 s (attempt 1 of 4)"), output);
    assertTrue(Files.exists(project.resolve("node_modules/duck/package.json")), output);
  }

  @Test
  void givesUpAndLeavesNoPartialInstallation() throws Exception {
    stallsLeft.set(Integer.MAX_VALUE);

    String output = run(Downloads.npmCi(), "0.25", 1);

    assertTrue(output.contains("did not finish in 2 s (attempt 4 of 4)"), output);
    assertTrue(output.contains("raise MALLARD_DOWNLOAD_SECONDS"), output);
    assertFalse(Files.exists(project.resolve("node_modules")));
  }

  @Test
  void refusesInvalidDeadline() throws Exception {
    String output = run(Downloads.npmCi(), "soon", 2);

    assertTrue(output.contains("MALLARD_DOWNLOAD_SECONDS must be"), output);
  }

  private void sendTarball(HttpExchange exchange) throws IOException {
    byte[] tarball = Files.readAllBytes(project.resolve("duck.tgz"));
    exchange.sendResponseHeaders(200, tarball.length);
    if (stallsLeft.getAndDecrement() > 0) {
      exchange.getResponseBody().write(tarball, 0, tarball.length / 2);
      exchange.getResponseBody().flush();
    } else {
      exchange.getResponseBody().write(tarball);
      exchange.close();
    }
  }

  private String run(List<String> command, String deadlineSeconds, int exitCode) throws Exception {
    Path log = project.resolve("log");
    ProcessBuilder builder = new ProcessBuilder(command).directory(project.toFile());
    Map<String, String> environment = builder.environment();
    // None of the user's registries, proxies or caches.
    environment.keySet().removeIf(name -> name.matches("(?i)npm_config_.*|.*_proxy"));
    environment.put("npm_config_userconfig", project.resolve("npmrc").toString());
    environment.put("npm_config_cache", project.resolve("cache").toString());
    environment.put("npm_config_registry", url);
    environment.put("npm_config_noproxy", "127.0.0.1");
    environment.put("MALLARD_DOWNLOAD_SECONDS", deadlineSeconds);
    Process process = builder.redirectErrorStream(true).redirectOutput(log.toFile()).start();
    try {
      assertTrue(process.waitFor(2, TimeUnit.MINUTES), command + " hangs");
      String output = Files.readString(log);
      assertEquals(exitCode, process.exitValue(), output);
      return output;
    } finally {
      process.descendants().forEach(ProcessHandle::destroyForcibly);
      process.destroyForcibly();
    }
  }
}
