package dev.mallard.testnet.app;

import static dev.mallard.fixture.Waiter.EXPENSIVE_POLL_INTERVAL;
import static dev.mallard.fixture.Waiter.waitForProcess;
import static dev.mallard.testnet.harness.Cli.mallard;
import static dev.mallard.testnet.harness.Result.assertContains;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;

import dev.mallard.testnet.harness.Result;
import dev.mallard.testnet.harness.process.CommandResult;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.regex.Pattern;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Tests {@code mallard testnet} with etcd clusters, using the commands that it prints. */
@Tag("system")
final class EtcdTestnetTest {
  private static final Duration TIMEOUT = Duration.ofMinutes(2);

  @TempDir private Path temp = Path.of("");

  @AfterEach
  void stopNetwork() {
    onNetwork(0, "testnet down");
  }

  @Test
  void mirrorSurvivesKillsRestartsAndHalts() throws IOException {
    String up = onNetwork(0, "testnet up --chains etcd,etcd --members 1").text();
    List<String> etcdctl = findAll(up, "(\\S+ ctl \\S+) put KEY VALUE");
    mallard(findAll(up, "\\./mallard (mirror start .*)").getFirst()).succeeds();
    assertIsMirrored(etcdctl, "before");
    onNetwork(0, "message 1-2-1").prints("executed");

    for (String command :
        List.of(
            "testnet burst",
            "testnet churn",
            "testnet attack",
            "testnet stake node-1-0 2",
            "transfer --amount 1")) {
      String refusal = onNetwork(1, command).text();
      assertContains(refusal, "this command needs contracts");
      assertEquals(1, refusal.lines().count(), refusal);
    }

    onNetwork(0, "testnet kill chain-1-0 node-2-0");
    mallard("testnet status", "--dir", folder(), "--json")
        .fails()
        .has(
            "/chainNodes/0/state='down'",
            "/chainNodes/1/state='runs'",
            "/nodes/0/reachable=true",
            "/nodes/1/reachable=false");
    onNetwork(0, "testnet restart chain-1-0 node-2-0");
    onNetwork(0, "testnet halt 2");
    onNetwork(0, "testnet resume 2");
    assertIsMirrored(etcdctl, "after");
    waitForProcess(
        () -> "a healthy status\n" + mallard("testnet status", "--dir", folder()).text(),
        TIMEOUT,
        EXPENSIVE_POLL_INTERVAL,
        () -> mallard("testnet status --dir " + folder()).code() == 0);

    onNetwork(0, "testnet down").prints("stopped 4 processes");
    assertFalse(Files.exists(folder()));
  }

  private static void assertIsMirrored(List<String> etcdctl, String value) throws IOException {
    CommandResult.run(words(etcdctl.getFirst() + " put key " + value)).orThrow();
    List<String> get = words(etcdctl.getLast() + " get key --print-value-only");
    waitForProcess(
        "the mirror to hold the value " + value,
        TIMEOUT,
        EXPENSIVE_POLL_INTERVAL,
        () -> CommandResult.run(get).output().equals(value));
  }

  private Path folder() {
    return temp.resolve("network");
  }

  private Result onNetwork(int expected, String command) {
    return mallard(command + " --dir " + folder()).expect(expected);
  }

  private static List<String> words(String command) {
    return List.of(command.split(" ", -1));
  }

  private static List<String> findAll(String text, String pattern) {
    return Pattern.compile(pattern).matcher(text).results().map(match -> match.group(1)).toList();
  }
}
