package dev.mallard.testnet.app;

import dev.mallard.testnet.demo.report.ProgressView;
import dev.mallard.testnet.demo.report.Report;
import dev.mallard.testnet.localnet.LocalNetwork;
import dev.mallard.testnet.localnet.NetworkStarter;
import dev.mallard.testnet.localnet.node.JavaCommand;
import dev.mallard.testnet.localnet.state.NetworkPlan;
import java.io.IOException;
import java.io.PrintWriter;
import java.nio.file.Files;
import java.nio.file.Path;
import org.jspecify.annotations.Nullable;

/**
 * Runs each scenario on a new local network. If a scenario fails, its network's folder is kept for
 * the logs.
 */
final class ScenarioRunner {
  private final PrintWriter out;
  private final NetworkShutdownHook hook;
  private final ProgressView view;
  private final @Nullable Path json;
  private final boolean isKept;
  private String epilogue = "";

  /** A demo or benchmark that runs on a network whose nodes are ready. */
  interface Scenario {
    Report play(LocalNetwork network, ProgressView view) throws IOException;
  }

  ScenarioRunner(PrintWriter out, PrintWriter err, @Nullable Path json, boolean isKept) {
    this.out = out;
    this.hook = new NetworkShutdownHook(err);
    this.view = new ProgressView(out, DevCommand.isTerminal(), System::currentTimeMillis);
    this.json = json;
    this.isKept = isKept;
  }

  Report play(NetworkPlan plan, Scenario scenario) throws IOException {
    return play(plan, JavaCommand.MAIN, scenario);
  }

  /** Plays a scenario on nodes that start with the given main class. */
  Report play(NetworkPlan plan, String main, Scenario scenario) throws IOException {
    try {
      LocalNetwork network = NetworkStarter.start(plan, main, view, hook::guard);
      String down = " with ./mallard testnet down --dir " + plan.folder().root() + "\n";
      String logs = "Logs are in " + plan.folder().logs() + "; remove them" + down;
      Report report;
      try {
        report = scenario.play(network, view);
      } catch (IOException | RuntimeException failure) {
        out.print(network.isClosed() ? "" : logs);
        out.flush();
        network.close();
        throw failure;
      }
      if (isKept) {
        epilogue += "The network is still running; stop it" + down;
        return report;
      }
      network.close();
      if (report.isHeld()) {
        plan.folder().remove();
      } else {
        epilogue += logs;
      }
      return report;
    } finally {
      hook.release();
    }
  }

  /** Prints the report, saves it as JSON if requested, and returns the exit code. */
  int finish(Report report) throws IOException {
    out.println();
    report.lines().forEach(out::println);
    out.println();
    if (json != null) {
      Files.writeString(json, report.toJson());
      out.println("written to " + json);
    }
    out.println(report.isHeld() ? "All checks passed." : "Some checks FAILED.");
    out.print(epilogue);
    out.flush();
    return DevCommand.exitCode(report.isHeld());
  }
}
