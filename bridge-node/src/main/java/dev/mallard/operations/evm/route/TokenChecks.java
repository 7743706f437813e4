package dev.mallard.operations.evm.route;

import dev.mallard.chain.evm.internal.contracts.Erc20Reader;
import dev.mallard.chain.evm.internal.transactions.EncodedCall;
import dev.mallard.operations.evm.client.ChainClient;
import dev.mallard.operations.evm.client.ContractViews;
import dev.mallard.operations.evm.transfer.ArrivalSimulation;
import dev.mallard.operations.evm.transfer.ArrivalSimulation.Refused;
import dev.mallard.operations.family.model.Finding;
import dev.mallard.operations.family.model.guide.QuoteCode;
import dev.mallard.operations.family.model.route.RouteCustody;
import dev.mallard.operations.family.model.route.RouteMode;
import dev.mallard.operations.family.model.transfer.Outbound;
import dev.mallard.stake.BridgeAddress;
import dev.mallard.stake.Hash32;
import java.io.IOException;
import java.math.BigInteger;
import java.util.List;
import java.util.Optional;
import org.apache.tuweni.bytes.Bytes;
import org.web3j.abi.datatypes.Address;
import org.web3j.abi.datatypes.Type;
import org.web3j.crypto.Hash;
import org.web3j.utils.Numeric;

/**
 * Finds out whether a transfer over a token route would fail on one chain, because of the token or
 * because the route holds too little. A simulation covers any token. The views of xERC20 and of
 * Circle's FiatToken explain a refusal, and stand in for a simulation that would need the sender's
 * approval.
 */
record TokenChecks(RouteContract route, RouteCustody custody) {
  static final int AMOUNT_BITS = 128;
  private static final int WORD_DIGITS = 64;
  private static final int SELECTOR_DIGITS = 10;
  private static final String ASK_ISSUER = "Ask the token's issuer.";

  /** Returns why the tokens could not be taken from a sender, or else why a refund would wait. */
  List<Finding> sending(Optional<BridgeAddress> sender, BigInteger amount, Outbound.Cost funds)
      throws IOException {
    if (amount.signum() == 0) {
      return List.of();
    }
    Optional<Finding> obstacle =
        amount.bitLength() > AMOUNT_BITS ? Optional.of(tooLarge()) : burnLimit(amount);
    if (obstacle.isEmpty() && sender.isPresent() && !custody.isNative()) {
      obstacle = taking(sender.get(), amount, funds);
    }
    if (obstacle.isPresent()) {
      return List.of(obstacle.get());
    }
    // A refund needs no check if the route holds the tokens, because it can always pay them back.
    return custody.isNative() || custody.mode() == RouteMode.LOCK
        ? List.of()
        : paying(sender, amount).stream()
            .map(refusal ->
                QuoteCode.REFUND_LIMIT.warning(
                    refusal.detail(),
                    "If the transfer fails, its refund waits until the token allows it."))
            .toList();
  }

  /** Returns why an account could not be paid now, even with the most gas. */
  Optional<Finding> paying(Optional<BridgeAddress> account, BigInteger amount) throws IOException {
    if (amount.signum() == 0) {
      return Optional.empty();
    }
    if (amount.bitLength() > AMOUNT_BITS) {
      return Optional.of(tooLarge());
    }
    BridgeAddress to = account.orElse(ArrivalSimulation.NEW_ACCOUNT);
    // payRefund is simulated because the route may call it on itself, and it pays in the same way
    // as an arriving transfer.
    String data =
        EncodedCall.toRoute(
                route.address(),
                contract -> contract.payRefund(Hash32.ZERO.toBytes(), to.toHex(), amount))
            .data();
    Optional<Refused> refusal = simulate(route.address(), route.address(), data);
    if (refusal.isEmpty()) {
      return Optional.empty();
    }
    Optional<Finding> known =
        custody.isNative() ? Optional.empty() : block(to, QuoteCode.RECIPIENT_FROZEN);
    known = known.isPresent() ? known : payLimit(amount);
    if (known.isPresent()) {
      return known;
    }
    return Optional.of(
        custody.isNative()
            ? QuoteCode.RECIPIENT_NOT_ALLOWED.error(
                to.toHex() + " refuses the native token on " + label() + ".",
                "Choose another recipient.")
            : refuses("pay this amount", refusal.get()));
  }

  private Optional<Finding> taking(BridgeAddress sender, BigInteger amount, Outbound.Cost funds)
      throws IOException {
    boolean lacksApproval =
        custody.mode() == RouteMode.XERC20 && isBelow(funds.allowance(), amount);
    if (isBelow(funds.balance(), amount) || lacksApproval) {
      return Optional.empty();
    }
    // The route's transferFrom would need an approval. A direct transfer by the sender needs none,
    // and passes the same checks of the token, so it is simulated instead.
    boolean isPulled = custody.mode() == RouteMode.LOCK || custody.mode() == RouteMode.FIAT_TOKEN;
    BridgeAddress caller = isPulled ? sender : route.address();
    String function =
        isPulled ? "transfer" : custody.mode() == RouteMode.XERC20 ? "burn" : "crosschainBurn";
    String data =
        selector(function + "(address,uint256)")
            + word(isPulled ? route.address() : sender)
            + Numeric.toHexStringNoPrefixZeroPadded(amount, WORD_DIGITS);
    Optional<Refused> refusal = simulate(caller, custody.token(), data);
    if (refusal.isEmpty()) {
      return Optional.empty();
    }
    Optional<Finding> known = block(sender, QuoteCode.SENDER_FROZEN);
    return known.isPresent() ? known : Optional.of(refuses("take this amount", refusal.get()));
  }

  private Optional<Finding> burnLimit(BigInteger amount) throws IOException {
    return switch (custody.mode()) {
      case LOCK, ERC7802 -> Optional.empty();
      case XERC20 -> xerc20Limit("burning", amount);
      case FIAT_TOKEN -> isPaused() ? Optional.of(paused()) : minterRole();
      case RESERVE -> {
        BigInteger circulating = route.reads().call(route.reader().circulating());
        yield circulating.compareTo(amount) >= 0
            ? Optional.empty()
            : Optional.of(
                QuoteCode.AMOUNT_TOO_LARGE.error(
                    ("Only " + format(circulating) + " can leave " + label())
                        + ": the route takes back no more than it has paid there.",
                    "Send less."));
      }
    };
  }

  private Optional<Finding> payLimit(BigInteger amount) throws IOException {
    return switch (custody.mode()) {
      case ERC7802 -> Optional.empty();
      case XERC20 -> xerc20Limit("minting", amount);
      case FIAT_TOKEN -> {
        Optional<Finding> role = minterRole();
        yield role.isPresent() ? role : minterAllowance(amount);
      }
      case LOCK, RESERVE -> {
        BigInteger held = route.chain().balance(custody.token(), route.address());
        String holds =
            custody.mode() == RouteMode.LOCK ? "The route has locked" : "The route's reserve has";
        yield held.compareTo(amount) >= 0
            ? Optional.empty()
            : Optional.of(
                QuoteCode.ESCROW_SHORT.error(
                    holds + " only " + format(held) + " on " + label() + ".",
                    "Send less, or ask the token's issuer."));
      }
    };
  }

  /** Checks xERC20's "minting" or "burning" limit, which refills over a day. */
  private Optional<Finding> xerc20Limit(String kind, BigInteger amount) throws IOException {
    Optional<BigInteger> left = routeView(kind + "CurrentLimitOf");
    if (!isBelow(left, amount)) {
      return Optional.empty();
    }
    Optional<BigInteger> max = routeView(kind + "MaxLimitOf");
    if (isBelow(max, BigInteger.ONE)) {
      return Optional.of(noRight(kind));
    }
    boolean isAboveMax = isBelow(max, amount);
    return Optional.of(
        QuoteCode.TOKEN_LIMIT.error(
            ("The token's " + kind + " limit for the route on " + label())
                + (isAboveMax
                    ? " is " + format(max.orElseThrow()) + "."
                    : " has only " + format(left.orElseThrow()) + " left."),
            isAboveMax ? "Send less." : "Send less, or later: the limit refills within a day."));
  }

  private Optional<Finding> minterRole() throws IOException {
    return isBelow(routeView("isMinter"), BigInteger.ONE)
        ? Optional.of(noRight("minting or burning"))
        : Optional.empty();
  }

  private Optional<Finding> minterAllowance(BigInteger amount) throws IOException {
    Optional<BigInteger> left = routeView("minterAllowance");
    return isBelow(left, amount)
        ? Optional.of(
            QuoteCode.TOKEN_LIMIT.error(
                "The route's minter allowance on "
                    + label()
                    + " is only "
                    + format(left.orElseThrow())
                    + ".",
                "Send less, or ask the token's issuer to raise it."))
        : Optional.empty();
  }

  /**
   * Reports if the token is paused, or has blocklisted the account or the route. It uses the views
   * of Circle's FiatToken, which a token that the route locks may have too.
   */
  private Optional<Finding> block(BridgeAddress account, QuoteCode code) throws IOException {
    if (isPaused()) {
      return Optional.of(paused());
    }
    String blocks = "The token on " + label() + " has blocklisted ";
    if (isBlocklisted(account)) {
      return Optional.of(code.error(blocks + account.toHex() + ".", ASK_ISSUER));
    }
    return isBlocklisted(route.address())
        ? Optional.of(QuoteCode.ESCROW_FROZEN.error(blocks + "the route.", ASK_ISSUER))
        : Optional.empty();
  }

  private Optional<Refused> simulate(BridgeAddress from, BridgeAddress to, String data)
      throws IOException {
    return ArrivalSimulation.refusal(chain(), from, to, Bytes.fromHexString(data));
  }

  private Finding refuses(String action, Refused refused) {
    String reason =
        refused.error().startsWith("0x")
            ? "it reverts with the error " + refused.error()
            : refused.reason();
    return QuoteCode.TOKEN_REFUSES.error(
        "The token on " + label() + " does not let the route " + action + ": " + reason + ".",
        ASK_ISSUER);
  }

  private Finding noRight(String kind) {
    return QuoteCode.TOKEN_REFUSES.error(
        "The route has no " + kind + " rights on " + label() + ".", ASK_ISSUER);
  }

  private Finding paused() {
    return QuoteCode.TOKEN_REFUSES.error(
        "The token is paused on " + label() + ".",
        "Try again once its issuer has ended the pause.");
  }

  private static Finding tooLarge() {
    return QuoteCode.AMOUNT_TOO_LARGE.error(
        "A route's amounts must fit in 128 bits.", "Send less.");
  }

  private boolean isPaused() throws IOException {
    return route.reads().get("paused", () -> view("paused")).equals(Optional.of(BigInteger.ONE));
  }

  private boolean isBlocklisted(BridgeAddress account) throws IOException {
    return view("isBlacklisted", new Address(account.toHex())).equals(Optional.of(BigInteger.ONE));
  }

  /** Calls a view of the token whose argument is the route. */
  private Optional<BigInteger> routeView(String function) throws IOException {
    return route.reads().get(function, () -> view(function, new Address(route.address().toHex())));
  }

  /** Returns the word that a view of the token returns, or empty if the token lacks that view. */
  private Optional<BigInteger> view(String function, Type<?>... arguments) throws IOException {
    return ContractViews.tryRead(
            chain(), new Erc20Reader(custody.token()).number(function, arguments))
        .flatMap(word -> word);
  }

  private static boolean isBelow(Optional<BigInteger> known, BigInteger amount) {
    return known.isPresent() && known.get().compareTo(amount) < 0;
  }

  private static String selector(String signature) {
    return Hash.sha3String(signature).substring(0, SELECTOR_DIGITS);
  }

  private static String word(BridgeAddress account) {
    return Numeric.toHexStringNoPrefixZeroPadded(Numeric.toBigInt(account.toBytes()), WORD_DIGITS);
  }

  private String format(BigInteger units) throws IOException {
    return route.metadata().format(units);
  }

  private String label() {
    return route.chain().file().label();
  }

  private ChainClient chain() {
    return route.chain().chain();
  }
}
