package dev.mallard.testnet.web;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.mallard.testnet.harness.process.Checkout;
import java.io.IOException;
import java.nio.channels.FileChannel;
import java.nio.channels.FileLock;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.Map;
import java.util.concurrent.TimeUnit;

/** Runs the test scripts in {@code bridge-node/web}. */
final class BrowserTests {
  private static final int MINUTES_MAX = 9;

  private final Path web = Checkout.find("bridge-node/web").orElseThrow();
  private final Path log;

  /** Checks that the browser starts. The profiles "system" and "clients" install it. */
  BrowserTests(Path temp) throws IOException, InterruptedException {
    log = temp.resolve("log");
    // The first start unpacks the browser, which tests in other JVMs share.
    try (FileChannel file =
            FileChannel.open(
                Path.of("target/browser.lock"),
                StandardOpenOption.CREATE,
                StandardOpenOption.WRITE);
        FileLock _ = file.lock()) {
      run(Map.of(), "node", "test/browser.mjs");
    }
  }

  /** Runs a command, asserts that it succeeds, and returns its output. */
  String run(Map<String, String> environment, String... command)
      throws IOException, InterruptedException {
    ProcessBuilder builder = new ProcessBuilder(command).directory(web.toFile());
    builder.redirectErrorStream(true).redirectOutput(log.toFile());
    builder.environment().putAll(environment);
    Process process = builder.start();
    try {
      boolean hasEnded = process.waitFor(MINUTES_MAX, TimeUnit.MINUTES);
      String output = Files.readString(log).strip();
      assertTrue(hasEnded, output);
      assertEquals(0, process.exitValue(), output);
      return output;
    } finally {
      process.destroy();
    }
  }
}
