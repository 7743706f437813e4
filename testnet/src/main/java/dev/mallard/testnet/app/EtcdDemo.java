package dev.mallard.testnet.app;

import dev.mallard.testnet.demo.ProgressView;
import dev.mallard.testnet.etcd.ContractDemo;
import dev.mallard.testnet.etcd.EtcdNetwork;
import dev.mallard.testnet.etcd.EtcdReport;
import dev.mallard.testnet.etcd.EtcdScript;
import dev.mallard.testnet.etcd.MirrorDemo;
import dev.mallard.testnet.etcd.ReconcileDemo;
import dev.mallard.testnet.localnet.Await;
import dev.mallard.testnet.localnet.NetworkFolder;
import dev.mallard.testnet.localnet.StartFailedException;
import java.io.IOException;
import java.io.PrintWriter;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.ParameterException;

/** What {@code mallard demo} and {@code mallard bench} do with etcd clusters. */
final class EtcdDemo {
  static final int MEMBERS = 3;

  private static final List<String> OF_TRANSFERS =
      List.of("--stakes", "--transfers", "--halt", "--seed");

  enum App {
    MIRROR,
    RECONCILE
  }

  private EtcdDemo() {}

  /** Empty if no chain is etcd. */
  static Optional<EtcdScript> script(String chains, @Nullable App app, CommandSpec spec) {
    boolean isPair = Set.of("etcd", "etcd,etcd").contains(chains);
    if (app != null && !isPair) {
      throw new ParameterException(spec.commandLine(), "--app goes with --chains etcd,etcd");
    }
    if (!chains.contains("etcd")) {
      if (spec.commandLine().getParseResult().hasMatchedOption("--members")) {
        throw new ParameterException(
            spec.commandLine(), "--members is for etcd; other chains take --stakes");
      }
      return Optional.empty();
    }
    if (!isPair && !Set.of("etcd,evm", "evm,etcd").contains(chains)) {
      throw new ParameterException(
          spec.commandLine(), "--chains '" + chains + "': with etcd write etcd,etcd or etcd,evm");
    }
    for (String option : OF_TRANSFERS) {
      if (spec.commandLine().getParseResult().hasMatchedOption(option)) {
        throw new ParameterException(
            spec.commandLine(),
            option + " is for chains that transfer tokens: leave it out with etcd");
      }
    }
    if (!isPair) {
      return Optional.of(network -> new ContractDemo(network).run());
    }
    return Optional.of(
        app == App.RECONCILE
            ? network -> new ReconcileDemo(network).run()
            : network -> new MirrorDemo(network).run());
  }

  /** Returns the exit code. The folder stays if something has failed. */
  static int play(
      EtcdScript script,
      int members,
      NetworkFolder folder,
      @Nullable Path json,
      boolean isKept,
      CommandSpec spec)
      throws IOException, StartFailedException {
    if (members != MEMBERS && members != 5) {
      throw new ParameterException(
          spec.commandLine(), "--members " + members + " is neither 3 nor 5");
    }
    OutputFile.check(spec, "--json", json);
    if (!folder.isAbsentOrEmpty()) {
      throw new StartFailedException(
          "the folder "
              + folder.root()
              + " is not empty; name another with --dir FOLDER, or empty it");
    }
    PrintWriter out = spec.commandLine().getOut();
    NetworkHook hook = new NetworkHook(spec.commandLine().getErr());
    boolean isHeld = false;
    try (EtcdNetwork network =
        new EtcdNetwork(
            folder,
            members,
            new ProgressView(out, /* terminal= */ false, System::currentTimeMillis))) {
      hook.guard(folder, network::close);
      EtcdReport report = script.play(network);
      report.lines().forEach(out::println);
      if (json != null) {
        Files.writeString(json, report.toJson());
      }
      isHeld = report.isHeld();
      if (isKept) {
        out.println(
            "All runs on in "
                + folder.root()
                + " until Ctrl-C; the nodes' node.toml name the members.");
        out.flush();
        Await.until(Duration.ofDays(365), Duration.ofSeconds(1), () -> false);
      }
    } finally {
      hook.release();
      if (isHeld) {
        folder.remove();
      } else if (Files.exists(folder.logs())) {
        out.println("Logs are in " + folder.logs());
      }
      out.flush();
    }
    return isHeld ? Exit.OK : Exit.FAILED;
  }
}
