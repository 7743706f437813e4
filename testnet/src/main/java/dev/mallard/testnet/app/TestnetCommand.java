package dev.mallard.testnet.app;

import dev.mallard.cli.common.ChainName;
import dev.mallard.cli.common.ExitCode;
import dev.mallard.cli.common.JsonOption;
import dev.mallard.operations.evm.client.Wallet;
import dev.mallard.testnet.harness.LocalNetwork;
import dev.mallard.testnet.harness.NetworkProcesses;
import dev.mallard.testnet.harness.chain.AlgodChain;
import dev.mallard.testnet.harness.chain.CometChain;
import dev.mallard.testnet.harness.chain.EtcdChain;
import dev.mallard.testnet.harness.state.NetworkFolder;
import dev.mallard.testnet.harness.state.NetworkPlan;
import dev.mallard.testnet.harness.state.NetworkShutdown;
import dev.mallard.testnet.harness.state.NetworkState;
import dev.mallard.text.Report;
import java.io.IOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import org.web3j.crypto.Credentials;
import org.web3j.utils.Numeric;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/**
 * Implements {@code mallard testnet}, which manages local networks that keep running until they are
 * explicitly stopped.
 */
@Command(
    name = "testnet",
    description = "Manage a local network of chains and bridge nodes, and inject faults.",
    subcommands = {
      AttackCommand.class,
      BurstCommand.class,
      PartitionCommand.class,
      HealCommand.class,
      StakeCommand.class,
      ChurnCommand.class
    },
    synopsisSubcommandLabel = "COMMAND")
final class TestnetCommand extends DevCommand {
  private static final int SAMPLE_SECONDS_MAX = 3600;
  private static final String NAMES = "Process names, as `mallard testnet status` shows them.";

  @Override
  public Integer call() {
    command().usage(out());
    return ExitCode.OK;
  }

  @Command(
      name = "up",
      description = "Start a network and wait until every node is ready.",
      mixinStandardHelpOptions = true)
  int up(@Mixin FolderOption folder, @Mixin StartOptions start) throws IOException {
    NetworkPlan plan = parseOrUsageError(() -> start.plan(folder.folder()));
    LocalNetwork network = runner().up(plan);
    new NetworkTable(NetworkStatus.of(network, Duration.ZERO)).lines().forEach(out()::println);
    println("");
    if (network.state().ledgers().isEmpty()) {
      DappText.lines(network.state()).forEach(out()::println);
      println("");
      println("Send a transfer:        ./mallard transfer --amount 1 --wait" + folder.flag());
    } else if (network.state().ledgers().getFirst().isComet()) {
      NetworkState.Side comet = network.state().ledgers().getFirst();
      String to = "--chain=" + network.state().others(comet).getFirst().chainId();
      List<String> send = CometChain.command(comet.chainNodeOf(0), "send hello", to);
      println("Send (docs/integrate/COMETBFT.md): " + String.join(" ", send));
    } else {
      printLedgers(network.state().ledgers());
    }
    return done("Stop it:                ./mallard testnet down" + folder.flag());
  }

  private void printLedgers(List<NetworkState.Side> ledgers) {
    println("Ledgers (docs/operate/ETCD.md):");
    for (NetworkState.Side side : ledgers) {
      println("  chain " + side.chainId() + "   " + side.rpcUrl());
      println("    " + String.join(" ", EtcdChain.ctl(side.chainNodeOf(0), "put KEY VALUE")));
    }
    println("");
    String first = ledgers.getFirst().rpcUrl();
    println(
        ledgers.size() == 1
            ? ("Publish keys:           ./mallard ledger publish " + first)
                + " --contract ADDRESS --out out/ --in in/"
            : ("Mirror the first:       ./mallard mirror start --primary " + first)
                + (" --copy " + ledgers.getLast().rpcUrl() + " --unfenced"));
  }

  @Command(
      name = "status",
      description = "List the processes; exit with 1 if any has stopped or is unhealthy.",
      mixinStandardHelpOptions = true)
  int status(
      @Mixin FolderOption folder,
      @Option(
              names = "--seconds",
              paramLabel = "N",
              defaultValue = "0",
              description = "Measure the nodes' CPU usage for N seconds (default: no measurement).")
          int seconds,
      @Mixin JsonOption json)
      throws IOException {
    Duration sample =
        Duration.ofSeconds(requireInRange("--seconds", seconds, 0, SAMPLE_SECONDS_MAX));
    NetworkStatus status = NetworkStatus.of(folder.network(), sample);
    return json.render(
        Report.of(new NetworkTable(status).lines(), NetworkJson.of(status), status.isHealthy()));
  }

  @Command(
      name = "kill",
      description = {
        "Kill processes without a graceful shutdown (kill -9).",
        "Bridge nodes, as in node-31337-2, and chain nodes, as in chain-71001-2."
      },
      mixinStandardHelpOptions = true)
  int kill(
      @Mixin FolderOption folder,
      @Parameters(arity = "1..*", paramLabel = "NODE", description = NAMES) List<String> names)
      throws IOException {
    for (NetworkProcesses.Controls process : processes(folder, names)) {
      process.kill().run();
    }
    return done("killed " + String.join(", ", names));
  }

  @Command(
      name = "restart",
      description = "Restart processes, stopping any that are still running.",
      mixinStandardHelpOptions = true)
  int restart(
      @Mixin FolderOption folder,
      @Parameters(arity = "1..*", paramLabel = "NODE", description = NAMES) List<String> names)
      throws IOException {
    for (NetworkProcesses.Controls process : processes(folder, names)) {
      process.restart().run();
    }
    return done("restarted " + String.join(", ", names));
  }

  @Command(
      name = "halt",
      description = "Halt a chain, preserving its blocks; the bridge nodes keep running.",
      mixinStandardHelpOptions = true)
  int halt(
      @Mixin FolderOption folder,
      @Parameters(
              paramLabel = "CHAIN",
              converter = ChainName.class,
              description = "Chain name or id, such as 31337.")
          long chain)
      throws IOException {
    LocalNetwork network = folder.network();
    network.haltChain(side(network, chain));
    return done("chain " + chain + " is halted; resume it with ./mallard testnet resume " + chain);
  }

  @Command(name = "resume", description = "Resume a halted chain.", mixinStandardHelpOptions = true)
  int resume(
      @Mixin FolderOption folder,
      @Parameters(
              paramLabel = "CHAIN",
              converter = ChainName.class,
              description = "Chain name or id, such as 31337.")
          long chain)
      throws IOException {
    LocalNetwork network = folder.network();
    network.resumeChain(side(network, chain));
    return done("chain " + chain + " has resumed");
  }

  /**
   * Returns the kill and restart controls of the named processes. An unknown name causes a usage
   * error here, before any process is affected.
   */
  private List<NetworkProcesses.Controls> processes(FolderOption folder, List<String> names)
      throws IOException {
    NetworkProcesses processes = new NetworkProcesses(folder.network());
    return parseOrUsageError(() -> names.stream().map(processes::find).toList());
  }

  private int side(LocalNetwork network, long chain) {
    return network.state().sides().indexOf(parseOrUsageError(() -> network.state().side(chain)));
  }

  @Command(
      name = "down",
      description = "Stop every process of a network and remove its files.",
      mixinStandardHelpOptions = true)
  int down(@Mixin FolderOption option) throws IOException {
    NetworkFolder folder = option.folder();
    return done(
        NetworkShutdown.down(folder)
            .map(count -> "stopped " + count + " processes and removed " + folder.root())
            .orElse("no network in " + folder.root()));
  }

  /**
   * Formats the URLs, contract addresses and test account that a developer needs to try a dapp on a
   * local network.
   */
  static final class DappText {
    private DappText() {}

    static List<String> lines(NetworkState state) {
      Credentials user = Wallet.testCredentials(NetworkPlan.USER);
      List<String> lines = new ArrayList<>();
      String page = state.sides().getFirst().nodes().getFirst().restUrl();
      lines.add("In a browser (docs/hold/PAGE.md):  " + page);
      lines.add("For dapps (docs/integrate/DAPPS.md):");
      for (NetworkState.Side side : state.sides()) {
        lines.add("  chain " + side.chainId() + "   " + side.rpcUrl());
        if (side.isAlgorand()) {
          lines.addAll(applications(side));
          continue;
        }
        NetworkState.Contracts contracts = side.deployed();
        lines.add("    outbox       " + contracts.outbox());
        lines.add("    inbox        " + contracts.inbox());
        lines.add("    token bridge " + contracts.bridge());
        lines.add("    test token   " + contracts.token() + "  mint(address,uint256)");
      }
      lines.add("  test account, funded on every chain (its key is public):");
      lines.add("    address      " + user.getAddress());
      if (state.hasAlgorand()) {
        lines.add("    on Algorand  " + AlgodChain.testAccount(NetworkPlan.USER).address());
      }
      lines.add(
          "    key          "
              + Numeric.toHexStringWithPrefixZeroPadded(user.getEcKeyPair().getPrivateKey(), 64));
      return lines;
    }

    private static List<String> applications(NetworkState.Side side) {
      NetworkState.Applications ids = side.applications().orElseThrow();
      return List.of(
          "    API token in " + AlgodChain.tokenFile(side.chainNodeOf(0)),
          "    outbox       " + ids.outbox(),
          "    inbox        " + ids.inbox());
    }
  }
}
