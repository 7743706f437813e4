package dev.mallard.testnet.commands.watch;

import static dev.mallard.fixture.Waiter.waitForProcess;

import dev.mallard.fixture.StubHttpServer;
import dev.mallard.testnet.harness.TestBridge;
import dev.mallard.testnet.harness.process.ChildProcess;
import dev.mallard.testnet.scenarios.demo.forgery.WatcherProcess;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.Callable;
import java.util.stream.Stream;

/**
 * Writes a sample data folder by running a real watcher. While its webhook was failing, the watcher
 * has seen a rate limit change, proven a forgery and paused the forged payout.
 */
final class WatcherSample {
  private WatcherSample() {}

  /** Writes two chain files and the watcher's folder {@code data} into the given empty folder. */
  public static void main(String[] args) throws Exception {
    Path folder = Path.of(args[0]);
    try (TestBridge bridge = new TestBridge(folder, 2);
        StubHttpServer webhook = unavailableServer()) {
      bridge.transfer(bridge.a, 5_000, TestBridge.HOLDER);
      bridge.relay(bridge.a);
      try (WatcherProcess watcher =
          start(
              folder,
              "--webhook=" + webhook.url(),
              "--key=" + bridge.b.key,
              "--at=" + bridge.b.id,
              "--pause-unchecked=never",
              "--head-age-max=0",
              "--audit-interval=2")) {
        await(watcher, watcher::isUpToDate);
        bridge.limitPayouts(bridge.b);
        await(watcher, () -> watcher.alert("change").isPresent());
        bridge.transfer(bridge.a, 1, TestBridge.HOLDER);
        bridge.deliver(bridge.a, List.of(bridge.forged(bridge.a, 2, 9_000)));
        await(watcher, () -> watcher.alert("forged_payouts").isPresent());
        await(
            watcher,
            () -> watcher.alert("mismatch").isPresent() && watcher.lacksAlert("not_paused"));
        watcher.process().killNow();
      }
    }
  }

  /** Starts a watcher of all chains whose files are in the folder. */
  static WatcherProcess start(Path folder, String... options) throws IOException {
    try (Stream<Path> files = Files.list(folder)) {
      List<String> arguments =
          Stream.concat(
                  files
                      .map(file -> file.getFileName().toString())
                      .filter(name -> name.matches("[0-9]+[.]toml"))
                      .sorted(),
                  Stream.of(options))
              .toList();
      return WatcherProcess.start(
          folder,
          arguments.stream().filter(word -> word.endsWith(".toml")).map(folder::resolve).toList(),
          arguments,
          command -> ChildProcess.start("watcher", command, folder, folder.resolve("log")));
    }
  }

  static StubHttpServer unavailableServer() throws IOException {
    return StubHttpServer.start(
        "/",
        exchange -> {
          try (exchange) {
            exchange.sendResponseHeaders(503, -1);
          }
        });
  }

  static void await(WatcherProcess watcher, Callable<Boolean> condition) {
    waitForProcess(watcher.process()::logTail, Duration.ofMinutes(2), condition);
  }
}
