package dev.mallard.cli.admin;

import dev.mallard.cli.common.BaseCommand;
import dev.mallard.cli.common.BridgeOptions;
import dev.mallard.cli.common.ChainName;
import dev.mallard.cli.common.TokenChoice;
import dev.mallard.keys.AccountKey;
import dev.mallard.operations.family.chain.ChainDescriptor;
import dev.mallard.operations.family.model.Change;
import dev.mallard.operations.family.model.price.ArrivalTarget;
import dev.mallard.operations.family.model.transfer.Carrier;
import dev.mallard.operations.flow.admin.ArrivalGasSetup;
import java.io.IOException;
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
    ArrivalGasSetup setup = new ArrivalGasSetup(openChains(), chosen, changes::println);
    List<Change> calls = setup.plan(key, sources, destinations);
    return changes.execute(calls, setup.warnings(), "The arrival gas is set.");
  }
}
