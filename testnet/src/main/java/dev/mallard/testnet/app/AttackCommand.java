package dev.mallard.testnet.app;

import dev.mallard.cli.common.ExitCode;
import dev.mallard.testnet.harness.LocalNetwork;
import dev.mallard.testnet.scenarios.attack.Attack;
import dev.mallard.testnet.scenarios.attack.Attack.Attacker;
import dev.mallard.testnet.scenarios.attack.AttackReport;
import dev.mallard.testnet.scenarios.attack.AttackResult;
import dev.mallard.testnet.scenarios.attack.AttackRun;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** Implements {@code mallard testnet attack}. */
@Command(
    name = "attack",
    description = {
      "Attack the nodes of a running network, and report how they respond.",
      "Honest transfers continue during the attacks. Exits with 0 only if all nodes withstood them."
    })
final class AttackCommand extends DevCommand {
  private static final int SECONDS_MAX = 3600;

  /**
   * The time that the network has to recover after an attack ends. {@link AttackRun} allows more
   * time after an attack by a funded account.
   */
  private static final Duration RECOVERY = Duration.ofSeconds(10);

  @Mixin private FolderOption folder = new FolderOption();

  @Parameters(
      paramLabel = "NAME",
      description = "Attacks to run, one after the other (default: all).")
  private List<String> names = new ArrayList<>();

  @Option(names = "--list", description = "List the attacks without running any.")
  private boolean list;

  @Option(
      names = "--seconds",
      paramLabel = "N",
      defaultValue = "10",
      description = "Duration of each attack (default: ${DEFAULT-VALUE}).")
  private int seconds;

  @Option(
      names = "--all-at-once",
      description = {
        "Run the attacks concurrently. Without NAME, omits the attacks by a funded account, whose"
            + " paid messages legitimately delay others."
      })
  private boolean allAtOnce;

  @Option(names = "--json", paramLabel = "FILE", description = "Also write the result as JSON.")
  private @Nullable Path json;

  @Override
  public Integer call() throws IOException {
    List<Attack> attacks = selectedAttacks();
    if (list) {
      AttackReport.list(attacks).forEach(out()::println);
      return ExitCode.OK;
    }
    requireInRange("--seconds", seconds, 1, SECONDS_MAX);
    checkWritable("--json", json);
    return exitCode(runner().finish(run(attacks), json));
  }

  private List<Attack> selectedAttacks() {
    List<Attack> all = Attack.all();
    for (String name : names) {
      require(
          all.stream().anyMatch(attack -> attack.name().equals(name)),
          "there is no attack '" + name + "'; see ./mallard testnet attack --list");
    }
    return all.stream()
        .filter(attack ->
            names.isEmpty()
                ? !allAtOnce || attack.attacker() != Attacker.ACCOUNT
                : names.contains(attack.name()))
        .toList();
  }

  private AttackReport run(List<Attack> attacks) throws IOException {
    List<AttackResult> results = new ArrayList<>();
    LocalNetwork network = LocalNetwork.adopt(folder.folder()).requireEvmContracts();
    Duration time = Duration.ofSeconds(seconds);
    try (AttackRun run = new AttackRun(network, out()::println, RECOVERY)) {
      run.measureBaseline();
      if (allAtOnce) {
        results.add(run.run("all at once", attacks, time));
      } else {
        for (Attack attack : attacks) {
          results.add(run.run(attack.name(), List.of(attack), time));
        }
      }
      return new AttackReport(results, run.restore());
    }
  }
}
