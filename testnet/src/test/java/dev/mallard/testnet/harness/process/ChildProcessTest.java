package dev.mallard.testnet.harness.process;

import static dev.mallard.fixture.Waiter.waitForProcess;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

final class ChildProcessTest {
  @TempDir private Path temp = Path.of("");

  @Test
  void aMissingProgramIsReportedByName() {
    StartFailedException failed =
        assertThrows(
            StartFailedException.class,
            () ->
                ChildProcess.start(
                    "chain 7", List.of("/no/such/program"), temp, temp.resolve("log")));
    assertTrue(String.valueOf(failed.getMessage()).startsWith("chain 7 could not be started"));
  }

  @Test
  void outputIsWrittenToTheLog() throws IOException {
    ChildProcess echo =
        ChildProcess.start("echo", List.of("echo", "hello"), temp, temp.resolve("log"));
    waitForProcess("echo to exit", Duration.ofSeconds(10), () -> !echo.isAlive());
    assertEquals("hello", echo.logTail());
  }

  @Test
  void aProcessThatIgnoresSigtermIsKilled() throws IOException {
    ChildProcess stubborn =
        ChildProcess.start(
            "stubborn",
            List.of("sh", "-c", "trap '' TERM; echo ready; while :; do sleep 1; done"),
            temp,
            temp.resolve("log"));
    waitForProcess(
        "the process to ignore SIGTERM",
        Duration.ofSeconds(10),
        () -> stubborn.logTail().contains("ready"));
    stubborn.close();
    assertFalse(stubborn.isAlive());
  }
}
