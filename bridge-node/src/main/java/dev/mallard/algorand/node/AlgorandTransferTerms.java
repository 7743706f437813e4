package dev.mallard.algorand.node;

import dev.mallard.algorand.client.AlgorandChain;
import dev.mallard.chain.algorand.AlgorandNotation;
import dev.mallard.chain.algorand.internal.algod.Asset;
import dev.mallard.chain.algorand.internal.app.BridgeReader;
import dev.mallard.chain.algorand.internal.app.ShortAddresses;
import dev.mallard.chain.algorand.internal.token.Origin;
import dev.mallard.chain.algorand.internal.token.PeerBox;
import dev.mallard.chain.algorand.internal.token.RouteBox;
import dev.mallard.chain.algorand.internal.token.TokenBox;
import dev.mallard.chain.algorand.internal.token.TokenReader;
import dev.mallard.family.quote.Inbound;
import dev.mallard.family.quote.Outbound;
import dev.mallard.family.quote.PendingRead;
import dev.mallard.family.quote.SetTrust;
import dev.mallard.family.quote.TransferTerms;
import dev.mallard.guide.Governance.Kind;
import dev.mallard.guide.Governance.Notice;
import dev.mallard.stake.BridgeAddress;
import dev.mallard.stake.RsmId;
import java.io.IOException;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Optional;

/** Reads an Algorand network's terms for transfers from the applications' boxes. */
record AlgorandTransferTerms(String family, ChainAccess access) implements TransferTerms {
  @Override
  public String write(BridgeAddress token) {
    return token.equals(BridgeAddress.ZERO) ? "ALGO" : new AlgorandNotation().address(token);
  }

  @Override
  public boolean supportsCalls() {
    return false;
  }

  @Override
  public PendingRead<SetTrust> trust(RsmId remote) {
    return () -> {
      AlgorandChain chain = access.chain();
      ConnectionState state =
          access
              .connection(remote)
              .orElseThrow(() ->
                  new IOException("chain " + chain.id() + " is not connected to chain " + remote));
      BridgeReader.Globals globals = chain.reader().globals();
      Duration period = Duration.ofSeconds(globals.settings().noticeSeconds());
      List<Notice> notices = new GovernanceNotices(chain.id(), remote, state).all(period);
      return new SetTrust(
          chain.id(),
          remote,
          Optional.of(state.trustedUntil()).filter(_ -> state.isExpired()),
          state.ownSetExpiredAt(),
          timeOf(Kind.REPLACEMENT, notices),
          timeOf(Kind.LAPSED, notices),
          state.outgoing().isAnnouncedThere() && !state.outgoing().isAnnounced(),
          /* sharesNotices= */ true,
          AlgorandChain.oldContracts(globals));
    };
  }

  private static Optional<Instant> timeOf(Kind kind, List<Notice> notices) {
    return notices.stream().filter(notice -> notice.kind() == kind).findAny().flatMap(Notice::time);
  }

  @Override
  public Optional<Outbound> outbound(RsmId destination, BridgeAddress token) throws IOException {
    long asset =
        token.equals(BridgeAddress.ZERO) ? 0 : ShortAddresses.applicationId(token).orElse(-1);
    if (asset < 0) {
      return Optional.empty();
    }
    TokenReader tokens = access.chain().tokens();
    Origin origin = tokens.wrappedBy(asset).orElse(Origin.ofAsset(access.chain().id(), asset));
    return route(tokens, origin, destination).map(AlgorandOutbound::new);
  }

  @Override
  public Optional<Inbound> inbound(RsmId source, Outbound sent) throws IOException {
    Origin origin = new Origin(sent.origin().chain(), sent.origin().address());
    return route(access.chain().tokens(), origin, source)
        .filter(route -> route.peer().bridge().equals(sent.bridge()))
        .map(AlgorandInbound::new);
  }

  private Optional<AssetRoute> route(TokenReader tokens, Origin origin, RsmId remote)
      throws IOException {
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
