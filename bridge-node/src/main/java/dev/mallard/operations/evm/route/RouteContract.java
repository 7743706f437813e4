package dev.mallard.operations.evm.route;

import dev.mallard.chain.MessageId;
import dev.mallard.chain.evm.internal.contracts.Erc20Reader;
import dev.mallard.chain.evm.internal.contracts.PayoutReader;
import dev.mallard.chain.evm.internal.contracts.TokenBridgeReader;
import dev.mallard.chain.evm.internal.contracts.TokenRouteReader;
import dev.mallard.chain.model.Payout;
import dev.mallard.contracts.TokenRoute;
import dev.mallard.operations.evm.client.ChainTime;
import dev.mallard.operations.evm.client.DeployedChain;
import dev.mallard.operations.evm.client.Erc20Metadata;
import dev.mallard.operations.evm.client.PinnedChain;
import dev.mallard.operations.evm.code.ContractBuild;
import dev.mallard.operations.evm.code.DeployedCode;
import dev.mallard.operations.evm.transfer.DelayedPayouts;
import dev.mallard.operations.family.Access;
import dev.mallard.operations.family.RoutePort;
import dev.mallard.operations.family.model.route.ReserveTopUp;
import dev.mallard.operations.family.model.route.RouteCustody;
import dev.mallard.operations.family.model.route.RouteLink;
import dev.mallard.operations.family.model.route.RouteMode;
import dev.mallard.operations.family.model.route.RouteRoles;
import dev.mallard.operations.family.model.route.RouteTransfer;
import dev.mallard.operations.family.model.token.TokenMetadata;
import dev.mallard.operations.family.model.transfer.LimitBucket;
import dev.mallard.stake.BridgeAddress;
import dev.mallard.stake.Hash32;
import dev.mallard.stake.RsmId;
import dev.mallard.stake.StreamId;
import java.io.IOException;
import java.math.BigInteger;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.Set;
import org.apache.tuweni.bytes.Bytes;
import org.web3j.crypto.ContractUtils;
import org.web3j.crypto.Hash;
import org.web3j.protocol.core.methods.response.Log;
import org.web3j.utils.Numeric;

/** Reads a {@code TokenRoute}. Thread-safe. */
public final class RouteContract implements RoutePort {
  private static final int AMOUNT_BYTES = 32;
  private static final Duration NAME_TTL = Duration.ofMinutes(10);

  private final DeployedChain chain;
  private final BridgeAddress address;
  private final TokenRouteReader reader;
  private final CachedReads reads;
  private final CachedReads names;
  private final RouteIntake intake;
  private volatile Optional<DeployedCode> verified = Optional.empty();

  /** Creates the reader without sending a request. */
  public RouteContract(DeployedChain chain, BridgeAddress address) {
    this(chain, address, Access.COMMAND);
  }

  private RouteContract(DeployedChain chain, BridgeAddress address, Access access) {
    this.chain = chain;
    this.address = address;
    this.reader = new TokenRouteReader(address);
    this.reads = new CachedReads(chain, access);
    this.intake = new RouteIntake(chain, address);
    this.names = new CachedReads(chain, access, NAME_TTL);
  }

  /** Returns the routes that a chain's file lists. */
  public static List<RouteContract> listed(DeployedChain chain) {
    return listed(chain, Access.COMMAND);
  }

  /**
   * Returns the routes that a chain's file lists. For requests of third parties, their reads are
   * cached, so their roles, connected chains and limits may be a few seconds old.
   */
  public static List<RouteContract> listed(DeployedChain chain, Access access) {
    return chain.file().applications().routes().stream()
        .map(address -> new RouteContract(chain, address, access))
        .toList();
  }

  /** Returns the address that a route's token has if the route's constructor has created it. */
  public static BridgeAddress createdToken(BridgeAddress route) {
    return BridgeAddress.fromHex(
        ContractUtils.generateContractAddress(route.toHex(), BigInteger.ONE));
  }

  public DeployedChain chain() {
    return chain;
  }

  public TokenRouteReader reader() {
    return reader;
  }

  public PayoutReader payouts() {
    return PayoutReader.ofRoute(chain.id(), address);
  }

  CachedReads reads() {
    return reads;
  }

  @Override
  public BridgeAddress address() {
    return address;
  }

  @Override
  public Optional<RouteCustody> custody() throws IOException {
    return code().flatMap(RouteContract::custodyIn);
  }

  /**
   * Returns whether release 0.5.0 has deployed the contract. Such a contract has no {@link
   * RouteLink.Stage}s, no {@code cancelAll}, no {@code sendMax} and no successor, and does not
   * record when a payout was refused.
   */
  public boolean isOf050() throws IOException {
    return code()
        .filter(code -> code.contract().compilation().release().equals("0.5.0"))
        .isPresent();
  }

  @Override
  public Optional<BridgeAddress> predecessor() throws IOException {
    return isOf050() ? Optional.empty() : unlessZero(code().orElseThrow().address("predecessor"));
  }

  @Override
  public Optional<BridgeAddress> successor() throws IOException {
    return isOf050() ? Optional.empty() : unlessZero(reads.call(reader.successor()));
  }

  /** Returns whether this contract is a successor that does not have the token yet. */
  public boolean awaitsHandOver() throws IOException {
    return predecessor().isPresent() && reads.call(reader.awaitsHandOver());
  }

  /** Returns whether this contract or a predecessor has created the token. */
  public boolean hasOwnToken() throws IOException {
    DeployedCode code = code().orElseThrow();
    return isOf050()
        ? code.address("token").equals(createdToken(address))
        : Numeric.toBigInt(code.encode("hasOwnToken")).signum() != 0;
  }

  private Optional<DeployedCode> code() throws IOException {
    if (verified.isEmpty()) {
      verified =
          ContractBuild.identify(
                  reads.get("code", () -> chain.chain().code(address.toHex())), "TokenRoute")
              .stream()
              .filter(code -> code.address("outbox").equals(chain.file().outbox()))
              .filter(code -> code.address("inbox").equals(chain.file().inbox()))
              .findFirst();
    }
    return verified;
  }

  /**
   * Decodes how the route holds its token from the code's immutables. Returns empty for an unknown
   * mode, because a modified constructor can return the route's code with any immutable values.
   */
  private static Optional<RouteCustody> custodyIn(DeployedCode code) {
    BigInteger mode = Numeric.toBigInt(code.encode("mode"));
    int decimals = Numeric.toBigInt(code.encode("decimals")).intValue() & 0xff;
    return List.of(RouteMode.values()).stream()
        .filter(known -> BigInteger.valueOf(known.code()).equals(mode))
        .findFirst()
        .map(known -> new RouteCustody(known, code.address("token"), decimals));
  }

  @Override
  public TokenMetadata metadata() throws IOException {
    RouteCustody custody = custody().orElseThrow();
    TokenMetadata reported = names.get("token", () -> Erc20Metadata.read(chain, custody.token()));
    return new TokenMetadata(
        reported.name(), reported.symbol(), OptionalInt.of(custody.decimals()));
  }

  @Override
  public BigInteger balance() throws IOException {
    return chain.balance(custody().orElseThrow().token(), address);
  }

  @Override
  public BigInteger supply() throws IOException {
    RouteCustody custody = custody().orElseThrow();
    return chain.read(
        custody.mode() == RouteMode.RESERVE
            ? reader.circulating()
            : new Erc20Reader(custody.token()).totalSupply());
  }

  @Override
  public BigInteger issued() throws IOException {
    RouteCustody custody = custody().orElseThrow();
    return custody.mode() == RouteMode.RESERVE || hasOwnToken() ? supply() : intake.read().negate();
  }

  /**
   * Returns the total of native tokens with which the contract was funded for its payouts: its
   * balance plus the amount that it has put into circulation. Transfers do not change this total.
   */
  public BigInteger funded() throws IOException {
    // Read at one block, because a transfer between the two reads would change their sum.
    PinnedChain pinned = PinnedChain.newest(chain.file(), chain.chain(), chain.version());
    return pinned.balance(BridgeAddress.ZERO, address).add(pinned.read(reader.circulating()));
  }

  @Override
  public Optional<ReserveTopUp> topUp(List<Payout> waiting) throws IOException {
    if (custody().orElseThrow().mode() != RouteMode.RESERVE
        || waiting.isEmpty()
        || successor().isPresent()) {
      return Optional.empty();
    }
    // The result asks the issuer to raise the route's total funding by what its balance lacks for
    // the waiting payouts. The total is read first, then the balance, then the payouts. In this
    // order, a release or a top-up between the reads cannot make the result too high.
    BigInteger funded = funded();
    BigInteger missing = balance().negate();
    for (Payout payout : waiting) {
      if (!payout.awaitsVerifier() && canPay(payout)) {
        missing = missing.add(payout.amount());
      }
    }
    return missing.signum() > 0
        ? Optional.of(new ReserveTopUp(chain.id(), address, missing, funded.add(missing)))
        : Optional.empty();
  }

  /**
   * Returns whether a payout still waits, and was not voided by a rewind of the Inbox. A route of
   * release 0.5.0 still lists voided payouts as waiting.
   */
  private boolean canPay(Payout payout) throws IOException {
    Optional<Payout> held =
        payout.remote() > 0 ? held(new RsmId(payout.remote()), payout.id()) : Optional.empty();
    return held.isPresent()
        && !chain.read(
            chain.inboxReader().isVoid(BigInteger.valueOf(payout.remote()), held.get().cause()));
  }

  @Override
  public RouteRoles roles() throws IOException {
    return new RouteRoles(
        reads.call(reader.issuer()),
        unlessZero(reads.call(reader.guardian())),
        unlessZero(reads.call(reader.verifier())));
  }

  @Override
  public List<RsmId> linkedChains() throws IOException {
    return reads.call(reader.linkedChains());
  }

  @Override
  public Optional<RouteLink> link(RsmId remote) throws IOException {
    var link = reads.call(reader.links(BigInteger.valueOf(remote.value())));
    if (link.peer().equals(BridgeAddress.ZERO)) {
      return Optional.empty();
    }
    return Optional.of(
        new RouteLink(
            link.peer(),
            link.decimals(),
            link.isLocking(),
            link.isPaused(),
            link.arrivalGas(),
            stageOf(remote)));
  }

  private RouteLink.Stage stageOf(RsmId remote) throws IOException {
    if (isOf050()) {
      return RouteLink.Stage.USED;
    }
    int stage = reads.call(reader.stageOf(BigInteger.valueOf(remote.value())));
    if (stage >= RouteLink.Stage.values().length) {
      throw new IOException(chain.rpcLabel() + " returned an invalid stage of a link");
    }
    return List.of(RouteLink.Stage.values()).get(stage);
  }

  @Override
  public Optional<LimitBucket> limit(RsmId remote) throws IOException {
    TokenRouteReader.Limit limit = reads.call(reader.limitOf(BigInteger.valueOf(remote.value())));
    if (limit.capacity().signum() == 0) {
      return Optional.empty();
    }
    BigInteger now = reads.get("now", () -> ChainTime.now(chain.chain()));
    return Optional.of(
        new LimitBucket(
            limit.capacity(),
            limit.perSecond(),
            level(limit.used(), limit.perSecond(), now),
            Optional.of(level(limit.queued(), limit.perSecond(), now)),
            /* isExact= */ true));
  }

  @Override
  public List<Payout> payoutsOf(Payout.Selection selection) throws IOException {
    return new DelayedPayouts(chain, Optional.of(address)).waiting(selection);
  }

  @Override
  public Optional<Hash32> causeOf(Payout payout) throws IOException {
    return Optional.of(chain.read(payouts().cause(payout.id())))
        .filter(cause -> !cause.equals(Hash32.ZERO));
  }

  /**
   * Returns the transfers that an account has sent with itself as the refund address. The event
   * omits that address. The key of the contract's record includes it, so a transfer matches if a
   * record exists under the key computed with this account.
   */
  @Override
  public List<RouteTransfer> sentBy(BridgeAddress account, RsmId destination) throws IOException {
    List<RouteTransfer> transfers = new ArrayList<>();
    BigInteger to = BigInteger.valueOf(destination.value());
    for (Log log : chain.events(address, TokenRoute.TRANSFERSENT_EVENT, to).all()) {
      var sent = TokenBridgeReader.TRANSFER_SENT.decode(log);
      if (sent.sender().equals(account)) {
        MessageId id = new MessageId(new StreamId(chain.id(), destination), sent.index());
        RouteTransfer transfer = new RouteTransfer(id, sent.amount(), account, sent.recipient());
        if (progress(transfer).state() != RouteTransfer.State.UNKNOWN) {
          transfers.add(transfer);
        }
      }
    }
    return transfers;
  }

  @Override
  public Optional<MessageId> lastRejection(RouteTransfer transfer) throws IOException {
    StreamId stream = transfer.id().stream();
    return chain
        .events(
            address,
            TokenRoute.TRANSFERREJECTED_EVENT,
            BigInteger.valueOf(stream.source().value()),
            BigInteger.valueOf(transfer.id().index()),
            Numeric.toBigInt(keyOf(transfer)))
        .newest()
        .map(TokenRouteReader.TRANSFER_REJECTED::decode)
        .map(rejected -> new MessageId(stream.reverse(), rejected.message()));
  }

  @Override
  public RouteTransfer.Progress progress(RouteTransfer transfer) throws IOException {
    var stored = chain.read(reader.records(Hash32.of(keyOf(transfer))));
    int state = stored.state();
    if (state >= RouteTransfer.State.values().length) {
      throw new IOException(chain.rpcLabel() + " returned an invalid record of a transfer");
    }
    return new RouteTransfer.Progress(
        List.of(RouteTransfer.State.values()).get(state), stored.payout());
  }

  @Override
  public long payoutCount() throws IOException {
    return chain.read(payouts().count());
  }

  @Override
  public Optional<Payout> held(RsmId remote, long id) throws IOException {
    Optional<Payout> payout = chain.read(payouts().waiting(id));
    return payout.isPresent() && payout.get().remote() == remote.value()
        ? causeOf(payout.get()).map(payout.get()::withCause)
        : Optional.empty();
  }

  @Override
  public Map<Long, Payout.Delivery> deliveriesOf(RsmId remote, Set<Long> ids, long lastBlock)
      throws IOException {
    return new PayoutDeliveries(chain, payouts(), remote).find(ids, lastBlock);
  }

  /** Returns the value of {@code TokenRoute.transferId}. */
  public static byte[] keyOf(RouteTransfer transfer) {
    return Hash.sha3(
        Bytes.concatenate(
                Bytes.ofUnsignedLong(transfer.id().stream().source().value()),
                Bytes.ofUnsignedLong(transfer.id().stream().destination().value()),
                Bytes.ofUnsignedLong(transfer.id().index()),
                Bytes.wrap(Numeric.toBytesPadded(transfer.amount(), AMOUNT_BYTES)),
                Bytes.wrap(transfer.refundTo().toBytes()),
                Bytes.wrap(transfer.recipient().toBytes()))
            .toArrayUnsafe());
  }

  private static BigInteger level(
      TokenRouteReader.Bucket bucket, BigInteger perSecond, BigInteger now) {
    return LimitBucket.drained(bucket.level(), perSecond, now.subtract(bucket.since()).longValue());
  }

  private static Optional<BridgeAddress> unlessZero(BridgeAddress account) {
    return Optional.of(account).filter(named -> !named.equals(BridgeAddress.ZERO));
  }
}
