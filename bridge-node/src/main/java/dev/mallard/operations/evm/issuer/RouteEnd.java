package dev.mallard.operations.evm.issuer;

import static dev.mallard.operations.family.chain.ChainNames.chainLabel;

import dev.mallard.chain.evm.internal.contracts.TokenRouteReader;
import dev.mallard.chain.evm.internal.transactions.EncodedCall;
import dev.mallard.chain.model.Payout;
import dev.mallard.chain.model.RateLimit;
import dev.mallard.config.input.Eip55;
import dev.mallard.contracts.TokenRoute;
import dev.mallard.operations.evm.client.DeployedChain;
import dev.mallard.operations.evm.client.Erc20Metadata;
import dev.mallard.operations.evm.client.Wallet;
import dev.mallard.operations.evm.price.MessageGas;
import dev.mallard.operations.evm.route.RouteContract;
import dev.mallard.operations.family.model.Step;
import dev.mallard.operations.family.model.price.ArrivalTarget;
import dev.mallard.operations.family.model.route.RouteCustody;
import dev.mallard.operations.family.model.route.RouteLink;
import dev.mallard.operations.family.model.route.RouteMode;
import dev.mallard.operations.family.model.route.RouteRoles;
import dev.mallard.operations.family.model.token.Rate;
import dev.mallard.operations.family.model.token.TokenMetadata;
import dev.mallard.operations.family.model.transfer.Carrier;
import dev.mallard.operations.flow.register.LimitChoice;
import dev.mallard.stake.BridgeAddress;
import dev.mallard.stake.RsmId;
import java.io.IOException;
import java.math.BigInteger;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.SequencedMap;
import org.jspecify.annotations.Nullable;

/**
 * A route's contract on one chain, with verified code, and its settings when it was read.
 *
 * @param hasCreatedToken whether this contract or a predecessor has created the token
 */
public record RouteEnd(
    RouteContract contract,
    RouteCustody custody,
    TokenMetadata token,
    RouteRoles roles,
    SequencedMap<RsmId, RouteLink> links,
    boolean hasCreatedToken,
    boolean isOf050,
    boolean awaitsHandOver,
    Optional<BridgeAddress> successor) {
  private static final long LINK_GAS = 220_000;

  /** Returns empty if the address is not a release's route on the chain's Outbox. */
  static Optional<RouteEnd> read(DeployedChain chain, BridgeAddress address) throws IOException {
    RouteContract contract = new RouteContract(chain, address);
    Optional<RouteCustody> custody = contract.custody();
    if (custody.isEmpty()) {
      return Optional.empty();
    }
    // If the issuer's own token cannot be read, its metadata counts as unknown. A faulty token must
    // not prevent the route from being paused.
    BridgeAddress held = custody.get().token();
    TokenMetadata token =
        contract.hasOwnToken()
            ? Erc20Metadata.read(chain, held)
            : Erc20Metadata.readOrUnknown(chain, held);
    return Optional.of(
        new RouteEnd(
            contract,
            custody.get(),
            token,
            contract.roles(),
            contract.links(),
            contract.hasOwnToken(),
            contract.isOf050(),
            contract.awaitsHandOver(),
            contract.successor()));
  }

  public DeployedChain chain() {
    return contract.chain();
  }

  public RsmId id() {
    return chain().id();
  }

  public BridgeAddress address() {
    return contract.address();
  }

  /** Returns the address with its chain, as in "0x… on chain 1". */
  public String label() {
    return Eip55.checksummed(address()) + " on " + chainLabel(id());
  }

  /** Returns whether this contract has recorded {@code other} as its counterpart on that chain. */
  boolean names(RouteEnd other) {
    RouteLink link = links.get(other.id());
    return link != null && link.peer().equals(other.address());
  }

  /**
   * Returns whether another contract's {@link RouteLink} names this contract, and correctly states
   * its token's decimals and whether it locks the token.
   */
  boolean isDescribedBy(RouteLink link) {
    return link.matches(address(), custody);
  }

  /**
   * Returns whether this contract has a {@link RouteLink} to {@code other} that describes it
   * correctly.
   */
  boolean describes(RouteEnd other) {
    RouteLink link = links.get(other.id());
    return link != null && other.isDescribedBy(link);
  }

  /**
   * Returns whether the contract controls its token: it has not handed the token to a successor,
   * and does not await it from a predecessor.
   */
  boolean isInService() {
    return !awaitsHandOver && successor.isEmpty();
  }

  /** Returns whether the contract has carried a transfer to or from any other chain. */
  boolean isUsed() {
    return links.values().stream().anyMatch(RouteLink::isPermanent);
  }

  /** Returns whether this contract has sent a transfer to {@code other}. */
  boolean hasSentTo(RouteEnd other) throws IOException {
    RouteLink link = links.get(other.id());
    // In release 0.5.0, a link to another chain is permanent even before its first transfer, so
    // only the logs show whether it was used.
    return link != null
        && names(other)
        && link.isPermanent()
        && (!isOf050
            || chain()
                .events(address(), TokenRoute.TRANSFERSENT_EVENT, number(other.id()))
                .newest()
                .isPresent());
  }

  public boolean isGuardian(BridgeAddress account) {
    return roles.issuer().equals(account) || roles.guardian().equals(Optional.of(account));
  }

  /** Formats an amount that is given in the smallest units of the token on this chain. */
  public String format(BigInteger units) {
    return custody.isNative()
        ? chain().currency().exact(units)
        : new TokenMetadata("", token.symbol(), OptionalInt.of(custody.decimals())).format(units);
  }

  /** Says how the contract takes and pays the token, as in "locks the native token". */
  public String describeCustody() {
    return describe(custody, token, hasCreatedToken());
  }

  static String describe(RouteCustody custody, TokenMetadata token, boolean isCreated) {
    String subject =
        (custody.isNative() ? "" : Eip55.checksummed(custody.token()) + " ")
            + "("
            + token.describe()
            + ")";
    return switch (custody.mode()) {
      case LOCK -> custody.isNative() ? "locks the native token" : "locks the token " + subject;
      case RESERVE -> "pays the native token from a reserve";
      case ERC7802 ->
          "mints and burns " + (isCreated ? "its own token " : "the ERC-7802 token ") + subject;
      case XERC20 -> "mints and burns the xERC20 token " + subject;
      case FIAT_TOKEN -> "mints and burns the FiatToken " + subject;
    };
  }

  /**
   * Returns the rate limit on the payouts and refunds that another chain's messages cause here.
   * With a capacity of zero, the limit lets nothing through.
   */
  public Rate rate(RsmId remote) throws IOException {
    var limit = chain().read(new TokenRouteReader(address()).limitOf(number(remote)));
    return new Rate(limit.capacity(), limit.perSecond());
  }

  /**
   * Returns whether the wanted rate limit would let another chain's messages cause more payouts
   * than the present limit does.
   */
  public boolean isLoosenedBy(RsmId remote, Rate wanted) throws IOException {
    return wanted.capacity().signum() > 0
        && !wanted.equals(rate(remote))
        && contract
            .limit(remote)
            .map(now -> wanted.loosens(new RateLimit(now.capacity(), now.perSecond(), now.room())))
            .orElse(true);
  }

  /** Describes a limit, as in "5 T at once, refilled in 24 hours". */
  public String describe(Rate rate) {
    if (rate.capacity().signum() == 0) {
      return "zero, so each payout needs the verifier's confirmation";
    }
    BigInteger seconds = rate.capacity().divide(rate.perSecond()).max(BigInteger.ONE);
    Duration refill =
        Duration.ofSeconds(seconds.min(BigInteger.valueOf(Integer.MAX_VALUE)).longValue());
    return new LimitChoice(Optional.empty(), refill, _ -> false)
        .describe(this::format, rate.capacity());
  }

  /**
   * Returns a step that links this contract with its counterpart on another chain. It also replaces
   * a wrong {@link RouteLink} that has carried no transfer.
   */
  Step link(Wallet issuer, RouteEnd peer, Rate rate) {
    boolean isLocking = peer.custody.mode() == RouteMode.LOCK;
    var call =
        EncodedCall.toRoute(
            address(),
            route ->
                route.link(
                    number(peer.id()),
                    peer.address().toHex(),
                    BigInteger.valueOf(peer.custody.decimals()),
                    isLocking,
                    rate.capacity(),
                    rate.perSecond()));
    Step step =
        new Step(
            (links.containsKey(peer.id()) ? "correct the link with " : "link ")
                + (chainLabel(peer.id()) + ", with the limit " + describe(rate)),
            LINK_GAS,
            () -> contract.link(peer.id()).filter(peer::isDescribedBy).isPresent(),
            issuer.transaction(call));
    return isOf050 ? step.permanent(peer.describeTrust()) : step;
  }

  /** Describes what another of the route's contracts comes to trust by linking with this one. */
  String describeTrust() {
    return ("the route trusts " + label() + ", whose amounts have " + custody.decimals())
        + " decimals"
        + (custody.mode() == RouteMode.LOCK ? ", as the only contract that locks the token" : "");
  }

  /**
   * Returns a step that allows or stops new transfers with another chain, by opening or closing its
   * {@link RouteLink}. A contract of release 0.5.0 cannot do either.
   */
  public Step setOpen(Wallet issuer, RsmId remote, boolean isOpen) {
    return new Step(
        (isOpen ? "open" : "close") + " the link with " + chainLabel(remote),
        () -> contract.link(remote).filter(RouteLink::isOpen).isPresent() == isOpen,
        issuer.transaction(
            EncodedCall.toRoute(address(), route -> route.setOpen(number(remote), isOpen))));
  }

  /**
   * Returns a step that changes the rate limit for a chain. It is skipped if the values are
   * unchanged, which preserves the count of the capacity that is already used.
   */
  public Step setLimit(Wallet issuer, RsmId remote, Rate rate) {
    return new Step(
        "set the limit for " + chainLabel(remote) + " to " + describe(rate),
        () -> rate(remote).equals(rate),
        issuer.transaction(
            EncodedCall.toRoute(
                address(),
                route -> route.setLimit(number(remote), rate.capacity(), rate.perSecond()))));
  }

  public Step setPaused(Wallet guardian, RsmId remote, boolean isPaused) {
    return new Step(
        (isPaused ? "pause" : "resume")
            + " the route's transfers to and from "
            + chainLabel(remote),
        () -> chain().read(new TokenRouteReader(address()).isPaused(number(remote))) == isPaused,
        guardian.transaction(
            EncodedCall.toRoute(address(), route -> route.setPaused(number(remote), isPaused))));
  }

  /**
   * Returns a step that sets the gas limit with which transfers execute on another chain. It may
   * come after the step that links that chain, in the same plan.
   */
  public Step setArrivalGas(Wallet issuer, RsmId remote, ArrivalTarget target) {
    var call =
        EncodedCall.toRoute(
            address(),
            route -> route.setArrivalGas(number(remote), BigInteger.valueOf(target.gas())));
    Step step =
        new Step(
            target.describe(remote),
            () ->
                target.isMetBy(
                    contract
                        .link(remote)
                        .map(RouteLink::arrivalGas)
                        .orElse(Carrier.Kind.ROUTE.gasMin())),
            issuer.transaction(call));
    return issuer.following(() -> contract.link(remote).isPresent(), step);
  }

  /**
   * Returns the gas that a route's transfer needs to execute on a chain, now and after the chain's
   * scheduled forks.
   */
  public static ArrivalTarget neededOn(DeployedChain destination) throws IOException {
    return ArrivalTarget.atLeast(
        MessageGas.needs(destination.chain().stateGasAhead()).arrivalGas(Carrier.Kind.ROUTE));
  }

  /**
   * Describes the step that raises the gas limit of transfers to a newly linked chain. Returns
   * empty if the default limit suffices.
   */
  static Optional<String> describeRaise(DeployedChain destination) throws IOException {
    return Optional.of(neededOn(destination))
        .filter(target -> !target.isMetBy(Carrier.Kind.ROUTE.gasMin()))
        .map(target -> target.describe(destination.id()));
  }

  public Step setRoles(Wallet issuer, RouteRoles wanted) {
    var call =
        EncodedCall.toRoute(
            address(),
            route ->
                route.setRoles(
                    wanted.issuer().toHex(), orZero(wanted.guardian()), orZero(wanted.verifier())));
    Step step =
        new Step(
            "set the route's roles to " + describe(wanted),
            () -> contract.roles().equals(wanted),
            issuer.transaction(call));
    return wanted.issuer().equals(roles.issuer())
        ? step
        : step.permanent("the present issuer gives up its role, and cannot take it back");
  }

  /** Returns why an account cannot cancel a payout, or empty if it can. */
  public Optional<String> cancellationObstacle(Wallet caller, Payout payout) throws IOException {
    return isGuardian(BridgeAddress.fromHex(caller.address()))
        ? Optional.empty()
        : caller.revertReason(EncodedCall.toRoute(address(), route -> route.cancel(payout.key())));
  }

  public Step cancel(Wallet caller, Payout payout) {
    return new Step(
        "cancel the payout of "
            + payout.name()
            + ": "
            + format(payout.amount())
            + " to "
            + payout.owner(),
        () -> contract.causeOf(payout).isEmpty(),
        caller.transaction(EncodedCall.toRoute(address(), route -> route.cancel(payout.key()))));
  }

  /**
   * Returns a step that cancels all waiting payouts and refunds that a chain has caused, including
   * those that arrive before the step executes.
   */
  public Step cancelAll(Wallet guardian, RsmId remote, List<Payout> waiting) {
    BigInteger total =
        waiting.stream().map(Payout::amount).reduce(BigInteger.ZERO, BigInteger::add);
    return new Step(
        ("cancel all payouts and refunds that " + chainLabel(remote) + " has caused: ")
            + (waiting.size() + " now, of " + format(total) + " in total"),
        () -> {
          for (Payout payout : waiting) {
            if (contract.causeOf(payout).isPresent()) {
              return false;
            }
          }
          return true;
        },
        guardian.transaction(
            EncodedCall.toRoute(address(), route -> route.cancelAll(number(remote)))));
  }

  /** Names the accounts that hold the roles, as in "issuer 0x…, no guardian, verifier 0x…". */
  public static String describe(RouteRoles roles) {
    return ("issuer " + Eip55.checksummed(roles.issuer()))
        + roles
            .guardian()
            .map(one -> ", guardian " + Eip55.checksummed(one))
            .orElse(", no guardian")
        + roles
            .verifier()
            .map(one -> ", verifier " + Eip55.checksummed(one))
            .orElse(", no verifier");
  }

  static String orZero(Optional<BridgeAddress> account) {
    return account.orElse(BridgeAddress.ZERO).toHex();
  }

  private static BigInteger number(RsmId chain) {
    return BigInteger.valueOf(chain.value());
  }

  /** Returns this contract's linked chains, or only the given one. */
  public List<RsmId> remotes(@Nullable Long only) {
    return links().keySet().stream()
        .filter(remote -> only == null || remote.value() == only)
        .toList();
  }
}
