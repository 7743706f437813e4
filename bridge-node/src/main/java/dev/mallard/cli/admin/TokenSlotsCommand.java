package dev.mallard.cli.admin;

import dev.mallard.cli.common.BaseCommand;
import dev.mallard.cli.common.BridgeOptions;
import dev.mallard.cli.common.ChainName;
import dev.mallard.cli.common.TokenChoice;
import dev.mallard.keys.AccountKey;
import dev.mallard.operations.family.TokenPlanner;
import dev.mallard.operations.family.chain.ChainDescriptor;
import dev.mallard.operations.family.model.Change;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** {@code mallard token slots}: pays for the storage of transfers that a rate limit delays. */
@Command(
    name = "slots",
    description = {
      "Pay for more slots for delayed transfers to Algorand.",
      "A transfer above a rate limit takes a slot until it is released. Without a free slot it is refunded."
    },
    footer = {
      "",
      "Any account may pay, and the payment is permanent. `mallard token list` shows the free slots."
    })
final class TokenSlotsCommand extends BaseCommand {
  private static final int FREE_MAX = 10_000;

  @Parameters(
      paramLabel = "N",
      description = "How many slots should be free. Only the missing ones are paid for.")
  private int free;

  @Option(
      names = "--from",
      paramLabel = "CHAIN",
      converter = ChainName.class,
      description = "The name or ID of the transfers' source chain (default: the only one).")
  private @Nullable Long from;

  @Option(
      names = "--to",
      paramLabel = "CHAIN",
      converter = ChainName.class,
      description =
          "The name or ID of the chain that delays them (default: the only one with slots).")
  private @Nullable Long to;

  @Mixin private BridgeOptions bridge = new BridgeOptions();
  @Mixin private AdminChanges changes = new AdminChanges();

  @Override
  public Integer call() throws IOException {
    require(free > 0 && free <= FREE_MAX, "N " + free + " is not between 1 and " + FREE_MAX);
    List<ChainDescriptor> files = bridge.descriptors();
    TokenChoice choice = new TokenChoice(this);
    List<ChainDescriptor> sources =
        from == null ? files : List.of(choice.chain("--from", from, files));
    List<ChainDescriptor> destinations =
        to == null ? files : List.of(choice.chain("--to", to, files));
    AccountKey key = changes.openAccount();
    List<Change> payments = new ArrayList<>();
    for (ChainDescriptor destination : destinations) {
      TokenPlanner tokens = openChains().open(destination).as(key).tokenBridge();
      for (ChainDescriptor source : sources) {
        tokens.provideSlots(source.id(), free).ifPresent(payments::add);
      }
    }
    require(!payments.isEmpty(), "only transfers to a connected Algorand chain need slots");
    require(payments.size() == 1, "several directions have slots: give both --from and --to");
    return changes.execute(payments, "Free slots: at least " + free + ".");
  }
}
