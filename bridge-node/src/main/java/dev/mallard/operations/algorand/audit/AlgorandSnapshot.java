package dev.mallard.operations.algorand.audit;

import dev.mallard.chain.KeccakAccumulator;
import dev.mallard.chain.OutboxEntry;
import dev.mallard.chain.PayloadHash;
import dev.mallard.chain.algorand.internal.algod.Account;
import dev.mallard.chain.algorand.internal.algod.Asset;
import dev.mallard.chain.algorand.internal.algod.Holding;
import dev.mallard.chain.algorand.internal.contracts.BridgeReader;
import dev.mallard.chain.algorand.internal.contracts.RoundReader;
import dev.mallard.chain.algorand.internal.contracts.model.Deposits;
import dev.mallard.chain.algorand.internal.contracts.model.Origin;
import dev.mallard.chain.algorand.internal.contracts.model.PeerBox;
import dev.mallard.chain.algorand.internal.contracts.model.RegistryState;
import dev.mallard.chain.algorand.internal.contracts.model.RouteBox;
import dev.mallard.chain.algorand.internal.contracts.model.ShortAddresses;
import dev.mallard.chain.algorand.internal.contracts.model.TokenBox;
import dev.mallard.chain.algorand.internal.contracts.model.TokenBoxes;
import dev.mallard.chain.algorand.internal.contracts.model.TransferBox;
import dev.mallard.chain.algorand.internal.contracts.model.TransferBox.State;
import dev.mallard.chain.algorand.internal.transactions.Address;
import dev.mallard.chain.algorand.internal.transactions.calls.TokenClient;
import dev.mallard.chain.model.Payout;
import dev.mallard.chain.model.RateLimit;
import dev.mallard.chain.model.StreamPosition;
import dev.mallard.config.input.Amounts;
import dev.mallard.operations.algorand.audit.AlgorandSnapshot.Reserves.Reserve;
import dev.mallard.operations.algorand.client.AlgorandChain;
import dev.mallard.operations.algorand.node.ConnectionReader;
import dev.mallard.operations.algorand.node.GovernanceNotices;
import dev.mallard.operations.algorand.token.Assets;
import dev.mallard.operations.family.Deployment;
import dev.mallard.operations.family.Snapshot;
import dev.mallard.operations.family.model.audit.AuditReport;
import dev.mallard.operations.family.model.audit.OpenItem;
import dev.mallard.operations.family.model.audit.StreamFault;
import dev.mallard.operations.family.model.audit.TokenAccounts;
import dev.mallard.operations.family.model.audit.TokenAccounts.Escrow;
import dev.mallard.operations.family.model.audit.TokenAccounts.IssuerAction;
import dev.mallard.operations.family.model.audit.TokenAccounts.Supply;
import dev.mallard.operations.family.model.audit.TokenEntry;
import dev.mallard.operations.family.model.guide.StakeCoverage;
import dev.mallard.operations.family.model.guide.StakeSource;
import dev.mallard.operations.family.model.message.Lookup;
import dev.mallard.operations.family.model.stream.BundleEnd;
import dev.mallard.operations.family.model.stream.StreamEnds;
import dev.mallard.operations.family.model.stream.StreamEnds.Certified;
import dev.mallard.operations.family.model.token.TokenMetadata;
import dev.mallard.operations.family.model.trust.InboxTrust;
import dev.mallard.stake.BridgeAddress;
import dev.mallard.stake.Hash32;
import dev.mallard.stake.RsmId;
import java.io.IOException;
import java.math.BigInteger;
import java.time.Instant;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.function.Predicate;
import java.util.stream.Stream;
import org.apache.tuweni.bytes.Bytes;
import org.jspecify.annotations.Nullable;

/**
 * The bridge's state on an Algorand network after one round, for an audit. Algod serves a past
 * round only through listings of boxes, and only briefly, so the snapshot holds those boxes in
 * memory.
 */
public final class AlgorandSnapshot implements Snapshot {
  /**
   * How many blocks the quick audit before a transfer searches for the Inbox's last certificate.
   */
  private static final int QUICK_CERTIFICATE_ROUNDS = 32;

  /**
   * How many blocks a full audit searches for the Inbox's last certificate: as many as an algod
   * keeps by default.
   */
  private static final int CERTIFICATE_ROUNDS = 1_000;

  private static final BigInteger STAKE_SCALE =
      BigInteger.TEN.pow(Amounts.NATIVE_DECIMALS - AlgorandChain.ALGO.decimals());

  private final Deployment deployment;
  private final AlgorandChain chain;
  private final RsmId remote;
  private final RoundReader boxes;
  private final AlgorandStreams streams;
  private final StreamEnds ends;
  private final @Nullable Tokens tokens;

  /**
   * The TokenBridge's state, which is read only if the audit covers tokens as well as streams
   * ([AVM-6], [AVM-7], [AVM-8]).
   *
   * @param sent the records of the transfers to the remote chain, by the id of their refund
   */
  private record Tokens(
      Optional<PeerBox> peer,
      TokenBoxes boxes,
      Map<Hash32, TransferBox> sent,
      Instant time,
      Reserves reserves) {}

  private AlgorandSnapshot(
      Deployment deployment, AlgorandChain chain, RsmId remote, Optional<TokenClient> bridge)
      throws IOException {
    var status = chain.status();
    this.deployment = deployment;
    this.chain = chain;
    this.remote = remote;
    this.boxes = chain.at(status.lastRound());
    this.streams =
        new AlgorandStreams(
            chain,
            boxes,
            remote,
            bridge.isPresent() ? CERTIFICATE_ROUNDS : QUICK_CERTIFICATE_ROUNDS);
    this.ends = streams.ends(status.isCatchingUp());
    this.tokens = bridge.isPresent() ? readTokens(bridge.get()) : null;
  }

  /** Takes a snapshot at algod's newest round. */
  public static Snapshot pin(Deployment deployment, AlgorandChain chain, RsmId remote, Scope scope)
      throws IOException {
    Optional<TokenClient> bridge =
        scope == Scope.TOKENS ? Optional.of(chain.tokens().client()) : Optional.empty();
    return chain.inOneRound(() -> new AlgorandSnapshot(deployment, chain, remote, bridge));
  }

  @Override
  public Snapshot advance() throws IOException {
    return pin(deployment, chain, remote, Scope.TOKENS);
  }

  private Tokens tokens() {
    return Objects.requireNonNull(tokens, "only the streams were pinned");
  }

  private Tokens readTokens(TokenClient bridge) throws IOException {
    Optional<PeerBox> peer = boxes.peer(bridge, remote);
    TokenBoxes read = boxes.tokens(bridge);
    Map<Hash32, TransferBox> sent = new LinkedHashMap<>();
    Stream.concat(read.transfers().stream(), read.payouts().values().stream())
        .filter(box -> box.chain().equals(remote) && box.state() != State.DELAYED_ARRIVAL)
        .forEach(box -> sent.put(TokenAccounts.refundId(box.index(), box.payloadHash()), box));
    return new Tokens(peer, read, sent, time(), new Reserves(chain, bridge));
  }

  @Override
  public Deployment deployment() {
    return deployment;
  }

  @Override
  public StreamEnds streams() {
    return ends;
  }

  @Override
  public long block() {
    return boxes.round();
  }

  @Override
  public Instant time() throws IOException {
    return chain.timeOf(boxes.round());
  }

  @Override
  public InboxTrust trust() {
    return streams.trust();
  }

  @Override
  public BundleEnd readAccepted() throws IOException {
    return boxes
        .source(remote)
        .map(box -> new BundleEnd(new StreamPosition(box.count(), box.acc()), box.sequence()))
        .orElse(BundleEnd.START);
  }

  /** Returns true, because every block of Algorand is final. */
  @Override
  public boolean isCanonical() {
    return true;
  }

  @Override
  public Optional<String> readSent(Predicate<OutboxEntry> reader) throws IOException {
    return streams.readSent(reader);
  }

  @Override
  public Lookup<Certified> lastCertificate() throws IOException {
    return streams.lastCertificate();
  }

  /** Finds no reorg, because every block of Algorand is final. */
  @Override
  public Lookup<StreamFault> findReorg(Snapshot destination) {
    return new Lookup.NotYet<>();
  }

  @Override
  public TokenAccounts accounts() throws IOException {
    TokenBoxes read = tokens().boxes();
    List<TokenEntry.Transfer> transfers = new ArrayList<>();
    Map<Hash32, Hash32> refundsByCause = new HashMap<>();
    for (var refund : tokens().sent().entrySet()) {
      TransferBox sent = refund.getValue();
      transfers.add(
          new TokenEntry.Transfer(sent.index(), sent.entryHash(), refund.getKey(), amountOf(sent)));
      if (sent.state() == State.SENT) {
        refundsByCause.put(sent.cause(), refund.getKey());
      }
    }
    Map<Payout, BigInteger> delayed = new LinkedHashMap<>();
    List<OpenItem> open = new ArrayList<>(streams.overflowed());
    read.kept().forEach(hash -> open.add(new OpenItem.KeptEntry(hash)));
    for (Map.Entry<Bytes, TransferBox> named : read.payouts().entrySet()) {
      TransferBox box = named.getValue();
      Payout payout = box.payout(chain.id(), named.getKey().toArray());
      if (box.state() != State.UNFUNDED_REFUND) {
        delayed.put(payout, amountOf(box).units());
      } else if (box.chain().equals(remote)) {
        open.add(new OpenItem.UnfundedRefund(amountOf(box), payout));
      }
    }
    return new TokenAccounts(
        ShortAddresses.ofApplication(tokens().reserves().bridge().id()),
        read.registered(chain.id(), remote),
        read.registered(remote, remote),
        delayed,
        open,
        transfers,
        refundsByCause,
        PayloadHash.SHA_256,
        /* checksRefunds= */ true,
        /* canRewind= */ false,
        /* voidUntil= */ 0);
  }

  /**
   * Returns the amount in the TokenBridge's record of a transfer, converted to the unit that the
   * token has on its origin chain.
   */
  private TokenEntry.Amount amountOf(TransferBox transfer) throws IOException {
    TokenBoxes.Registered registered =
        tokens()
            .boxes()
            .tokenOf(transfer.asset())
            .orElseThrow(() ->
                new IOException(
                    "algod returned a transfer of the unregistered asset " + transfer.asset()));
    return new TokenEntry.Amount(
        registered.chain(),
        registered.token(),
        transfer.amount().multiply(registered.box().scale()));
  }

  @Override
  public Escrow escrow(BridgeAddress token) throws IOException {
    Origin origin = new Origin(chain.id(), token);
    Optional<String> id = Assets.assetOf(token).stream().mapToObj(Long::toString).findFirst();
    TokenBox box = tokens().boxes().token(origin).orElse(null);
    if (box == null) {
      BigInteger none = BigInteger.ZERO;
      return new Escrow(
          id, none, none, none, Optional.empty(), Optional.empty(), Optional.empty(), List.of());
    }
    Reserve reserve = tokens().reserves().of(origin, box);
    BigInteger amount =
        tokens().boxes().route(origin, remote).map(RouteBox::available).orElse(BigInteger.ZERO);
    return new Escrow(
        id,
        amount,
        tokens().boxes().totalEscrow(origin).subtract(amount),
        reserve.balance(),
        Optional.empty(),
        limit(origin, box),
        box.asset() == 0 ? Optional.empty() : issuerAction(box, reserve),
        reserve
            .asset()
            .map(asset -> Assets.issuerWarnings(asset, tokens().reserves().bridge().address()))
            .orElse(List.of()));
  }

  private static Optional<IssuerAction> issuerAction(TokenBox box, Reserve reserve) {
    if (reserve.asset().isEmpty()) {
      return Optional.of(IssuerAction.DESTROYED);
    }
    if (reserve.isFrozen()) {
      return Optional.of(IssuerAction.FROZEN);
    }
    return reserve.balance().compareTo(box.required()) < 0
        ? Optional.of(IssuerAction.CLAWED_BACK)
        : Optional.empty();
  }

  /**
   * Reads the supply of a wrapped asset. Units that a holder has sent straight to the TokenBridge's
   * account, without calling it, still count as issued.
   */
  @Override
  public Optional<Supply> supply(BridgeAddress token) throws IOException {
    Origin origin = new Origin(remote, token);
    TokenBox box = tokens().boxes().token(origin).orElse(null);
    if (box == null) {
      return Optional.empty();
    }
    Reserve reserve = tokens().reserves().of(origin, box);
    Asset asset =
        reserve
            .asset()
            .orElseThrow(
                () -> new IOException("algod did not return the wrapped asset " + box.asset()));
    List<String> controllers = new ArrayList<>();
    asset.manager().ifPresent(role -> controllers.add("the manager " + role));
    asset.freeze().ifPresent(role -> controllers.add("the freeze address " + role));
    asset.clawback().ifPresent(role -> controllers.add("the clawback address " + role));
    BigInteger issued = asset.total().subtract(reserve.balance().min(box.required()));
    return Optional.of(
        new Supply(
            ShortAddresses.ofApplication(box.asset()),
            Optional.of(Long.toString(box.asset())),
            TokenMetadata.sanitize(asset.symbol()),
            asset.decimals() + box.droppedDecimals(),
            issued.multiply(box.scale()),
            limit(origin, box),
            controllers));
  }

  private Optional<RateLimit> limit(Origin origin, TokenBox box) {
    BigInteger scale = box.scale();
    return tokens()
        .boxes()
        .route(origin, remote)
        .filter(route -> route.capacity().signum() != 0)
        .map(route -> Assets.limitAt(route, tokens().time().getEpochSecond()))
        .map(limit ->
            new RateLimit(
                limit.capacity().multiply(scale),
                limit.perSecond().multiply(scale),
                limit.room().multiply(scale)));
  }

  @Override
  public boolean isRefundable(Hash32 refund) {
    TransferBox sent = tokens().sent().get(refund);
    return sent != null && sent.state() == State.SENT;
  }

  @Override
  public boolean isKept(OutboxEntry answer) {
    return tokens()
        .boxes()
        .kept()
        .contains(new KeccakAccumulator().entryHash(ends.outgoing().reverse(), answer));
  }

  /** Returns false, because Algorand's Inbox cannot be rewound to undo an entry. */
  @Override
  public boolean isVoid(Hash32 entry) {
    return false;
  }

  @Override
  public AuditReport.Chain summary() throws IOException {
    RegistryState registry =
        chain
            .reader()
            .registryState()
            .orElseThrow(() ->
                new IOException("the deployment on " + chain.file().label() + " is unfinished"))
            .value();
    int validators =
        deployment
            .registry()
            .validatorSet(BigInteger.valueOf(registry.epoch()))
            .map(set -> set.table().size())
            .orElse(0);
    return new AuditReport.Chain(
        chain.id(),
        boxes.round(),
        tokens().time(),
        registry.epoch(),
        validators,
        BigInteger.valueOf(registry.activeStake() - registry.slashedStake()).multiply(STAKE_SCALE),
        Optional.of(BigInteger.valueOf(registry.stakeFloor()).multiply(STAKE_SCALE)),
        streams.remoteSetExpiry(),
        roles(),
        List.of(),
        GovernanceNotices.read(new ConnectionReader(chain), List.of(remote)),
        new AuditReport.ValidatorSource(
            new StakeCoverage(StakeSource.BONDS, Optional.empty()), Optional.empty()),
        tokens().peer().map(PeerBox::freeSlots),
        AlgorandChain.ALGO.label(),
        deployment.label(),
        chain.file().title());
  }

  /**
   * Returns the administrator and the guardian of each application. The Outbox stores these two
   * roles for all of them.
   */
  private List<AuditReport.Roles> roles() throws IOException {
    BridgeReader.Globals globals = chain.reader().globals();
    Address admin = globals.admin();
    Address guardian = globals.settings().guardian();
    var display = Optional.of(new AuditReport.Roles.Display(admin.toString(), guardian.toString()));
    return Stream.of("Outbox", "Inbox", "TokenBridge")
        .map(name ->
            new AuditReport.Roles(
                name, shortForm(admin), /* isCouncil= */ false, shortForm(guardian), display))
        .toList();
  }

  private static BridgeAddress shortForm(Address role) {
    return role.bytes().isZero() ? BridgeAddress.ZERO : ShortAddresses.ofAccount(role);
  }

  /**
   * Reads the TokenBridge's balances for a snapshot. Algod serves balances only for its newest
   * round, so each is compared with the amount that the TokenBridge owes after that same round.
   * Transfers do not change this surplus or shortfall, so it also applies to the slightly older
   * snapshot.
   */
  record Reserves(AlgorandChain chain, TokenClient bridge) {
    /**
     * The TokenBridge's holding of one asset, in the asset's own unit.
     *
     * @param balance for ALGO, without the minimum balance and the prepaid storage for delayed
     *     payouts
     * @param asset empty for ALGO, and for a destroyed asset
     */
    record Reserve(BigInteger balance, boolean isFrozen, Optional<Asset> asset) {}

    /**
     * Returns the TokenBridge's holding of a token as of the snapshot from which {@code token} was
     * read.
     */
    Reserve of(Origin origin, TokenBox token) throws IOException {
      return chain.inOneRound(() -> {
        Holding held =
            token.asset() == 0
                ? algo()
                : chain
                    .reader()
                    .holding(bridge.address(), token.asset())
                    .orElseThrow(() -> missing(token));
        TokenBox later =
            chain.at(held.round()).token(bridge, origin).orElseThrow(() -> missing(token));
        BigInteger surplus = held.amount().subtract(later.required());
        return new Reserve(
            token.required().add(surplus).max(BigInteger.ZERO),
            held.isFrozen(),
            chain.reader().asset(token.asset()));
      });
    }

    private Holding algo() throws IOException {
      Account account = chain.reader().account(bridge.address());
      long slots =
          chain.at(account.round()).peers(bridge).stream().mapToLong(PeerBox::freeSlots).sum();
      return new Holding(
          account.round(),
          BigInteger.valueOf(account.spendable() - slots * Deposits.RECORD),
          /* isFrozen= */ false);
    }

    /**
     * Returns the error for a holding that algod did not return. It must exist: the TokenBridge
     * never opts out of an asset, and a holding remains even if its asset is destroyed.
     */
    private IOException missing(TokenBox token) {
      return new IOException(
          "algod at "
              + chain.algodName()
              + " did not return the TokenBridge's holding of asset "
              + token.asset());
    }
  }
}
