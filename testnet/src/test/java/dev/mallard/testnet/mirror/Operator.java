package dev.mallard.testnet.mirror;

import static dev.mallard.fixture.Waiter.EXPENSIVE_POLL_INTERVAL;
import static dev.mallard.fixture.Waiter.waitForProcess;

import dev.mallard.testnet.harness.process.CommandResult;
import java.io.IOException;
import java.time.Duration;
import java.util.concurrent.atomic.AtomicReference;
import org.junit.jupiter.api.function.Executable;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.json.JsonMapper;

/** Runs {@code mallard} commands in this process, and waits for their effects. */
public final class Operator {
  private static final Duration TIMEOUT = Duration.ofMinutes(3);

  private Operator() {}

  /** Runs a command that must succeed, and returns its output. */
  public static String mallard(String... arguments) throws IOException {
    return CommandResult.mallard((Object[]) arguments).orThrow();
  }

  /**
   * Returns the part of {@code mirror status --json} that describes the connection from the given
   * etcd cluster to its only remote cluster.
   */
  static JsonNode link(Site site) {
    String status = CommandResult.mallard("mirror", "status", "--json", site.ledger()).output();
    return JsonMapper.shared().readTree(status).requiredAt("/chains/0/links/0");
  }

  /**
   * Retries assertions until they pass. On a timeout, throws an error whose cause is their last
   * failure.
   */
  public static void eventually(String description, Executable assertions) {
    AtomicReference<Throwable> last = new AtomicReference<>();
    try {
      waitForProcess(
          description,
          TIMEOUT,
          EXPENSIVE_POLL_INTERVAL,
          () -> {
            try {
              assertions.execute();
              return true;
            } catch (Throwable notYet) {
              last.set(notYet);
              return false;
            }
          });
    } catch (AssertionError timeout) {
      throw new AssertionError("timed out: " + description, last.get());
    }
  }
}
