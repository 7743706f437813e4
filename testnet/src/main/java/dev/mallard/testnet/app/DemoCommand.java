package dev.mallard.testnet.app;

import dev.mallard.testnet.harness.LocalNetwork;
import dev.mallard.testnet.harness.node.JavaCommand;
import dev.mallard.testnet.harness.process.Parallel;
import dev.mallard.testnet.harness.state.ChainFamily;
import dev.mallard.testnet.harness.state.NetworkFolder;
import dev.mallard.testnet.harness.state.NetworkPlan;
import dev.mallard.testnet.scenarios.Report;
import dev.mallard.testnet.scenarios.ScenarioRunner;
import dev.mallard.testnet.scenarios.demo.CometDemo;
import dev.mallard.testnet.scenarios.demo.DemoScript;
import dev.mallard.testnet.scenarios.demo.forgery.ForgeryDemo;
import dev.mallard.testnet.scenarios.demo.forgery.RouteDemo;
import dev.mallard.testnet.scenarios.demo.message.MessageOrder;
import dev.mallard.testnet.scenarios.demo.message.MessageWorkload;
import dev.mallard.testnet.scenarios.demo.workload.DemoTraffic;
import dev.mallard.testnet.scenarios.demo.workload.TransferOrder;
import dev.mallard.testnet.scenarios.demo.workload.TransferWorkload;
import dev.mallard.testnet.scenarios.demo.workload.Workload;
import dev.mallard.testnet.scenarios.etcd.ContractDemo;
import dev.mallard.testnet.scenarios.etcd.MirrorDemo;
import dev.mallard.testnet.scenarios.etcd.ReconcileDemo;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;

/** Implements {@code mallard demo}. */
@Command(
    name = "demo",
    description = {
      "Transfer value between chains while nodes are being killed.",
      "Starts two or more chains and one bridge node process per validator, and sends transfers in"
          + " all directions. Meanwhile it kills a validator of each chain, halts one chain,"
          + " partitions a node from its peers, and changes the validator sets. Then it verifies"
          + " the outcome.",
      "With --chains etcd,etcd or etcd,evm, it replicates the keys of real etcd clusters instead;"
          + " that needs Go 1.27.",
      "With --chains cometbft,evm, it exchanges messages and receipts between CometBFT without"
          + " contracts and an EVM chain.",
      "With --chains algorand,evm, it sends tokens and messages under the same faults; that needs algod and goal on the PATH.",
      "Exits with 0 only if all checks pass."
    })
final class DemoCommand extends DevCommand {
  private static final int HALT_SECONDS_MAX = 600;

  @Mixin private StartOptions start = new StartOptions();

  @Option(
      names = "--transfers",
      paramLabel = "N",
      defaultValue = "40",
      description = "Number of transfers (default: ${DEFAULT-VALUE}).")
  private int transfers;

  @Option(
      names = "--messages",
      paramLabel = "N",
      defaultValue = "40",
      description =
          "Number of messages with Algorand, besides those that must fail (default: ${DEFAULT-VALUE}).")
  private int messages;

  @Option(
      names = "--halt",
      paramLabel = "SECONDS",
      defaultValue = "30",
      description = "How long to halt one chain; 0 skips the halt (default: ${DEFAULT-VALUE}).")
  private int haltSeconds;

  @Option(names = "--json", paramLabel = "FILE", description = "Also write the result as JSON.")
  private @Nullable Path json;

  @Option(names = "--keep", description = "Leave the network running.")
  private boolean keep;

  @Option(
      names = "--dir",
      paramLabel = "FOLDER",
      description =
          "Folder of the network (default: a temporary one; with --keep "
              + NetworkFolder.DEFAULT
              + ").")
  private @Nullable Path dir;

  @Option(
      names = "--seed",
      paramLabel = "N",
      defaultValue = "1",
      description = "Random seed for the transfer amounts (default: ${DEFAULT-VALUE}).")
  private long seed;

  @Option(
      names = "--app",
      paramLabel = "APP",
      description = "Application to run between two etcd clusters: mirror (default) or reconcile.")
  private @Nullable App app;

  @Option(
      names = "--forgery",
      description =
          "Instead, let over 2/3 of one chain forge a payout, which `mallard watch` must stop.")
  private boolean isForgery;

  @Option(
      names = "--routes",
      description =
          "Instead, send an issuer's token around three chains over a token route, with gas on"
              + " arrival, and let a forgery take nothing.")
  private boolean isRoutes;

  private enum App {
    MIRROR,
    RECONCILE
  }

  @Override
  public Integer call() throws IOException {
    require(!(isRoutes && isForgery), "give only one of --routes and --forgery");
    if (isRoutes && !isGiven("--chains")) {
      start.setChains("evm,evm,evm");
    }
    NetworkPlan plan = parseOrUsageError(() -> start.plan(folder()));
    long clusters = plan.chains().stream().filter(ChainFamily.ETCD::equals).count();
    require(app == null || clusters == 2, "--app requires --chains etcd,etcd");
    boolean hasAlgorand = plan.chains().contains(ChainFamily.ALGORAND);
    require(hasAlgorand || !isGiven("--messages"), "--messages requires an algorand chain");
    ScenarioRunner.Scenario scenario;
    if (isForgery) {
      require(
          plan.chains().equals(List.of(ChainFamily.EVM, ChainFamily.EVM)),
          "--forgery requires --chains evm,evm");
      refuseWorkloadOptions("--forgery");
      scenario = ForgeryDemo::play;
    } else if (isRoutes) {
      // The demo moves the first chain's clock, which only anvil allows.
      require(
          plan.chains().size() == 3
              && plan.chains().getFirst() == ChainFamily.EVM
              && List.of(ChainFamily.EVM, ChainFamily.ETH).containsAll(plan.chains()),
          "--routes requires --chains evm,evm,evm, or eth in place of the second or third");
      refuseWorkloadOptions("--routes");
      scenario = RouteDemo::play;
      plan = plan.withNodeSettings(RouteDemo.NODE_SETTINGS);
    } else if (hasAlgorand) {
      scenario = messages(plan);
    } else if (plan.chains().contains(ChainFamily.COMETBFT)) {
      refuseTransferOptions("cometbft", "--transfers", "--halt", "--seed");
      scenario = CometDemo::play;
    } else if (clusters == 0) {
      scenario = transfers(plan);
    } else {
      checkEtcdOptions(plan);
      if (clusters == 1) {
        scenario = ContractDemo::play;
      } else if (app == App.RECONCILE) {
        scenario = (network, view) -> new ReconcileDemo(network, view).play();
      } else {
        scenario = (network, view) -> new MirrorDemo(network, view).play();
        plan = plan.with(MirrorDemo.LEDGERS);
      }
    }
    checkWritable("--json", json);
    ScenarioRunner runner = runner();
    Report report = runner.play(keep ? plan : plan.shortLived(), JavaCommand.MAIN, keep, scenario);
    return exitCode(runner.finish(report, json));
  }

  /**
   * Rejects the options that shape the default demo's traffic and faults, for a demo that follows
   * its own fixed script.
   */
  private void refuseWorkloadOptions(String demo) {
    for (String option : List.of("--transfers", "--halt", "--seed")) {
      require(!isGiven(option), "omit " + option + " with " + demo);
    }
  }

  private void refuseTransferOptions(String family, String... options) {
    for (String option : options) {
      require(!isGiven(option), option + " is for networks of EVM chains: omit it with " + family);
    }
  }

  private void checkEtcdOptions(NetworkPlan plan) {
    refuseTransferOptions("etcd", "--transfers", "--halt", "--seed");
    require(
        plan.stakes().chains().stream().allMatch(members -> members.size() > 1),
        "--members must be 3 or 5, because the demo kills a member");
  }

  private ScenarioRunner.Scenario transfers(NetworkPlan plan) {
    List<TransferOrder> orders =
        parseOrUsageError(() -> DemoTraffic.of(transfers, plan.chains().size(), seed));
    return scripted(network -> new TransferWorkload(network, orders));
  }

  private ScenarioRunner.Scenario messages(NetworkPlan plan) {
    refuseTransferOptions("algorand", "--transfers", "--seed");
    requireInRange("--messages", messages, DemoTraffic.TRANSFERS_MIN, DemoTraffic.TRANSFERS_MAX);
    return scripted(
        network -> new MessageWorkload(network, MessageOrder.ofDemo(messages, plan.chains())));
  }

  private ScenarioRunner.Scenario scripted(Parallel.Task<LocalNetwork, Workload> workloads) {
    Duration halt = Duration.ofSeconds(requireInRange("--halt", haltSeconds, 0, HALT_SECONDS_MAX));
    long begin = System.nanoTime();
    return (network, view) -> {
      long startMillis = Duration.ofNanos(System.nanoTime() - begin).toMillis();
      try (Workload workload = workloads.apply(network)) {
        return new DemoScript(network, workload, view, halt, startMillis).run();
      }
    };
  }

  private NetworkFolder folder() {
    if (dir != null) {
      return new NetworkFolder(dir);
    }
    return keep ? new NetworkFolder(Path.of(NetworkFolder.DEFAULT)) : NetworkFolder.temporary();
  }
}
