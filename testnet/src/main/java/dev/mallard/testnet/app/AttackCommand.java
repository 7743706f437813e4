package dev.mallard.testnet.app;

import dev.mallard.testnet.attack.Attack;
import dev.mallard.testnet.attack.Attack.Attacker;
import dev.mallard.testnet.attack.AttackResult;
import dev.mallard.testnet.attack.AttackRun;
import dev.mallard.testnet.attack.AttackText;
import dev.mallard.testnet.localnet.LocalNetwork;
import java.io.IOException;
import java.io.PrintWriter;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.Callable;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.ParameterException;
import picocli.CommandLine.Parameters;
import picocli.CommandLine.Spec;

/** {@code mallard testnet attack}. */
@Command(
    name = "attack",
    description = {
      "Attack the nodes of a running network, and report how they respond.",
      "Honest transfers go on meanwhile. Exits with 0 only if all nodes withstood."
    },
    mixinStandardHelpOptions = true)
final class AttackCommand implements Callable<Integer> {
  private static final int SECONDS_MAX = 3600;

  /** "Everything is as before ten seconds after the end." */
  private static final Duration RECOVERY = Duration.ofSeconds(10);

  @Spec private CommandSpec spec = CommandSpec.create();
  @Mixin private FolderOption folder = new FolderOption();

  @Parameters(
      paramLabel = "NAME",
      description = "Attacks to run, one after the other (default: all).")
  private List<String> names = new ArrayList<>();

  @Option(names = "--list", description = "Says which attacks there are, and runs none.")
  private boolean list;

  @Option(
      names = "--seconds",
      paramLabel = "N",
      defaultValue = "10",
      description = "How long each lasts (default: ${DEFAULT-VALUE}).")
  private int seconds;

  @Option(
      names = "--all-at-once",
      description = {
        "Runs them side by side. Without names: all but those of an account,",
        "which pays to make others wait."
      })
  private boolean allAtOnce;

  @Option(names = "--json", paramLabel = "FILE", description = "Writes the result as JSON too.")
  private @Nullable Path json;

  @Override
  public Integer call() throws IOException {
    PrintWriter out = spec.commandLine().getOut();
    List<Attack> attacks = chosen();
    if (list) {
      AttackText.list(attacks).forEach(out::println);
      out.flush();
      return Exit.OK;
    }
    Range.check(spec.commandLine(), "--seconds", seconds, 1, SECONDS_MAX);
    OutputFile.check(spec, "--json", json);
    List<AttackResult> results = new ArrayList<>();
    boolean restored = run(attacks, results, out);
    out.println();
    AttackText.of(results).forEach(out::println);
    Path file = json;
    if (file != null) {
      Files.writeString(file, AttackText.json(results), StandardCharsets.UTF_8);
      out.println("written to " + file);
    }
    boolean held = restored && results.stream().allMatch(AttackResult::isHeld);
    out.println(held ? "The nodes withstood." : "The nodes did NOT withstand.");
    out.flush();
    return held ? Exit.OK : Exit.FAILED;
  }

  private List<Attack> chosen() {
    List<Attack> all = Attack.all();
    for (String name : names) {
      if (all.stream().noneMatch(attack -> attack.name().equals(name))) {
        throw new ParameterException(
            spec.commandLine(),
            "there is no attack '" + name + "'; see ./mallard testnet attack --list");
      }
    }
    return all.stream()
        .filter(attack ->
            names.isEmpty()
                ? !allAtOnce || attack.attacker() != Attacker.ACCOUNT
                : names.contains(attack.name()))
        .toList();
  }

  private boolean run(List<Attack> attacks, List<AttackResult> results, PrintWriter out)
      throws IOException {
    LocalNetwork network = LocalNetwork.adopt(folder.folder()).requireContracts();
    Duration time = Duration.ofSeconds(seconds);
    try (AttackRun run = new AttackRun(network, line -> print(out, line), RECOVERY)) {
      run.prepare();
      if (allAtOnce) {
        results.add(run.run("all at once", attacks, time));
      } else {
        for (Attack attack : attacks) {
          results.add(run.run(attack.name(), List.of(attack), time));
        }
      }
      return run.restore();
    }
  }

  private static void print(PrintWriter out, String line) {
    out.println(line);
    out.flush();
  }
}
