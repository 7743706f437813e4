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
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.ITypeConverter;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.TypeConversionException;

/**
 * The options and logic shared by {@code mallard pause} and {@code mallard resume}: selects the
 * pause switches and sets them.
 */
final class PauseOptions extends CommandSupport {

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

  /** Parses a contract's name, ignoring case and hyphens. */
  static final class PartReader implements ITypeConverter<Part> {
    @Override
    public Part convert(String text) {
      return Stream.of(Part.values())
          .filter(part -> part.toString().equalsIgnoreCase(Pasted.trim(text).replace("-", "")))
          .findFirst()
          .orElseThrow(() ->
              new TypeConversionException("'" + text + "': write TokenBridge, Inbox or Outbox"));
    }
  }

  /**
   * Pauses or resumes the selected contracts, and returns the exit code. A failure on one chain
   * does not stop the others, which matters in an emergency.
   */
  int turn(boolean pauses) throws IOException {
    require(at == null || !at.equals(with), "--at and --with name the same chain");
    List<ChainFile> files =
        bridge.at(at).stream().filter(file -> with == null || file.id().value() != with).toList();
    if (files.isEmpty()) {
      throw new IOException(
          "--with names the remote chain, and only its file is here: give the other's with --chain");
    }
    BridgeKey key = options.open();
    for (ChainFile file : files) {
      try (ChainEnds chains = new ChainEnds(key)) {
        turn(pauses, chains.open(file));
      } catch (IOException failure) {
        fail("chain " + file.id() + ": " + failure.getMessage());
      }
    }
    boolean lacksRole = isAnyForeign && (at != null || !isAnyGuarded);
    return hasFailed || lacksRole ? ExitCode.FAILED : ExitCode.OK;
  }

  private void turn(boolean pauses, ChainEnd end) throws IOException {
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
        println(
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
      println("There is no pause to end on chain " + end.file().id() + ".");
    }
    if (pauses && !steps.isEmpty()) {
      println(
          "A pause ends within 7 days. The next must wait nine times its length, and at least 9 hours.");
    }
    TransactionPlan work = end.plan(steps);
    TransactionOptions.End result = options.carryOut(work);
    hasFailed |= result == TransactionOptions.End.REFUSED;
    if (result.isDone()) {
      for (PauseSwitch one : turned) {
        println(one.state());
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
    err().println("mallard: " + why);
  }
}
