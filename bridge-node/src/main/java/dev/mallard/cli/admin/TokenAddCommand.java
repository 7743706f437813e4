package dev.mallard.cli.admin;

import dev.mallard.cli.common.BaseCommand;
import dev.mallard.cli.common.BridgeOptions;
import dev.mallard.cli.common.ChainName;
import dev.mallard.cli.common.Converters;
import dev.mallard.cli.common.TokenChoice;
import dev.mallard.cli.holder.AcceptOption;
import dev.mallard.keys.AccountKey;
import dev.mallard.operations.family.Families;
import dev.mallard.operations.family.Planner;
import dev.mallard.operations.family.chain.ChainDescriptor;
import dev.mallard.operations.family.model.token.TokenMetadata;
import dev.mallard.operations.flow.admin.TokenChains;
import dev.mallard.operations.flow.register.BridgedAsset;
import dev.mallard.operations.flow.register.LimitChoice;
import dev.mallard.operations.flow.register.LimitSetup;
import dev.mallard.operations.flow.register.TokenSetup;
import dev.mallard.stake.BridgeAddress;
import java.io.IOException;
import java.util.List;
import java.util.Optional;
import java.util.OptionalInt;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** {@code mallard token add}: registers a token on its origin chain, and wraps it on others. */
@Command(
    name = "add",
    description = {
      "Register a token on its origin chain, and create its wrapped token on the others.",
      "Name, symbol and decimals are read from the token, and are permanent.",
      "On Algorand, a wrapped asset has at most 8 decimals, and its name and symbol may be cut.",
      "Sets the rate limit of --limit for each direction that has none."
    },
    footer = {"", TokenCommand.SIGNERS_HELP})
final class TokenAddCommand extends BaseCommand {

  private static final String IF_MISSING =
      "The value to use if the token reports none; otherwise it must match the token's.";

  @Parameters(
      paramLabel = "TOKEN",
      description =
          "The ERC-20 token's address on its origin chain, an Algorand asset's ID, or native.")
  private String token = "";

  @Option(
      names = "--from",
      paramLabel = "CHAIN",
      converter = ChainName.class,
      description = "The name or ID of the origin chain (default: the only one that has TOKEN).")
  private @Nullable Long from;

  @Option(
      names = "--to",
      paramLabel = "CHAIN",
      converter = ChainName.class,
      description =
          "The name or ID of a chain to wrap it on; may be repeated (default: all connected ones).")
  private List<Long> to = List.of();

  @Option(
      names = "--name",
      paramLabel = "TEXT",
      converter = Converters.Name.class,
      description = IF_MISSING)
  private String name = "";

  @Option(
      names = "--symbol",
      paramLabel = "TEXT",
      converter = Converters.Name.class,
      description = IF_MISSING)
  private String symbol = "";

  @Option(names = "--decimals", paramLabel = "N", description = IF_MISSING)
  private @Nullable Integer decimals;

  @Mixin private AcceptOption risks = new AcceptOption();
  @Mixin private LimitOptions limitOptions = new LimitOptions(risks::accepts);
  @Mixin private BridgeOptions bridge = new BridgeOptions();
  @Mixin private AdminChanges changes = new AdminChanges();

  @Override
  public Integer call() throws IOException {
    TokenChoice choice = new TokenChoice(this);
    Optional<TokenArgument> assetId = TokenArgument.parseId(token);
    BridgeAddress address =
        assetId
            .map(TokenArgument::address)
            .or(() -> choice.address("TOKEN", token))
            .orElseGet(() -> address("TOKEN", token));
    require(
        decimals == null || (decimals >= 0 && decimals <= TokenMetadata.DECIMALS_MAX),
        "--decimals " + decimals + " is not between 0 and " + TokenMetadata.DECIMALS_MAX);
    require(
        from != null || !address.equals(BridgeAddress.ZERO),
        "each chain has a native token: name its chain with --from");
    TokenMetadata given =
        new TokenMetadata(
            name, symbol, decimals == null ? OptionalInt.empty() : OptionalInt.of(decimals));
    List<ChainDescriptor> files = bridge.descriptors();
    List<ChainDescriptor> named = to.stream().map(id -> choice.chain("--to", id, files)).toList();
    List<ChainDescriptor> origins =
        (from == null ? files : List.of(choice.chain("--from", from, files)))
            .stream()
                .filter(file -> assetId.isEmpty() || assetId.get().suits(Families.of(file)))
                .toList();
    require(
        !origins.isEmpty(),
        "TOKEN '"
            + token
            + "' is not a valid address, and an asset ID needs an Algorand origin chain");
    AccountKey key = changes.openAccount();
    String subject =
        assetId
            .map(id -> "token with the ID " + id.text())
            .orElse("contract at " + address.toHex());
    var search = new TokenChains(openChains(), files, origins, named, changes.feedback());
    TokenChains.Found found = search.planAddition(key, address, subject, given);
    found.requireNoRoute(risks::accepts);
    return register(found.addition(), found.destinations());
  }

  private int register(TokenSetup.Addition addition, List<Planner> destinations)
      throws IOException {
    BridgedAsset asset = addition.asset();
    LimitChoice limit = limitOptions.choose(List.of(asset)).values().iterator().next();
    LimitSetup limits = new LimitSetup();
    for (Planner destination : destinations) {
      try {
        limits.add(asset, destination, limit);
      } catch (LimitSetup.Unchosen unchosen) {
        throw usageError(String.valueOf(unchosen.getMessage()));
      }
    }

    return changes.execute(
        addition.changes(), limits, asset.token().warnings(), "The token is registered.");
  }
}
