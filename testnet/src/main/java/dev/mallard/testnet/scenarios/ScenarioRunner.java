package dev.mallard.testnet.scenarios;

import dev.mallard.testnet.harness.LocalNetwork;
import dev.mallard.testnet.harness.NetworkStarter;
import dev.mallard.testnet.harness.process.Await;
import dev.mallard.testnet.harness.process.Parallel;
import dev.mallard.testnet.harness.process.ShutdownHook;
import dev.mallard.testnet.harness.state.NetworkFolder;
import dev.mallard.testnet.harness.state.NetworkPlan;
import java.io.IOException;
import java.io.PrintWriter;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.Consumer;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;

/**
 * Starts the local network of a demo or a benchmark, and cleans up after it. A successful run
 * removes the network's folder, and a failed one keeps it for the logs. If the JVM is terminated
 * during a run (Ctrl-C, SIGTERM), the network is stopped and its folder is removed.
 *
 * <p>An attack uses a network that is already running, and so only has its report printed here.
 */
public final class ScenarioRunner {
  private static final Duration REMOVAL_TIMEOUT = Duration.ofSeconds(2);

  private final PrintWriter out;
  private final PrintWriter err;
  private final ProgressView view;
  private String epilogue = "";

  /** A demo or benchmark that runs on a network whose nodes are ready. */
  public interface Scenario {
    Report play(LocalNetwork network, ProgressView view) throws IOException;
  }

  /** Starts a network, and passes it to {@code onCreated} before its first process starts. */
  public interface Starter {
    LocalNetwork start(Consumer<LocalNetwork> onCreated) throws IOException;
  }

  /**
   * Creates a runner whose progress lines count seconds from now.
   *
   * @param isTerminal whether {@code out} supports ANSI escape sequences
   */
  public ScenarioRunner(PrintWriter out, PrintWriter err, boolean isTerminal) {
    this.out = out;
    this.err = err;
    this.view = new ProgressView(out, isTerminal, System::currentTimeMillis);
  }

  /** Starts a network that outlives this process. */
  public LocalNetwork up(NetworkPlan plan) throws IOException {
    Starter starter = onCreated -> NetworkStarter.start(plan, out::println, onCreated);
    return run(starter, network -> network, /* isKept= */ true, _ -> true);
  }

  /**
   * Plays a scenario and shows its progress. Pass the report to {@link #finish}.
   *
   * @param main the nodes' main class
   * @param isKept whether the network keeps running after the scenario has returned its report
   */
  public Report play(NetworkPlan plan, String main, boolean isKept, Scenario scenario)
      throws IOException {
    String down = " with ./mallard testnet down --dir " + plan.folder().root() + "\n";
    String logs = "Logs are in " + plan.folder().logs() + "; remove them" + down;
    Report report =
        run(
            onCreated -> NetworkStarter.start(plan, main, view, onCreated),
            network -> {
              try {
                return scenario.play(network, view);
              } catch (IOException | RuntimeException failure) {
                out.print(network.isClosed() ? "" : logs);
                out.flush();
                throw failure;
              }
            },
            isKept,
            Report::isHeld);
    if (isKept) {
      epilogue += "The network is still running; stop it" + down;
    } else if (!report.isHeld()) {
      epilogue += logs;
    }
    return report;
  }

  /**
   * Prints a report, and saves it as JSON if a file is given. Returns whether its checks passed.
   */
  public boolean finish(Report report, @Nullable Path json) throws IOException {
    out.println();
    report.lines().forEach(out::println);
    out.println();
    if (json != null) {
      Files.writeString(json, report.toJson());
      out.println("written to " + json);
    }
    out.println(report.verdict());
    out.print(epilogue);
    out.flush();
    return report.isHeld();
  }

  /**
   * Runs one round of a benchmark that has its own report, and prints nothing.
   *
   * @param folder the folder in which the starter creates the network
   * @throws IOException if the start or the round fails; the message says where the logs are
   */
  public <T> T measure(NetworkFolder folder, Starter starter, Parallel.Task<LocalNetwork, T> round)
      throws IOException {
    try {
      return run(starter, round, /* isKept= */ false, _ -> true);
    } catch (IOException failed) {
      throw new IOException(
          ShutdownHook.isShuttingDown()
              ? "stopped"
              : failed.getMessage() + "; the logs are in " + folder.logs(),
          failed);
    }
  }

  private <T> T run(
      Starter starter, Parallel.Task<LocalNetwork, T> work, boolean isKept, Predicate<T> isSuccess)
      throws IOException {
    AtomicReference<Optional<LocalNetwork>> created = new AtomicReference<>(Optional.empty());
    try (ShutdownHook _ = new ShutdownHook(() -> created.get().ifPresent(this::abort))) {
      LocalNetwork network = starter.start(starting -> created.set(Optional.of(starting)));
      T result;
      try {
        result = work.apply(network);
      } catch (Throwable failure) {
        network.close();
        throw failure;
      }
      if (!isKept) {
        network.close();
        if (isSuccess.test(result)) {
          network.folder().remove();
        }
      }
      return result;
    }
  }

  private void abort(LocalNetwork network) {
    NetworkFolder folder = network.folder();
    err.println("stopping the network in " + folder.root());
    network.close();
    // The removal is retried, because other threads keep running during JVM shutdown and may
    // still write files to the folder.
    Await.failure(REMOVAL_TIMEOUT, Await.POLL, () -> tryRemove(folder))
        .filter(error -> !error.isEmpty())
        .ifPresent(error -> err.println("cannot remove " + folder.root() + error));
  }

  private static boolean tryRemove(NetworkFolder folder) throws IOException {
    folder.remove();
    return !Files.exists(folder.logs());
  }
}
