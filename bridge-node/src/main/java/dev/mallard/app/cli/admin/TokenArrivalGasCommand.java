package dev.mallard.app.cli.admin;

import dev.mallard.app.cli.BaseCommand;
import dev.mallard.app.cli.BridgeOptions;
import dev.mallard.app.cli.ChainName;
import dev.mallard.app.cli.TokenChoice;
import dev.mallard.bridge.family.Deployment;
import dev.mallard.bridge.family.Planner;
import dev.mallard.bridge.family.chain.ChainDescriptor;
import dev.mallard.bridge.family.model.Change;
import dev.mallard.bridge.family.model.Refusal;
import dev.mallard.bridge.family.model.price.ArrivalTarget;
import dev.mallard.bridge.family.model.transfer.Carrier;
import dev.mallard.bridge.flow.connect.Comparison;
import dev.mallard.keys.AccountKey;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** {@code mallard token arrival-gas}: sets the gas that transfers get on their destination. */
@Command(
    name = "arrival-gas",
    description = {
      "Give each transfer the gas that its destination needs, now and after a scheduled hard fork.",
      "The source chain's administrator sets it, and senders pay for it."
    },
    footer = {"", TokenCommand.SIGNERS_HELP})
final class TokenArrivalGasCommand extends BaseCommand {
  @Parameters(
      paramLabel = "GAS",
      arity = "0..1",
      description =
          "From 150000 to 600000; needs --to. Give it if the destination's RPC does not show a coming"
              + " fork, or to lower the value (default: what the destination needs, unless more is set).")
  private @Nullable Long gas;

  @Option(
      names = "--from",
      paramLabel = "CHAIN",
      converter = ChainName.class,
      description = "The name or ID of the source chain (default: all).")
  private @Nullable Long from;

  @Option(
      names = "--to",
      paramLabel = "CHAIN",
      converter = ChainName.class,
      description = "The name or ID of the destination chain (default: all).")
  private @Nullable Long to;

  @Mixin private BridgeOptions bridge = new BridgeOptions();
  @Mixin private AdminChanges changes = new AdminChanges();

  private final List<String> warnings = new ArrayList<>();

  @Override
  public Integer call() throws IOException {
    require(
        gas == null
            || (gas >= Carrier.Kind.TOKEN_BRIDGE.gasMin()
                && gas <= Carrier.Kind.TOKEN_BRIDGE.gasMax()),
        ("GAS " + gas + " is not between ")
            + (Carrier.Kind.TOKEN_BRIDGE.gasMin() + " and " + Carrier.Kind.TOKEN_BRIDGE.gasMax()));
    require(gas == null || to != null, "GAS is for one destination: name it with --to");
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
          calls.add(plan(source, openChains().open(destination)));
        }
      }
    }
    if (calls.isEmpty()) {
      throw new Refusal(
          "no two of these chains are connected: give both chains' files, or run `mallard connect`");
    }
    return changes.execute(calls, warnings, "The arrival gas is set.");
  }

  private Change plan(Planner source, Deployment destination) throws IOException {
    Comparison.requireNoError(Comparison.compareBindings(source.deployment(), destination));
    long needed = destination.inbox().gasNeedsAhead().arrivalGas(Carrier.Kind.TOKEN_BRIDGE);
    long present = source.deployment().tokenBridge().arrivalGas(destination.id());
    String transfers =
        "Transfers from " + source.deployment().label() + " to " + destination.label();
    changes.println(transfers + " get " + present + " gas, and need " + needed + ".");
    if (gas != null && gas < needed) {
      warnings.add(
          "with "
              + gas
              + " gas, some transfers to "
              + destination.label()
              + " fail and are refunded");
    }
    return source
        .tokenBridge()
        .setArrivalGas(
            destination.id(),
            gas == null ? ArrivalTarget.atLeast(needed) : ArrivalTarget.exactly(gas));
  }
}
