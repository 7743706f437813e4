package dev.mallard.app.cli;

import dev.mallard.certify.BridgeKey;
import dev.mallard.config.Pasted;
import dev.mallard.evm.admin.PauseSwitch;
import dev.mallard.evm.admin.PauseSwitch.Part;
import dev.mallard.evm.client.ChainEnd;
import dev.mallard.evm.client.ChainFile;
import dev.mallard.evm.client.Step;
import dev.mallard.evm.client.TransactionPlan;
import java.io.IOException;
import java.io.PrintWriter;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.Spec;

/** What {@code pause} and {@code resume} share: which switches are meant, and turning them. */
final class PauseOptions {
  @Spec(Spec.Target.MIXEE)
  private CommandSpec spec = CommandSpec.create();

  @Option(
      names = "--at",
      paramLabel = "CHAIN",
      description =
          "The id of the chain whose contracts are meant (default: each one here that --key guards).")
  private @Nullable Long at;

  @Option(
      names = "--with",
      paramLabel = "CHAIN",
      description = "Only the traffic with this chain (default: with all connected chains).")
  private @Nullable Long with;

  @Option(
      names = "--contract",
      paramLabel = "NAME",
      split = ",",
      converter = PartReader.class,
      description =
          "TokenBridge, Inbox or Outbox (default: pause the TokenBridge, resume all three).")
  private List<Part> parts = List.of();

  @Mixin private BridgeOptions bridge = new BridgeOptions();
  @Mixin private TransactionOptions options = new TransactionOptions();

  private boolean isAnyGuarded;
  private boolean isAnyForeign;
  private boolean hasFailed;

  /** A contract's name, in any case. */
  static final class PartReader extends Converters.Reader<Part> {
    @Override
    Part read(String text) {
      return Stream.of(Part.values())
          .filter(part -> part.toString().equalsIgnoreCase(Pasted.trim(text).replace("-", "")))
          .findFirst()
          .orElseThrow(() -> new IllegalArgumentException("write TokenBridge, Inbox or Outbox"));
    }
  }

  /** In an emergency a chain that fails must not keep the others from pausing. The exit code. */
  int turn(boolean pauses, Terminal terminal) throws IOException {
    new Arguments(spec)
        .require(at == null || !at.equals(with), "--at and --with name the same chain");
    List<ChainFile> files =
        bridge.at(at).stream().filter(file -> with == null || file.id().value() != with).toList();
    if (files.isEmpty()) {
      throw new IOException(
          "--with names the remote chain, and only its file is here: give the other's with --chain");
    }
    BridgeKey key = options.open(terminal);
    for (ChainFile file : files) {
      try (ChainEnds chains = new ChainEnds(key)) {
        turn(pauses, chains.open(List.of(file)).getFirst(), terminal);
      } catch (IOException failure) {
        fail("chain " + file.id() + ": " + failure.getMessage());
      }
    }
    spec.commandLine().getOut().flush();
    boolean lacksRole = isAnyForeign && (at != null || !isAnyGuarded);
    return hasFailed || lacksRole ? ExitCode.FAILED : ExitCode.OK;
  }

  private void turn(boolean pauses, ChainEnd end, Terminal terminal) throws IOException {
    PrintWriter out = spec.commandLine().getOut();
    List<PauseSwitch> turned = new ArrayList<>();
    List<Step> steps = new ArrayList<>();
    boolean isAnyMeant = false;
    for (PauseSwitch one : switches(pauses, end)) {
      if (!pauses && !one.isOn()) {
        continue;
      }
      isAnyMeant = true;
      Optional<String> other = one.otherGuardian(pauses);
      if (other.isPresent()) {
        isAnyForeign = true;
        out.println(
            "Not "
                + (pauses ? "paused" : "resumed")
                + " for chain "
                + one.remote()
                + ": "
                + other.get());
        continue;
      }
      isAnyGuarded = true;
      try {
        steps.addAll(pauses ? one.pausing() : one.resuming());
        turned.add(one);
      } catch (IOException refused) {
        fail(String.valueOf(refused.getMessage()));
      }
    }
    if (!isAnyMeant) {
      out.println("There is no pause to end on chain " + end.file().id() + ".");
    }
    if (pauses && !steps.isEmpty()) {
      out.println(
          "A pause ends within 7 days. The next must wait nine times its length, and at least 9 hours.");
    }
    TransactionPlan work = end.plan(steps);
    TransactionOptions.End result = options.carryOut(List.of(work), terminal, out);
    hasFailed |= result == TransactionOptions.End.REFUSED;
    if (result == TransactionOptions.End.DONE) {
      for (PauseSwitch one : turned) {
        out.println(one.state());
      }
    }
  }

  private List<PauseSwitch> switches(boolean pauses, ChainEnd end) throws IOException {
    List<Part> usual = pauses ? List.of(Part.TOKEN_BRIDGE) : List.of(Part.values());
    List<PauseSwitch> switches =
        PauseSwitch.of(end, parts.isEmpty() ? usual : parts.stream().distinct().toList()).stream()
            .filter(one -> with == null || one.remote() == with)
            .toList();
    if (switches.isEmpty()) {
      throw new IOException(
          "it is not connected to " + (with == null ? "any chain" : "chain " + with));
    }
    return switches;
  }

  private void fail(String why) {
    hasFailed = true;
    spec.commandLine().getOut().flush();
    spec.commandLine().getErr().println("mallard: " + why);
    spec.commandLine().getErr().flush();
  }
}
