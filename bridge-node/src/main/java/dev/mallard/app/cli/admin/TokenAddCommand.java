package dev.mallard.app.cli.admin;

import dev.mallard.app.cli.BaseCommand;
import dev.mallard.app.cli.BridgeOptions;
import dev.mallard.app.cli.Converters;
import dev.mallard.app.cli.TokenChoice;
import dev.mallard.app.cli.WritableChains;
import dev.mallard.evm.admin.LimitSetup;
import dev.mallard.evm.admin.TokenSetup;
import dev.mallard.evm.chainfile.ChainFile;
import dev.mallard.evm.client.WritableChain;
import dev.mallard.family.connect.LimitChoice;
import dev.mallard.family.token.TokenMetadata;
import dev.mallard.stake.BridgeAddress;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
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
      "Proposes a rate limit for each direction that never had one."
    },
    footer = {"", TokenCommand.SIGNERS_HELP})
final class TokenAddCommand extends BaseCommand {
  private static final String IF_MISSING =
      "The value to use if the token reports none; otherwise it must match the token's.";

  @Parameters(
      paramLabel = "TOKEN",
      description = "The ERC-20 token's address on its origin chain, or native.")
  private String token = "";

  @Option(
      names = "--from",
      paramLabel = "CHAIN",
      description = "The ID of the origin chain (default: the only one with a contract at TOKEN).")
  private @Nullable Long from;

  @Option(
      names = "--to",
      paramLabel = "CHAIN",
      description =
          "The ID of a chain to wrap it on; may be repeated (default: all connected ones).")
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

  @Mixin private LimitOptions limitOptions = new LimitOptions();
  @Mixin private BridgeOptions bridge = new BridgeOptions();
  @Mixin private TokenChanges changes = new TokenChanges();

  @Override
  public Integer call() throws IOException {
    TokenChoice choice = new TokenChoice(this);
    BridgeAddress address = choice.address("TOKEN", token).orElseGet(() -> address("TOKEN", token));
    require(
        decimals == null || (decimals >= 0 && decimals <= TokenMetadata.DECIMALS_MAX),
        "--decimals " + decimals + " is not between 0 and " + TokenMetadata.DECIMALS_MAX);
    require(
        from != null || !address.equals(BridgeAddress.ZERO),
        "each chain has a native token: name its chain with --from");
    TokenMetadata given =
        new TokenMetadata(
            name, symbol, decimals == null ? OptionalInt.empty() : OptionalInt.of(decimals));
    for (Long id : to) {
      bridge.requireEvm(id);
    }
    List<ChainFile> files = bridge.chains(from, null);
    List<ChainFile> named = to.stream().map(id -> choice.chain("--to", id, files)).toList();
    List<ChainFile> origins = from == null ? files : List.of(choice.chain("--from", from, files));
    try (WritableChains chains = new WritableChains(changes.key())) {
      List<WritableChain> ends =
          chains.open(
              files.stream()
                  .filter(file -> named.isEmpty() || named.contains(file) || origins.contains(file))
                  .toList());
      WritableChain origin =
          origin(ends.stream().filter(end -> origins.contains(end.file())).toList(), address);
      require(
          !named.contains(origin.file()),
          "--to " + origin.file().id() + " is the token's origin chain: name another one");
      List<WritableChain> destinations = destinations(origin, ends, named);
      TokenSetup.Addition addition = TokenSetup.planAddition(origin, address, destinations, given);
      LimitChoice limit = limitOptions.choose(List.of(addition.asset())).values().iterator().next();
      LimitSetup limits = new LimitSetup();
      for (WritableChain destination : destinations) {
        limits.add(addition.asset(), destination, limit);
      }
      return changes.execute(addition.changes(), limits, "The token is registered.");
    }
  }

  private WritableChain origin(List<WritableChain> candidates, BridgeAddress address)
      throws IOException {
    if (candidates.size() == 1) {
      return candidates.getFirst();
    }
    List<WritableChain> found = new ArrayList<>();
    for (WritableChain end : candidates) {
      if (end.chain().hasCode(address.toHex())) {
        found.add(end);
      }
    }
    if (found.isEmpty()) {
      throw new IOException("there is no contract at " + address.toHex() + " on any of the chains");
    }
    require(
        found.size() == 1,
        "several chains have a contract at "
            + address.toHex()
            + ": name the token's origin chain with --from");
    return found.getFirst();
  }

  private static List<WritableChain> destinations(
      WritableChain origin, List<WritableChain> ends, List<ChainFile> named) throws IOException {
    List<WritableChain> destinations = new ArrayList<>();
    for (WritableChain end : ends) {
      if (named.isEmpty() ? TokenSetup.isConnected(origin, end) : named.contains(end.file())) {
        destinations.add(end);
      }
    }
    if (destinations.isEmpty()) {
      throw new IOException(
          ("chain " + origin.file().id() + " is connected to none of the others:")
              + " run `mallard connect` first, or name one with --to");
    }
    return destinations;
  }
}
