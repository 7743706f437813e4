package dev.mallard.operations.algorand.port;

import static dev.mallard.operations.algorand.token.Assets.assetOf;
import static dev.mallard.operations.algorand.token.Assets.origin;

import dev.mallard.chain.MessageId;
import dev.mallard.chain.TransferDelay;
import dev.mallard.chain.algorand.internal.algod.Asset;
import dev.mallard.chain.algorand.internal.algod.Holding;
import dev.mallard.chain.algorand.internal.contracts.model.Origin;
import dev.mallard.chain.algorand.internal.contracts.model.PeerBox;
import dev.mallard.chain.algorand.internal.contracts.model.RouteBox;
import dev.mallard.chain.algorand.internal.contracts.model.ShortAddresses;
import dev.mallard.chain.algorand.internal.contracts.model.TokenBox;
import dev.mallard.chain.algorand.internal.transactions.Address;
import dev.mallard.chain.model.Payout;
import dev.mallard.chain.model.RateLimit;
import dev.mallard.chain.model.TokenId;
import dev.mallard.operations.algorand.client.AlgorandChain;
import dev.mallard.operations.algorand.node.AlgorandInbound;
import dev.mallard.operations.algorand.node.AlgorandOutbound;
import dev.mallard.operations.algorand.node.AssetDirectory;
import dev.mallard.operations.algorand.node.AssetRoute;
import dev.mallard.operations.algorand.node.TransferRecords;
import dev.mallard.operations.algorand.token.Assets;
import dev.mallard.operations.family.TokenBridgePort;
import dev.mallard.operations.family.chain.ChainDescriptor;
import dev.mallard.operations.family.chain.ChainListing;
import dev.mallard.operations.family.model.IoFuture;
import dev.mallard.operations.family.model.claim.LoggedEntry;
import dev.mallard.operations.family.model.claim.TransferEntry;
import dev.mallard.operations.family.model.guide.Quote;
import dev.mallard.operations.family.model.guide.TransferRequest;
import dev.mallard.operations.family.model.token.LocalToken;
import dev.mallard.operations.family.model.token.TokenInspection;
import dev.mallard.operations.family.model.token.TokenListing;
import dev.mallard.operations.family.model.token.TokenMetadata;
import dev.mallard.operations.family.model.token.TokenSupply;
import dev.mallard.operations.family.model.transfer.Carrier;
import dev.mallard.operations.family.model.transfer.Inbound;
import dev.mallard.operations.family.model.transfer.Outbound;
import dev.mallard.operations.family.model.transfer.TransferPlan;
import dev.mallard.operations.family.model.transfer.TransferRecord;
import dev.mallard.operations.family.model.trust.SetTrust;
import dev.mallard.stake.BridgeAddress;
import dev.mallard.stake.Hash32;
import dev.mallard.stake.RsmId;
import java.io.IOException;
import java.math.BigInteger;
import java.time.Instant;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.Set;

/** Reads the TokenBridge of an Algorand network. */
record AlgorandTokenBridge(AlgorandDeployment deployment) implements TokenBridgePort {
  @Override
  public BridgeAddress address() throws IOException {
    return ShortAddresses.ofApplication(deployment.tokens().client().id());
  }

  @Override
  public Optional<BridgeAddress> peer(RsmId remote) throws IOException {
    return deployment.tokens().peer(remote).map(PeerBox::bridge);
  }

  @Override
  public void requireCanRegister(ChainDescriptor remote) throws IOException {
    if (peer(remote.id()).isEmpty()) {
      throw new IOException(
          (deployment.label() + " has not bound the TokenBridge of " + remote.label())
              + ": run `mallard connect` first");
    }
  }

  @Override
  public Optional<Long> freeSlots(RsmId from) throws IOException {
    return deployment.tokens().peer(from).map(PeerBox::freeSlots);
  }

  @Override
  public long arrivalGas(RsmId destination) throws IOException {
    return deployment
        .tokens()
        .peer(destination)
        .map(PeerBox::arrivalGas)
        .orElse(Carrier.Kind.TOKEN_BRIDGE.gasMin());
  }

  @Override
  public List<BridgeAddress> originals() throws IOException {
    Set<BridgeAddress> tokens = new LinkedHashSet<>(List.of(BridgeAddress.ZERO));
    tokens.addAll(deployment.file().tokens());
    deployment.tokens().origins().stream()
        .filter(origin -> origin.chain().equals(deployment.id()))
        .forEach(origin -> tokens.add(origin.token()));
    return List.copyOf(tokens);
  }

  @Override
  public TokenId originOf(BridgeAddress token) throws IOException {
    return deployment
        .tokens()
        .wrappedBy(assetOf(token).orElse(0))
        .map(origin -> new TokenId(origin.chain(), origin.token()))
        .orElseGet(() -> new TokenId(deployment.id(), token));
  }

  @Override
  public boolean acceptsDeposits(BridgeAddress token, RsmId remote) throws IOException {
    return deployment.tokens().route(new Origin(deployment.id(), token), remote).isPresent();
  }

  @Override
  public BigInteger escrowed(BridgeAddress token, RsmId remote) throws IOException {
    return deployment
        .tokens()
        .route(new Origin(deployment.id(), token), remote)
        .map(RouteBox::available)
        .orElse(BigInteger.ZERO);
  }

  @Override
  public Optional<RateLimit> limit(BridgeAddress token, RsmId from) throws IOException {
    Optional<RouteBox> route =
        deployment
            .tokens()
            .route(origin(originOf(token)), from)
            .filter(box -> box.capacity().signum() != 0);
    return route.isEmpty()
        ? Optional.empty()
        : Optional.of(Assets.limitAt(route.get(), deployment.time().getEpochSecond()));
  }

  @Override
  public TokenMetadata metadata(BridgeAddress token) throws IOException {
    if (token.equals(BridgeAddress.ZERO)) {
      ChainListing listing = deployment.file().listing();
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
        .orElse(TokenMetadata.UNKNOWN);
  }

  @Override
  public Optional<LocalToken> find(TokenId token) throws IOException {
    Optional<TokenBox> box = deployment.tokens().token(origin(token));
    if (box.isEmpty()) {
      return Optional.empty();
    }
    BridgeAddress address = ShortAddresses.ofApplication(box.get().asset());
    return Optional.of(
        new LocalToken(token, address, metadata(address), box.get().droppedDecimals()));
  }

  @Override
  public TokenInspection inspect(BridgeAddress token) throws IOException {
    if (token.equals(BridgeAddress.ZERO)) {
      return TokenInspection.NATIVE;
    }
    Asset asset = asset(token).orElse(null);
    if (asset == null) {
      return new TokenInspection(Optional.empty(), Optional.of("does not exist"));
    }
    // Many issuers create an asset with the largest possible total, and keep the unissued units in
    // the asset's reserve account. Those units do not count as issued.
    Optional<Address> reserve = asset.reserve();
    Optional<Holding> unissued =
        reserve.isEmpty()
            ? Optional.empty()
            : deployment.chain().reader().holding(reserve.get(), assetOf(token).orElseThrow());
    BigInteger issued =
        asset.total().subtract(unissued.map(Holding::amount).orElse(BigInteger.ZERO));
    return new TokenInspection(
        Optional.of(new TokenSupply(issued, Optional.of(asset.total()))), Optional.empty());
  }

  @Override
  public List<String> issuerWarnings(BridgeAddress token) throws IOException {
    if (token.equals(BridgeAddress.ZERO)) {
      return List.of();
    }
    Optional<Asset> asset = asset(token);
    return asset.isEmpty()
        ? List.of("it does not exist, or its manager has destroyed it")
        : Assets.issuerWarnings(asset.get(), deployment.tokens().client().address());
  }

  /**
   * Returns an asset's parameters. They are empty for ALGO, and for an unknown or destroyed asset.
   */
  private Optional<Asset> asset(BridgeAddress token) throws IOException {
    long id = assetOf(token).orElse(0);
    return id == 0 ? Optional.empty() : deployment.chain().reader().asset(id);
  }

  @Override
  public boolean wasLimitSet(TokenId token, RsmId from) throws IOException {
    return deployment
        .tokens()
        .route(origin(token), from)
        .filter(route -> route.since() != 0 || route.capacity().signum() != 0)
        .isPresent();
  }

  @Override
  public Optional<Outbound> quoteSending(TransferRequest request, int accountBytes)
      throws IOException {
    Optional<AssetRoute> route =
        assetOf(request.token()).isEmpty()
            ? Optional.empty()
            : route(origin(originOf(request.token())), request.to());
    if (route.isEmpty()) {
      return Optional.empty();
    }
    IoFuture<SetTrust> trust = IoFuture.start(() -> deployment.inbox().trust(request.to()));
    return Optional.of(new AlgorandOutbound(route.get()).quote(request, accountBytes, trust));
  }

  @Override
  public Optional<Inbound> quoteArrival(TransferRequest request, Outbound sent) throws IOException {
    Optional<AssetRoute> route = route(origin(sent.origin()), request.from());
    if (route.isEmpty() || !route.get().peer().bridge().equals(sent.bridge())) {
      return Optional.empty();
    }
    SetTrust trust = deployment.inbox().trust(request.from());
    return Optional.of(new AlgorandInbound(route.get()).quote(request, sent, trust));
  }

  @Override
  public TransferPlan planTransfer(
      TransferRequest request, ChainDescriptor destination, Quote.Price price) throws IOException {
    String amount = metadata(request.token()).format(request.amount());
    return new TransferPlan(
        request, TransferPlan.describe(request, amount, destination), price.value(), List.of());
  }

  @Override
  public TokenListing listTokens() {
    AssetDirectory assets = deployment.assets();
    try {
      return assets.refresh(deployment.chain(), deployment.tokens(), this);
    } catch (IOException unreachable) {
      return assets.listing(/* isComplete= */ false);
    }
  }

  @Override
  public TokenListing listForms(Map<TokenId, TokenMetadata> wanted) {
    // There is nothing to add, because listTokens already includes the wrapped tokens.
    return new TokenListing(deployment.assets().describe(), List.of(), /* isComplete= */ true);
  }

  @Override
  public Optional<TransferEntry> transferIn(LoggedEntry entry) throws IOException {
    return deployment.claimant(Optional.empty()).transferIn(entry);
  }

  @Override
  public List<Payout> payoutsOf(Payout.Selection selection) throws IOException {
    return deployment.payouts(Optional.empty()).waiting(selection);
  }

  @Override
  public Optional<String> releaseObstacle(Payout payout) throws IOException {
    return deployment.payouts(Optional.empty()).obstacle(payout, Optional.empty());
  }

  private Optional<AssetRoute> route(Origin origin, RsmId remote) throws IOException {
    return AssetRoute.read(deployment.connections(), deployment.tokens(), origin, remote);
  }

  @Override
  public Optional<TransferRecord> recordOf(
      MessageId id, BridgeAddress ticket, Optional<Hash32> sentIn) throws IOException {
    return records().recordOf(id, ticket, sentIn);
  }

  @Override
  public Optional<TransferDelay> arrival(MessageId id, Instant since) throws IOException {
    return records().arrival(id, since);
  }

  private TransferRecords records() throws IOException {
    return new TransferRecords(deployment.connections(), deployment.tokens());
  }
}
