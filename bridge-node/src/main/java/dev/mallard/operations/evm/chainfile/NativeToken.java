package dev.mallard.operations.evm.chainfile;

import dev.mallard.config.input.Amounts;
import dev.mallard.operations.family.chain.ChainListing;
import dev.mallard.operations.family.chain.Currency;
import dev.mallard.operations.family.model.token.TokenMetadata;
import java.util.Map;
import java.util.OptionalInt;

/** Determines the name and symbol of a chain's native token, which no RPC method reports. */
public final class NativeToken {
  private static final TokenMetadata ETHER = named("Ether", "ETH");

  /** The native tokens of well-known chains by chain id, named as wallets name them. */
  private static final Map<Long, TokenMetadata> WELL_KNOWN =
      Map.ofEntries(
          Map.entry(1L, ETHER),
          Map.entry(10L, ETHER),
          Map.entry(56L, named("BNB", "BNB")),
          Map.entry(100L, named("xDAI", "XDAI")),
          Map.entry(137L, named("POL", "POL")),
          Map.entry(8_453L, ETHER),
          Map.entry(42_161L, ETHER),
          Map.entry(43_113L, named("Avalanche Fuji", "AVAX")),
          Map.entry(43_114L, named("Avalanche", "AVAX")),
          Map.entry(560_048L, named("Hoodi Ether", "ETH")),
          Map.entry(11_155_111L, named("Sepolia Ether", "ETH")));

  private NativeToken() {}

  /** Like {@link ChainFile#currency}, for a chain of which only the id is known. */
  public static Currency currency(long chainId) {
    TokenMetadata wellKnown = WELL_KNOWN.get(chainId);
    return wellKnown == null ? Currency.EVM : Currency.EVM.withSymbol(wellKnown.symbol());
  }

  private static TokenMetadata named(String name, String symbol) {
    return new TokenMetadata(name, symbol, OptionalInt.of(Amounts.NATIVE_DECIMALS));
  }

  /**
   * Returns the native token's metadata from the chain file. Missing values come from the list of
   * well-known chains, unless the file names a different symbol. A name that is still missing
   * defaults to the symbol. Unknown values are empty strings.
   */
  public static TokenMetadata declared(ChainFile file) {
    ChainListing listing = file.listing();
    TokenMetadata listed =
        named(
            TokenMetadata.fit(listing.nativeName().orElse("")), listing.nativeSymbol().orElse(""));
    TokenMetadata wellKnown = WELL_KNOWN.get(file.id().value());
    return wellKnown != null
            && (listed.symbol().isEmpty() || listed.symbol().equals(wellKnown.symbol()))
        ? listed.or(wellKnown)
        : listed.or(named(listed.symbol(), ""));
  }

  /**
   * Returns the native token's metadata, with placeholders made from the chain id for an unknown
   * name or symbol.
   */
  public static TokenMetadata orPlaceholder(ChainFile file) {
    return declared(file).orPlaceholder(file.id());
  }
}
