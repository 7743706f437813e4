package dev.mallard.operations.algorand.node;

import dev.mallard.chain.algorand.internal.algod.Account;
import dev.mallard.chain.algorand.internal.algod.Asset;
import dev.mallard.chain.algorand.internal.algod.Holding;
import dev.mallard.chain.algorand.internal.contracts.TokenReader;
import dev.mallard.chain.algorand.internal.contracts.model.Origin;
import dev.mallard.chain.algorand.internal.contracts.model.PeerBox;
import dev.mallard.chain.algorand.internal.contracts.model.RouteBox;
import dev.mallard.chain.algorand.internal.contracts.model.TokenBox;
import dev.mallard.chain.algorand.internal.transactions.Address;
import dev.mallard.operations.family.model.Finding;
import dev.mallard.operations.family.model.account.AccountAddress;
import dev.mallard.operations.family.model.guide.QuoteCode;
import dev.mallard.stake.RsmId;
import java.io.IOException;
import java.math.BigInteger;
import java.util.Optional;
import org.apache.tuweni.bytes.Bytes32;

/**
 * The state that applies to one token's transfers between an Algorand network and one other chain.
 *
 * @param asset empty for ALGO, and for an asset that its issuer has destroyed
 */
public record AssetRoute(
    TokenReader reader,
    Origin origin,
    TokenBox token,
    Optional<Asset> asset,
    RouteBox traffic,
    PeerBox peer,
    ConnectionState state) {
  /**
   * Returns an account's Algorand address, or empty if it was given as an application id or in the
   * 20-byte form.
   */
  static Optional<Address> addressOf(Optional<AccountAddress> account) {
    return account
        .map(AccountAddress::bytes)
        .filter(bytes -> bytes.size() == Bytes32.SIZE)
        .map(bytes -> new Address(Bytes32.wrap(bytes)));
  }

  boolean isAlgo() {
    return token.asset() == 0;
  }

  Account account(Address address) throws IOException {
    return reader.deployment().account(address);
  }

  /** Returns an account's holding of the asset, or empty if it has not opted in. */
  Optional<Holding> holding(Address account) throws IOException {
    return reader.deployment().holding(account, token.asset());
  }

  /** Returns the TokenBridge's holding of the asset. */
  Holding escrow() throws IOException {
    return holding(reader.client().address()).orElse(new Holding(0, BigInteger.ZERO, false));
  }

  Finding escrowFrozen() {
    return QuoteCode.ESCROW_FROZEN.error(
        "The issuer of asset " + token.asset() + " has frozen the bridge's escrow.",
        "Ask the issuer to unfreeze it.");
  }

  /**
   * Reads the state, or returns empty unless the remote chain is connected and the token is
   * registered for it.
   */
  public static Optional<AssetRoute> read(
      ConnectionReader access, TokenReader tokens, Origin origin, RsmId remote) throws IOException {
    Optional<RouteBox> route = tokens.route(origin, remote);
    if (route.isEmpty()) {
      return Optional.empty();
    }
    Optional<TokenBox> token = tokens.token(origin);
    Optional<PeerBox> peer = tokens.peer(remote);
    Optional<ConnectionState> state = access.connection(remote);
    if (token.isEmpty() || peer.isEmpty() || state.isEmpty()) {
      return Optional.empty();
    }
    Optional<Asset> asset = tokens.deployment().asset(token.get().asset());
    return Optional.of(
        new AssetRoute(tokens, origin, token.get(), asset, route.get(), peer.get(), state.get()));
  }
}
