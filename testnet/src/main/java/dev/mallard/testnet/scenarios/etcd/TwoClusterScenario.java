package dev.mallard.testnet.scenarios.etcd;

import dev.mallard.testnet.harness.LocalNetwork;
import dev.mallard.testnet.harness.node.JavaCommand;
import dev.mallard.testnet.harness.node.JvmOptions;
import dev.mallard.testnet.harness.process.CommandResult;
import dev.mallard.testnet.scenarios.ProgressView;
import dev.mallard.testnet.scenarios.Report;
import dev.mallard.testnet.scenarios.demo.report.Scorecard;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;

/** The base class of demos and benchmarks that run on a network of two etcd clusters. */
public abstract class TwoClusterScenario {
  final LocalNetwork network;
  final ProgressView view;
  final Scorecard report;
  final EtcdCluster primary;
  final EtcdCluster copy;

  TwoClusterScenario(LocalNetwork network, ProgressView view, Scorecard report) throws IOException {
    this.network = network;
    this.view = view;
    this.report = report;
    this.primary = new EtcdCluster(network, 0);
    this.copy = new EtcdCluster(network, 1);
  }

  abstract void run() throws IOException;

  /**
   * Runs the scenario, closes the cluster connections and returns the report. It can be called only
   * once.
   */
  public final Report play() throws IOException {
    try (primary;
        copy) {
      run();
      return report;
    }
  }

  /**
   * Runs a {@code mallard} command, and shows it with its output. An argument that is a cluster is
   * passed as its URL and shown as its id.
   */
  CommandResult mallard(Object... arguments) {
    List<String> shown = new ArrayList<>();
    List<Object> passed = new ArrayList<>();
    for (Object argument : arguments) {
      shown.add(String.valueOf(argument instanceof EtcdCluster cluster ? cluster.id() : argument));
      passed.add(argument instanceof EtcdCluster cluster ? cluster.ledger() : argument);
    }
    CommandResult result = CommandResult.mallard(passed.toArray());
    view.onCommand(String.join(" ", shown), result.output());
    return result;
  }

  /**
   * Starts the bridge nodes of both clusters with the JVM options that are used in production, and
   * waits until they are ready.
   */
  void startInstalledNodes() throws IOException {
    view.onStep("starting the nodes as `mallard run` does, and warming them up");
    primary.startInstalledNodes();
    copy.startInstalledNodes();
    primary.awaitReady();
    copy.awaitReady();
  }

  /** Begins a benchmark's section of the report, and names the JVM options of its nodes. */
  void beginBenchmark(String title) throws IOException {
    report.section(title + ", " + primary.sizeLabel());
    report.note("Nodes: " + JvmOptions.ofNode(JavaCommand.INSTALLED).describe());
  }

  /** Stops the replication of etcd keys between the two clusters, on both sides. */
  void unshare() throws IOException {
    for (EtcdCluster cluster : List.of(primary, copy)) {
      CommandResult.mallard("ledger", "unshare", cluster.ledger(), "--accept=unpromoted-copy")
          .orThrow();
    }
  }
}
