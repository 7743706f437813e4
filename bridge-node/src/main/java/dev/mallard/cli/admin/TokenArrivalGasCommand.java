package dev.mallard.cli.admin;

import dev.mallard.cli.common.BaseCommand;
import dev.mallard.cli.common.BridgeOptions;
import dev.mallard.cli.common.ChainName;
import dev.mallard.cli.common.TokenChoice;
import dev.mallard.keys.AccountKey;
import dev.mallard.operations.family.Deployment;
import dev.mallard.operations.family.Planner;
import dev.mallard.operations.family.chain.ChainDescriptor;
import dev.mallard.operations.family.model.Change;
import dev.mallard.operations.family.model.Refusal;
import dev.mallard.operations.family.model.price.ArrivalTarget;
import dev.mallard.operations.family.model.transfer.Carrier;
import dev.mallard.operations.flow.connect.Comparison;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;

/** {@code mallard token arrival-gas}: sets the gas that transfers get on their destination. */
@Command(
    name = "arrival-gas",
    description = {
      "Give each transfer the gas that its destination needs, now and after a scheduled hard fork.",
      "The source chain's administrator sets it, and senders pay for it. GAS is from 150000 to 600000."
    },
    footer = {"", TokenCommand.SIGNERS_HELP})
final class TokenArrivalGasCommand extends BaseCommand {
  @Option(
      names = "--from",
      paramLabel = "CHAIN",
      converter = ChainName.class,
      description = "The name or ID of the source chain (default: all).")
  private @Nullable Long from;

  @Mixin private ArrivalGasOptions gas = new ArrivalGasOptions();
  @Mixin private BridgeOptions bridge = new BridgeOptions();
  @Mixin private AdminChanges changes = new AdminChanges();

  private final List<String> warnings = new ArrayList<>();

  @Override
  public Integer call() throws IOException {
    Optional<ArrivalTarget> chosen = gas.chosen(Carrier.Kind.TOKEN_BRIDGE);
    Long to = gas.to();
    require(from == null || !from.equals(to), "--from and --to name the same chain");
    List<ChainDescriptor> files = bridge.descriptors();
    TokenChoice choice = new TokenChoice(this);
    List<ChainDescriptor> sources =
        from == null ? files : List.of(choice.chain("--from", from, files));
    List<ChainDescriptor> destinations =
        to == null ? files : List.of(choice.chain("--to", to, files));
    AccountKey key = changes.openAccount();
    List<Change> calls = new ArrayList<>();
    for (ChainDescriptor file : sources) {
      Planner source = openChains().open(file).as(key);
      for (ChainDescriptor destination : destinations) {
        if (source.deployment().tokenBridge().peer(destination.id()).isPresent()) {
          calls.add(plan(source, openChains().open(destination), chosen));
        }
      }
    }
    if (calls.isEmpty()) {
      throw new Refusal(
          "no two of these chains are connected: give both chains' files, or run `mallard connect`");
    }
    return changes.execute(calls, warnings, "The arrival gas is set.");
  }

  private Change plan(Planner source, Deployment destination, Optional<ArrivalTarget> chosen)
      throws IOException {
    Comparison.requireNoError(Comparison.compareBindings(source.deployment(), destination));
    long needed = destination.inbox().gasNeedsAhead().arrivalGas(Carrier.Kind.TOKEN_BRIDGE);
    long present = source.deployment().tokenBridge().arrivalGas(destination.id());
    String transfers =
        "Transfers from " + source.deployment().label() + " to " + destination.label();
    changes.println(transfers + " get " + present + " gas, and need " + needed + ".");
    ArrivalTarget target = chosen.orElse(ArrivalTarget.atLeast(needed));
    if (target.gas() < needed) {
      warnings.add(
          "with "
              + target.gas()
              + " gas, some transfers to "
              + destination.label()
              + " fail and are refunded");
    }
    return source.tokenBridge().setArrivalGas(destination.id(), target);
  }
}
