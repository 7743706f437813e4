package dev.mallard.operations.algorand.token;

import dev.mallard.chain.algorand.internal.algod.Asset;
import dev.mallard.chain.algorand.internal.contracts.model.Origin;
import dev.mallard.chain.algorand.internal.contracts.model.RouteBox;
import dev.mallard.chain.algorand.internal.contracts.model.ShortAddresses;
import dev.mallard.chain.algorand.internal.transactions.Address;
import dev.mallard.chain.model.RateLimit;
import dev.mallard.chain.model.TokenId;
import dev.mallard.operations.family.model.transfer.LimitBucket;
import dev.mallard.stake.BridgeAddress;
import java.math.BigInteger;
import java.util.ArrayList;
import java.util.List;
import java.util.OptionalLong;

/** Interprets Algorand's assets as tokens. An asset's address is its id, padded with zeros. */
public final class Assets {
  private Assets() {}

  /**
   * Returns the id of the asset that a 20-byte token address stands for: 0 for ALGO, and empty if
   * no asset can have the address.
   */
  public static OptionalLong assetOf(BridgeAddress token) {
    return token.equals(BridgeAddress.ZERO)
        ? OptionalLong.of(0)
        : ShortAddresses.applicationId(token).stream().filter(id -> id > 0).findFirst();
  }

  /** Returns the name under which the application knows a token. */
  public static Origin origin(TokenId token) {
    return new Origin(token.chain(), token.address());
  }

  /**
   * Returns the rate limit of a token's payouts from one chain, as it stands at a block's time in
   * seconds.
   */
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
}
