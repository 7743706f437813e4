package dev.mallard.algorand.node;

import dev.mallard.chain.algorand.internal.algod.Asset;
import dev.mallard.chain.algorand.internal.app.ShortAddresses;
import dev.mallard.chain.algorand.internal.token.Origin;
import dev.mallard.chain.algorand.internal.token.PeerBox;
import dev.mallard.chain.algorand.internal.token.RouteBox;
import dev.mallard.chain.algorand.internal.token.TokenBox;
import dev.mallard.chain.algorand.internal.token.TokenReader;
import dev.mallard.family.InboxPort;
import dev.mallard.family.model.guide.TransferRequest;
import dev.mallard.family.model.transfer.Inbound;
import dev.mallard.family.model.transfer.Outbound;
import dev.mallard.stake.RsmId;
import java.io.IOException;
import java.util.Optional;

/** Reads an Algorand network's terms for transfers from the applications' boxes. */
public record AlgorandTransferTerms(ConnectionReader access, TokenReader tokens, InboxPort inbox) {
  /** Returns the source's part of a quote, or empty if the token cannot be sent to that chain. */
  public Optional<Outbound> outbound(TransferRequest request, int accountBytes) throws IOException {
    long asset =
        request.isNativeToken() ? 0 : ShortAddresses.applicationId(request.token()).orElse(-1);
    if (asset < 0) {
      return Optional.empty();
    }
    Optional<AssetRoute> route =
        route(tokens.wrappedBy(asset).orElse(Origin.ofAsset(request.from(), asset)), request.to());
    return route.isEmpty()
        ? Optional.empty()
        : Optional.of(
            new AlgorandOutbound(route.get())
                .quote(request, accountBytes, inbox.trust(request.to())));
  }

  /**
   * Returns the destination's part of a quote, or empty if the token is not registered for its
   * source.
   */
  public Optional<Inbound> inbound(TransferRequest request, Outbound sent) throws IOException {
    Optional<AssetRoute> route =
        route(new Origin(sent.origin().chain(), sent.origin().address()), request.from())
            .filter(found -> found.peer().bridge().equals(sent.bridge()));
    return route.isEmpty()
        ? Optional.empty()
        : Optional.of(
            new AlgorandInbound(route.get()).quote(request, sent, inbox.trust(request.from())));
  }

  private Optional<AssetRoute> route(Origin origin, RsmId remote) throws IOException {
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
    long id = token.get().asset();
    Optional<Asset> asset = id == 0 ? Optional.empty() : access.chain().algod().asset(id);
    return Optional.of(
        new AssetRoute(tokens, origin, token.get(), asset, route.get(), peer.get(), state.get()));
  }
}
