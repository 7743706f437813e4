package dev.mallard.algorand.token;

import dev.mallard.algorand.client.AlgorandChain;
import dev.mallard.algorand.client.AlgorandChainFile;
import dev.mallard.chain.algorand.AlgorandNotation;
import dev.mallard.chain.algorand.internal.algod.Asset;
import dev.mallard.chain.algorand.internal.app.ShortAddresses;
import dev.mallard.chain.algorand.internal.codec.Address;
import dev.mallard.chain.algorand.internal.token.Origin;
import dev.mallard.chain.algorand.internal.token.RouteBox;
import dev.mallard.chain.algorand.internal.token.TokenBox;
import dev.mallard.chain.algorand.internal.token.TokenReader;
import dev.mallard.family.chain.ChainListing;
import dev.mallard.family.quote.LimitBucket;
import dev.mallard.family.token.LocalToken;
import dev.mallard.family.token.RateLimit;
import dev.mallard.family.token.TokenId;
import dev.mallard.family.token.TokenMetadata;
import dev.mallard.stake.BridgeAddress;
import dev.mallard.stake.RsmId;
import java.io.IOException;
import java.math.BigInteger;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.OptionalLong;

/** Reads Algorand's TokenBridge. An asset's address is its id, padded with zeros. */
public record AlgorandTokenView(AlgorandChain chain, TokenReader reader) {
  private static final AlgorandNotation NOTATION = new AlgorandNotation();

  /** Returns the asset with an address: 0 for ALGO, and empty if no asset can have the address. */
  public static OptionalLong assetOf(BridgeAddress token) {
    return token.equals(BridgeAddress.ZERO)
        ? OptionalLong.of(0)
        : ShortAddresses.applicationId(token).stream().filter(id -> id > 0).findFirst();
  }

  /** Returns the name under which the application knows a token. */
  public static Origin origin(TokenId token) {
    return new Origin(token.chain(), token.address());
  }

  public AlgorandChainFile file() {
    return chain.file();
  }

  public BridgeAddress bridge() {
    return ShortAddresses.ofApplication(reader.client().id());
  }

  public TokenMetadata metadata(BridgeAddress token) throws IOException {
    if (token.equals(BridgeAddress.ZERO)) {
      ChainListing listing = file().listing();
      return new TokenMetadata(
          TokenMetadata.fit(listing.nativeName().or(listing::nativeSymbol).orElse("Algo")),
          listing.nativeSymbol().orElse(AlgorandChain.ALGO.label()),
          OptionalInt.of(AlgorandChain.ALGO.decimals()));
    }
    return asset(token)
        .map(asset ->
            new TokenMetadata(
                TokenMetadata.fit(asset.name()),
                TokenMetadata.fit(asset.symbol()),
                OptionalInt.of(asset.decimals())))
        .orElseGet(() -> new TokenMetadata("", "", OptionalInt.empty()));
  }

  /**
   * Returns an asset's parameters. They are empty for ALGO, and for an unknown or destroyed asset.
   */
  public Optional<Asset> asset(BridgeAddress token) throws IOException {
    long id = assetOf(token).orElse(0);
    return id == 0 ? Optional.empty() : chain.algod().asset(id);
  }

  public Optional<LocalToken> find(TokenId token) throws IOException {
    Optional<TokenBox> box = reader.token(origin(token));
    if (box.isEmpty()) {
      return Optional.empty();
    }
    BridgeAddress address = ShortAddresses.ofApplication(box.get().asset());
    return Optional.of(
        new LocalToken(token, address, metadata(address), box.get().droppedDecimals()));
  }

  public BigInteger escrow(BridgeAddress token, RsmId remote) throws IOException {
    return reader
        .route(new Origin(chain.id(), token), remote)
        .map(RouteBox::available)
        .orElse(BigInteger.ZERO);
  }

  /** Returns a route's limit at a block's time in seconds. */
  public static RateLimit limitAt(RouteBox route, long time) {
    BigInteger used = LimitBucket.drained(route.used(), route.perSecond(), time - route.since());
    return new RateLimit(
        route.capacity(), route.perSecond(), route.capacity().subtract(used).max(BigInteger.ZERO));
  }

  /** Describes the powers that an asset's issuer has over the escrow account. */
  public static List<String> issuerWarnings(Asset asset, Address escrow) {
    List<String> warnings = new ArrayList<>();
    asset
        .clawback()
        .ifPresent(role ->
            warnings.add(
                "its clawback address "
                    + role
                    + " can take the escrow, which leaves the wrapped token without backing"));
    asset
        .freeze()
        .ifPresent(role ->
            warnings.add(
                "its freeze address "
                    + role
                    + " can freeze the escrow, which stops deposits and payouts"));
    asset
        .manager()
        .ifPresent(role ->
            warnings.add(
                "its manager "
                    + role
                    + " can reassign the roles that are set, and destroy the asset while its creator holds all units"));
    if (asset.isFrozenByDefault()) {
      warnings.add(
          "it is frozen by default: no transfer works until its issuer unfreezes the TokenBridge's account "
              + escrow);
    }
    return warnings;
  }

  public String write(BridgeAddress token) {
    return token.equals(BridgeAddress.ZERO) ? "0" : NOTATION.address(token);
  }
}
