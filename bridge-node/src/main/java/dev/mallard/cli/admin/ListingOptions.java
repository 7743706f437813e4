package dev.mallard.cli.admin;

import dev.mallard.cli.common.Converters;
import dev.mallard.operations.family.chain.ChainListing;
import java.net.URI;
import java.util.Optional;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Option;

/**
 * The options that describe a chain to wallets and users: public RPC, name, native token and block
 * explorer.
 */
final class ListingOptions {
  @Option(
      names = "--public-rpc",
      paramLabel = "URL",
      converter = Converters.PublicUrl.class,
      description =
          "A public JSON-RPC URL, for the chain file and for wallets. A new file needs it,"
              + " unless --rpc is a loopback address.")
  private @Nullable URI publicRpc;

  @Option(
      names = "--name",
      paramLabel = "TEXT",
      converter = Converters.Name.class,
      description = "The chain's name, as in Ethereum.")
  private @Nullable String name;

  @Option(
      names = "--native-symbol",
      paramLabel = "TEXT",
      converter = Converters.Symbol.class,
      description = "The native token's symbol, as in ETH. Its wrapped tokens keep it permanently.")
  private @Nullable String nativeSymbol;

  @Option(
      names = "--native-name",
      paramLabel = "TEXT",
      converter = Converters.Name.class,
      description = "The native token's name, as in Ether. Its wrapped tokens keep it permanently.")
  private @Nullable String nativeName;

  @Option(
      names = "--explorer",
      paramLabel = "URL",
      converter = Converters.PublicUrl.class,
      description = "A block explorer, for links to transactions.")
  private @Nullable URI explorer;

  ChainListing listing() {
    return new ChainListing(
        Optional.ofNullable(publicRpc),
        Optional.ofNullable(name),
        Optional.ofNullable(nativeSymbol),
        Optional.ofNullable(nativeName),
        Optional.ofNullable(explorer));
  }
}
