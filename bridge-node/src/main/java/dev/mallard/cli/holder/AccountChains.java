package dev.mallard.cli.holder;

import dev.mallard.cli.common.ChainSource;
import dev.mallard.cli.common.CommandSupport;
import dev.mallard.cli.common.Converters;
import dev.mallard.cli.common.RpcTokenOption;
import dev.mallard.operations.family.Families;
import dev.mallard.operations.family.Family;
import dev.mallard.operations.family.FamilyDetection;
import dev.mallard.operations.family.Network;
import dev.mallard.operations.family.chain.ChainDescriptor;
import dev.mallard.operations.family.chain.Currency;
import dev.mallard.operations.family.model.account.NetworkId;
import java.io.IOException;
import java.net.URI;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;

/** The options that name the chains of a {@code key} command, and the connections to them. */
final class AccountChains extends CommandSupport implements AutoCloseable {
  @Option(
      names = "--chain",
      paramLabel = "FILE",
      converter = ChainSource.class,
      description =
          "A chain file written by `mallard deploy`. Repeat for each chain." + ChainSource.HELP)
  private List<Path> files = List.of();

  @Option(
      names = "--rpc",
      paramLabel = "URL",
      converter = Converters.Url.class,
      description = "The JSON-RPC or algod URL of a chain that has no chain file yet. Repeatable.")
  private List<URI> rpcs = List.of();

  @Mixin private RpcTokenOption token = new RpcTokenOption();

  private final List<Chain> opened = new ArrayList<>();

  record Chain(Family family, Network network, Currency currency) {}

  boolean isEmpty() {
    return files.isEmpty() && rpcs.isEmpty();
  }

  /** Connects to all named chains. The caller must close this object, also after a failure. */
  List<Chain> connect() throws IOException {
    // With several URLs, the API token would also be sent to chain nodes that must not learn it.
    require(!token.isGiven() || rpcs.size() == 1, "--rpc-token-file requires exactly one --rpc");
    for (Path path : files) {
      ChainDescriptor file = Families.read(path);
      Family family = Families.of(file);
      opened.add(new Chain(family, family.network(file), file.currency()));
    }
    FamilyDetection detection = new FamilyDetection(this::isGiven);
    for (URI rpc : rpcs) {
      URI url = token.applyTo(rpc);
      FamilyDetection.Found<NetworkId> found = detection.detect(url, Network::id);
      opened.add(new Chain(found.family(), found.network(), found.family().traits().currency()));
      detection.requireSupportedOptions(found.family(), this::usageError);
    }
    return List.copyOf(opened);
  }

  @Override
  public void close() {
    opened.forEach(chain -> chain.network().close());
    opened.clear();
  }
}
