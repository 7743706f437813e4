package dev.mallard.cli.governance;

import static dev.mallard.operations.family.chain.ChainNames.chainLabel;

import dev.mallard.chain.model.Payout;
import dev.mallard.cli.common.BridgeOptions;
import dev.mallard.cli.common.ChainName;
import dev.mallard.cli.common.CommandSupport;
import dev.mallard.cli.common.ExitCode;
import dev.mallard.cli.common.TransactionOptions;
import dev.mallard.config.input.PastedText;
import dev.mallard.keys.AccountKey;
import dev.mallard.operations.family.Deployment;
import dev.mallard.operations.family.Families;
import dev.mallard.operations.family.Planner;
import dev.mallard.operations.family.chain.ChainDescriptor;
import dev.mallard.operations.family.model.Plan;
import dev.mallard.operations.family.model.pause.NotGuardianException;
import dev.mallard.operations.family.model.pause.Part;
import dev.mallard.operations.flow.recover.PauseSwitch;
import dev.mallard.operations.flow.send.Execution;
import dev.mallard.text.Plural;
import java.io.IOException;
import java.math.BigInteger;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.ITypeConverter;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.TypeConversionException;

/**
 * The options and logic shared by {@code mallard pause} and {@code mallard resume}: selects the
 * chains and contracts, and pauses or resumes them.
 */
final class PauseOptions extends CommandSupport {

  @Option(
      names = "--at",
      paramLabel = "CHAIN",
      converter = ChainName.class,
      description =
          "The name or ID of the chain with the contracts (default: every known chain on which --key is the"
              + " guardian).")
  private @Nullable Long at;

  @Option(
      names = "--with",
      paramLabel = "CHAIN",
      converter = ChainName.class,
      description =
          "Only the traffic with this chain, by name or ID (default: with all connected chains).")
  private @Nullable Long with;

  @Option(
      names = "--contract",
      paramLabel = "NAME",
      split = ",",
      converter = PartConverter.class,
      description =
          "TokenBridge, Inbox or Outbox (default: pause the TokenBridge, resume all three)."
              + " Algorand has one switch for all three.")
  private List<Part> parts = List.of();

  @Mixin private BridgeOptions bridge = new BridgeOptions();
  @Mixin private TransactionOptions options = new TransactionOptions();

  private Optional<ResumeGuard> guard = Optional.empty();
  private boolean isAnyGuarded;
  private boolean hasOtherGuardian;
  private boolean hasFailed;

  /** Parses a contract's name, ignoring case and hyphens. */
  static final class PartConverter implements ITypeConverter<Part> {
    @Override
    public Part convert(String text) {
      return Stream.of(Part.values())
          .filter(part -> part.toString().equalsIgnoreCase(PastedText.trim(text).replace("-", "")))
          .findFirst()
          .orElseThrow(() ->
              new TypeConversionException("'" + text + "': write TokenBridge, Inbox or Outbox"));
    }
  }

  int pause() throws IOException {
    return apply(/* pauses= */ true);
  }

  int resume(ResumeGuard check) throws IOException {
    guard = Optional.of(check);
    return apply(/* pauses= */ false);
  }

  /**
   * Pauses or resumes the selected contracts, and returns the exit code. If one chain fails, the
   * remaining chains are processed anyway, so that an emergency pause takes effect wherever it can.
   */
  private int apply(boolean pauses) throws IOException {
    require(at == null || !at.equals(with), "--at and --with name the same chain");
    List<ChainDescriptor> files =
        bridge.descriptorsAt(at).stream()
            .filter(file -> with == null || file.id().value() != with)
            .toList();
    if (files.isEmpty()) {
      throw new IOException(
          "only the file of the remote chain (--with) was found: give the local chain's file with"
              + " --chain");
    }
    List<ChainDescriptor> selected = withChosenSwitches(files);
    AccountKey key = options.openAccount();
    for (ChainDescriptor file : selected) {
      try {
        apply(pauses, openChains().open(file).as(key));
      } catch (IOException failure) {
        fail(file.label() + ": " + failure.getMessage());
      }
    }
    // An exported transaction has already ended this account's pauses. That counts as success, even
    // if the only pauses left are other guardians'.
    isAnyGuarded |= !pauses && options.executor().hasExecutedExport();
    boolean lacksRole = hasOtherGuardian && (at != null || !isAnyGuarded);
    if (hasFailed || lacksRole) {
      return ExitCode.FAILED;
    }
    return options.executor().exportedFile().isPresent() ? ExitCode.UNFINISHED : ExitCode.OK;
  }

  /**
   * Leaves out, with a warning, the chains that cannot pause the contracts named by {@code
   * --contract} separately, because one switch controls all their contracts.
   */
  private List<ChainDescriptor> withChosenSwitches(List<ChainDescriptor> files) {
    if (parts.isEmpty()) {
      return files;
    }
    Set<Part> chosen = Set.copyOf(parts);
    List<ChainDescriptor> able =
        files.stream().filter(file -> Families.of(file).pausedWith(chosen).equals(chosen)).toList();
    for (ChainDescriptor file : files) {
      if (!able.contains(file)) {
        String reason = file.label() + " has one switch for all its contracts";
        require(!able.isEmpty(), reason + ": omit --contract");
        warn(reason + ", so --contract skips it");
      }
    }
    return able;
  }

  private void apply(boolean pauses, Planner planner) throws IOException {
    ChainDescriptor file = planner.deployment().file();
    Map<PauseSwitch, Plan> plans = new LinkedHashMap<>();
    List<PauseSwitch> selected = new ArrayList<>();
    for (PauseSwitch pauseSwitch : switches(pauses, planner.deployment())) {
      if (!pauses && !pauseSwitch.read().isActive()) {
        continue;
      }
      selected.add(pauseSwitch);
      try {
        plans.put(pauseSwitch, planner.setPaused(pauseSwitch.part(), pauseSwitch.remote(), pauses));
        isAnyGuarded = true;
      } catch (NotGuardianException other) {
        hasOtherGuardian = true;
        println(
            "Not "
                + (pauses ? "paused" : "resumed")
                + " for "
                + chainLabel(pauseSwitch.remote())
                + " on "
                + file.label()
                + ": "
                + other.getMessage());
      } catch (IOException refused) {
        fail(String.valueOf(refused.getMessage()));
      }
    }
    if (selected.isEmpty()) {
      println("There is no pause to end on " + file.label() + ".");
    }
    if (!pauses) {
      List<PauseSwitch> refused = refused(planner.deployment(), List.copyOf(plans.keySet()));
      refused.forEach(plans::remove);
      selected.removeAll(refused);
      warnOfPayouts(file, selected.stream().filter(PauseSwitch::holdsPayouts).toList());
    }
    if (plans.isEmpty()) {
      return;
    }
    Plan plan = plans.values().stream().reduce(Plan::and).orElseThrow();
    if (pauses && !plan.descriptions().isEmpty()) {
      println(
          "A pause ends within 7 days. The next must wait nine times its length, and at least 9"
              + " hours.");
    }
    Execution result = options.executor().execute(plan);
    hasFailed |= result instanceof Execution.Declined;
    if (result.isDone()) {
      for (PauseSwitch element : plans.keySet()) {
        println(element.state());
      }
    }
  }

  /**
   * Returns the pauses that must not end because they may hold back a forgery, and prints why. The
   * pauses for one remote chain are refused or allowed together.
   */
  private List<PauseSwitch> refused(Deployment chain, List<PauseSwitch> ending) {
    List<PauseSwitch> refused = new ArrayList<>();
    for (BigInteger remote : ending.stream().map(PauseSwitch::remote).distinct().toList()) {
      List<PauseSwitch> group = ending.stream().filter(one -> one.remote().equals(remote)).toList();
      List<Part> ended = group.stream().map(PauseSwitch::part).toList();
      try {
        guard.orElseThrow().check(chain, remote, ended, bridge.findDescriptors());
      } catch (IOException refusal) {
        fail(String.valueOf(refusal.getMessage()));
        refused.addAll(group);
      }
    }
    return refused;
  }

  /**
   * Warns of the delayed payouts that can be released once a pause ends. It reads only the paying
   * chain, and a failure to list them does not keep the guardian from resuming.
   */
  private void warnOfPayouts(ChainDescriptor file, List<PauseSwitch> resumed) {
    if (resumed.isEmpty()) {
      return;
    }
    String advice =
        ". Once the pause ends, any account can release those that are due: see `mallard release --list`";
    try {
      List<Payout> waiting = openChains().open(file).tokenBridge().payoutsOf(Payout.Selection.ALL);
      for (PauseSwitch pauseSwitch : resumed) {
        long count =
            waiting.stream()
                .filter(payout -> payout.remote() == pauseSwitch.remote().longValue())
                .count();
        if (count > 0) {
          warn(
              Plural.of(count, "delayed payout")
                  + (" from "
                      + chainLabel(pauseSwitch.remote())
                      + (count == 1 ? " waits" : " wait"))
                  + (" on " + file.label() + advice));
        }
      }
    } catch (IOException unreadable) {
      warn(
          ("the delayed payouts on " + file.label() + " could not be counted (")
              + (unreadable.getMessage() + ")" + advice));
    }
  }

  private List<PauseSwitch> switches(boolean pauses, Deployment chain) throws IOException {
    List<Part> defaults = pauses ? List.of(Part.TOKEN_BRIDGE) : List.of(Part.values());
    List<PauseSwitch> switches =
        PauseSwitch.all(chain, parts.isEmpty() ? defaults : parts.stream().distinct().toList())
            .stream()
            .filter(pauseSwitch -> with == null || pauseSwitch.remote().longValue() == with)
            .toList();
    if (switches.isEmpty()) {
      throw new IOException(
          "it is not connected to " + (with == null ? "any chain" : chainLabel(with)));
    }
    return switches;
  }

  private void fail(String reason) {
    hasFailed = true;
    err().println("mallard: " + reason);
  }
}
