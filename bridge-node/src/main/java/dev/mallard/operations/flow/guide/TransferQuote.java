package dev.mallard.operations.flow.guide;

import static dev.mallard.operations.family.chain.ChainNames.chainLabel;
import static dev.mallard.operations.family.chain.ChainNames.chainTitle;

import dev.mallard.operations.family.Deployment;
import dev.mallard.operations.family.Families;
import dev.mallard.operations.family.TokenCarrier;
import dev.mallard.operations.family.chain.ChainDescriptor;
import dev.mallard.operations.family.model.Finding;
import dev.mallard.operations.family.model.IoFunction;
import dev.mallard.operations.family.model.account.AccountAddress;
import dev.mallard.operations.family.model.guide.Quote;
import dev.mallard.operations.family.model.guide.QuoteCode;
import dev.mallard.operations.family.model.guide.StreamWarning;
import dev.mallard.operations.family.model.guide.TransferRequest;
import dev.mallard.operations.family.model.token.TokenMetadata;
import dev.mallard.operations.family.model.traits.FamilyTexts.Feature;
import dev.mallard.operations.family.model.traits.FamilyTraits;
import dev.mallard.operations.family.model.transfer.Inbound;
import dev.mallard.operations.family.model.transfer.LimitBucket;
import dev.mallard.operations.family.model.transfer.Outbound;
import dev.mallard.operations.flow.route.RoutePair;
import dev.mallard.stake.RsmId;
import dev.mallard.text.Plural;
import java.io.IOException;
import java.math.BigInteger;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.stream.Stream;

/**
 * Joins the terms of two chains of any families into the quote of one transfer. It is the part of
 * the {@link SendCheck} that depends on the transfer's accounts and amount.
 */
public final class TransferQuote {
  private final TransferRequest request;
  private final Deployment source;
  private final Deployment destination;
  private final Optional<RoutePair> route;
  private final IoFunction<RsmId, Optional<Deployment>> chains;
  private final boolean mayBuyGas;
  private final List<Finding> warnings = new ArrayList<>();

  private TransferQuote(
      TransferRequest request,
      Deployment source,
      Deployment destination,
      Optional<RoutePair> route,
      IoFunction<RsmId, Optional<Deployment>> chains,
      boolean mayBuyGas) {
    this.request = withDefaultRecipient(request, source, destination.family().traits());
    this.source = source;
    this.destination = destination;
    this.route = route;
    this.chains = chains;
    this.mayBuyGas = mayBuyGas;
  }

  /**
   * Makes the sender the recipient if the request names none. It does so only within one family,
   * because the sender's address means nothing on a chain of another family.
   */
  private static TransferRequest withDefaultRecipient(
      TransferRequest request, Deployment source, FamilyTraits destination) {
    boolean isToSender =
        request.recipient().isEmpty() && source.family().traits().name().equals(destination.name());
    return request.sender().filter(_ -> isToSender).map(request::withRecipient).orElse(request);
  }

  /**
   * Reads both chains, and returns the quote.
   *
   * @param chains opens any chain of the route, or returns empty if it has no file
   * @param mayBuyGas whether to fail, instead of omitting a warning, if the recipient's need for
   *     gas is unknown
   */
  public static Quote read(
      TransferRequest request,
      Deployment source,
      Deployment destination,
      IoFunction<RsmId, Optional<Deployment>> chains,
      boolean mayBuyGas)
      throws IOException {
    Optional<RoutePair> route = Optional.empty();
    if (request.route().isPresent()) {
      route = RoutePair.at(request.route().get(), source, destination);
      if (route.filter(pair -> pair.source().custody().token().equals(request.token())).isEmpty()) {
        return Quote.refused(RouteQuote.unknown(request, route.isPresent()));
      }
      Optional<Finding> closed = RouteQuote.checkOpen(route.get().source(), /* isSource= */ true);
      if (closed.isEmpty()) {
        closed = RouteQuote.checkOpen(route.get().destination(), /* isSource= */ false);
      }
      if (closed.isPresent()) {
        return Quote.refused(closed.get());
      }
    }
    return new TransferQuote(request, source, destination, route, chains, mayBuyGas).quote();
  }

  /**
   * Returns the quote that the source and the destination's chain file allow, for a destination
   * that cannot be read. That is enough to return tokens to their origin chain. An original token
   * has all decimals of its wrapped token, a token route's contract knows the destination's
   * decimals, and a transfer that cannot be paid is refunded.
   */
  static Quote readSource(TransferRequest asked, Deployment source, ChainDescriptor destination)
      throws IOException {
    FamilyTraits there = Families.of(destination).traits();
    Optional<RoutePair.End> route =
        asked.route().isEmpty()
            ? Optional.empty()
            : RoutePair.towards(source, destination).stream()
                .filter(end -> end.route().address().equals(asked.route().get()))
                .findFirst();
    if (asked.route().isPresent()
        && route.filter(end -> end.custody().token().equals(asked.token())).isEmpty()) {
      return Quote.refused(RouteQuote.unknown(asked, route.isPresent()));
    }
    Optional<Finding> refusal = checkCall(asked, source, destination.label(), there);
    if (refusal.isEmpty() && route.isPresent()) {
      refusal = RouteQuote.checkOpen(route.get(), /* isSource= */ true);
    }
    if (refusal.isPresent()) {
      return Quote.refused(refusal.get());
    }
    int dropped = route.map(end -> end.custody().decimals() - end.link().decimals()).orElse(0);
    BigInteger dust = asked.amount().mod(BigInteger.TEN.pow(Math.max(0, dropped)));
    TransferRequest request =
        withDefaultRecipient(asked, source, there).withAmount(asked.amount().subtract(dust));
    Outbound outbound =
        carrier(source, route).quoteSending(request, there.accountBytes()).orElse(null);
    if (outbound == null) {
      return Quote.refused(unknownToken(request, source, destination.label()));
    }
    outbound.awaitReads();
    boolean isDeposit =
        route.map(end -> !end.link().isLocking()).orElse(isDeposit(request, outbound));
    Outbound.Cost cost = outbound.cost().get();
    StreamWarning stream = new StreamWarning(request.stream());
    List<Finding> warnings =
        new ArrayList<>(TrustWarnings.of(outbound.trust().get(), Optional.empty(), isDeposit));
    if (dust.signum() > 0) {
      RoutePair.End end = route.orElseThrow();
      var precision =
          new Inbound.Precision(end.link().decimals(), dropped, end.route().metadata().symbol());
      warnings.add(dustWarning(destination.label(), precision, request.amount(), dust));
    }
    if (outbound.isPaused()) {
      warnings.add(stream.sourcePaused());
    }
    if (route.isPresent()) {
      warnings.addAll(RouteQuote.checkSource(route.get(), request.stream(), request.amount()));
    }
    warnings.addAll(cost.warnings());
    checkUnreadRecipient(request, outbound, destination).ifPresent(warnings::add);
    return new Quote(
        cost.price(),
        Optional.empty(),
        cost.balance(),
        cost.allowance(),
        Optional.empty(),
        0,
        warnings,
        Optional.of(
            new Quote.Transfer(
                request.amount(), dust, Optional.empty(), Optional.empty(), cost.call())),
        route.isEmpty()
            ? Optional.empty()
            : Optional.of(RouteQuote.readSource(route.get(), destination.label())),
        Optional.empty(),
        isDeposit);
  }

  private static Optional<Finding> checkUnreadRecipient(
      TransferRequest request, Outbound outbound, ChainDescriptor destination) throws IOException {
    AccountAddress recipient = request.recipient().orElse(null);
    if (recipient == null) {
      return request.sender().map(_ -> noRecipient(destination.label()));
    }
    if (recipient.bytes().size() != Families.of(destination).traits().accountBytes()) {
      return Optional.of(noRecipient(destination.label()));
    }
    if (!request.data().isEmpty()) {
      return Optional.empty(); // Unless the recipient takes the call, the transfer is refunded.
    }
    StreamWarning stream = new StreamWarning(request.stream());
    if (destination.hasContract(recipient.address())
        || recipient.address().equals(outbound.origin().address())) {
      return Optional.of(stream.bridgeContract(recipient.plain()));
    }
    return outbound.isRecipientContract().get()
        ? Optional.of(stream.contract(recipient.plain()))
        : Optional.empty();
  }

  private static Finding noRecipient(String destination) {
    return QuoteCode.RECIPIENT_INCOMPLETE.error(
        "The request names no account on " + destination + ".", "Name the recipient.");
  }

  private static Optional<Finding> checkCall(
      TransferRequest request, Deployment source, String destination, FamilyTraits there) {
    boolean isRouted = request.route().isPresent();
    if ((!request.isCall() && request.data().isEmpty())
        || (!isRouted
            && Stream.of(source.family().traits(), there)
                .allMatch(end -> end.texts().whyUnsupported(Feature.RECIPIENT_CALLS).isEmpty()))) {
      return Optional.empty();
    }
    return Optional.of(
        QuoteCode.CALL_UNSUPPORTED.error(
            (isRouted
                    ? "A transfer over a token route"
                    : "A transfer from " + source.label() + " to " + destination)
                + " cannot call its recipient.",
            "Send it without a call."));
  }

  private Quote quote() throws IOException {
    Optional<Finding> noCall =
        checkCall(request, source, destination.label(), destination.family().traits());
    if (noCall.isPresent()) {
      return Quote.refused(noCall.get());
    }
    Optional<Outbound> outbound = sending(request.amount());
    Optional<Inbound> inbound = outbound.isEmpty() ? Optional.empty() : arrival(outbound.get());
    BigInteger dust =
        request
            .amount()
            .mod(
                BigInteger.TEN.pow(
                    inbound.flatMap(Inbound::precision).map(Inbound.Precision::dropped).orElse(0)));
    if (dust.signum() > 0) {
      // The dust, the part of the amount that the destination's decimals cannot represent, is not
      // sent. The price and the sender's balance are therefore checked again without it.
      outbound = sending(request.amount().subtract(dust));
      outbound.ifPresent(Outbound::awaitReads);
    }
    return outbound.isEmpty() || inbound.isEmpty()
        ? Quote.refused(
            RouteQuote.advise(
                unknownToken(request, source, destination.label()),
                request.token(),
                source,
                destination))
        : join(outbound.get(), inbound.get(), dust);
  }

  private Optional<Inbound> arrival(Outbound outbound) throws IOException {
    try {
      return carrier(destination, route.map(RoutePair::destination))
          .quoteArrival(request, outbound);
    } finally {
      outbound.awaitReads();
      // Rethrows any failure of the source's background reads, which takes precedence over whatever
      // the destination has returned.
      var _ = outbound.cost().get();
      var _ = outbound.trust().get();
    }
  }

  private Optional<Outbound> sending(BigInteger amount) throws IOException {
    return carrier(source, route.map(RoutePair::source))
        .quoteSending(request.withAmount(amount), destination.family().traits().accountBytes());
  }

  private static TokenCarrier carrier(Deployment chain, Optional<RoutePair.End> route) {
    return route.isPresent() ? chain.carrier(route.get().route()) : chain.tokenBridge();
  }

  private static boolean isDeposit(TransferRequest request, Outbound outbound) {
    return outbound.origin().chain().equals(request.from());
  }

  private static Finding unknownToken(
      TransferRequest request, Deployment source, String destination) throws IOException {
    FamilyTraits family = source.family().traits();
    String token =
        request.isNativeToken() && family.notation().contractForm().isPresent()
            ? family.currency().label()
            : family.notation().address(request.token());
    RsmId origin = source.tokenBridge().originOf(request.token()).chain();
    if (!origin.equals(request.from()) && !origin.equals(request.to())) {
      return onward("Token " + token, origin, request.to());
    }
    return QuoteCode.UNKNOWN_TOKEN.error(
        "Token " + token + " cannot be bridged to " + destination + ".",
        "Choose a token from /v1/deployment or `mallard token list`.");
  }

  /** Refuses to send a wrapped token to another chain than its origin. */
  public static Finding onward(String token, RsmId origin, RsmId destination) {
    return QuoteCode.UNKNOWN_TOKEN.error(
        token
            + " comes from "
            + chainLabel(origin)
            + ", and crosses only between that chain and one other.",
        "Send it to "
            + chainLabel(origin)
            + " first, and from there to "
            + chainLabel(destination)
            + ".");
  }

  private Quote join(Outbound outbound, Inbound inbound, BigInteger dust) throws IOException {
    warnings.addAll(
        route.isPresent()
            ? TrustWarnings.ofRoute(
                outbound.trust().get(), inbound.trust(), route.get().isDeposit())
            : TrustWarnings.of(
                outbound.trust().get(),
                Optional.of(inbound.trust()),
                isDeposit(request, outbound)));
    BigInteger sent = request.amount().subtract(dust);
    if (dust.signum() > 0) {
      warnOfDust(inbound.precision().orElseThrow(), sent, dust);
    }
    if (request.recipient().isEmpty() && request.sender().isPresent()) {
      warnings.add(noRecipient(destination.label()));
    }
    Outbound.Cost cost = outbound.cost().get();
    Inbound.Payment payment = inbound.payment();
    if (mayBuyGas && payment.gasFailure().isPresent()) {
      throw payment.gasFailure().get();
    }
    StreamWarning stream = new StreamWarning(request.stream());
    if (outbound.isPaused()) {
      warnings.add(stream.sourcePaused());
    }
    if (inbound.isPaused()) {
      warnings.add(stream.destinationPaused(inbound.isCalled()));
    }
    long delay;
    Optional<Quote.Route> terms = Optional.empty();
    List<Finding> obstacles =
        Stream.concat(cost.warnings().stream(), payment.warnings().stream()).toList();
    if (route.isPresent()) {
      RouteQuote rules = RouteQuote.read(route.get(), sent, inbound, chains);
      // Obstacles such as the token's own limits are listed first, because waiting for the route's
      // rate limit or verifier does not overcome them.
      warnings.addAll(0, obstacles);
      warnings.addAll(rules.warnings());
      delay = rules.limitSeconds();
      terms = Optional.of(rules.terms());
    } else {
      delay = checkLimit(inbound);
      warnings.addAll(obstacles);
    }
    Optional<Quote.GasOffer> gas = payment.gasNeeded().flatMap(this::offerGas);
    return new Quote(
        cost.price(),
        Optional.of(inbound.token()),
        cost.balance(),
        cost.allowance(),
        payment.balance(),
        delay,
        warnings,
        Optional.of(
            new Quote.Transfer(
                sent, dust, Optional.of(inbound.received()), inbound.tokenText(), cost.call())),
        terms,
        gas,
        route.map(RoutePair::isDeposit).orElse(isDeposit(request, outbound)));
  }

  /**
   * Warns of the TokenBridge's rate limit, and returns for how many seconds the payout would wait.
   */
  private long checkLimit(Inbound inbound) {
    BigInteger received = inbound.received();
    long delay = inbound.limit().map(limit -> limit.delaySeconds(received)).orElse(0L);
    if (delay > 0) {
      warnings.add(
          inbound.canDelay()
              ? overLimit(request.to(), inbound.limit().orElseThrow(), received, inbound.isCalled())
              : noSlot());
    }
    return inbound.canDelay() && !inbound.isCalled() ? delay : 0;
  }

  private Optional<Quote.GasOffer> offerGas(BigInteger needed) {
    GasQuote gas =
        GasQuote.forReturn(
            source, destination, needed, request.recipient().map(AccountAddress::address));
    warnings.add(gas.warning(source.file(), destination.file(), needed));
    return gas.offer();
  }

  private void warnOfDust(Inbound.Precision precision, BigInteger sent, BigInteger dust)
      throws IOException {
    // A route's token can have another symbol on each chain.
    String symbol =
        route.isPresent() ? route.get().source().route().metadata().symbol() : precision.symbol();
    var named = new Inbound.Precision(precision.decimals(), precision.dropped(), symbol);
    warnings.add(dustWarning(destination.label(), named, sent, dust));
  }

  private static Finding dustWarning(
      String destination, Inbound.Precision precision, BigInteger sent, BigInteger dust) {
    TokenMetadata unit =
        new TokenMetadata(
            "", precision.symbol(), OptionalInt.of(precision.decimals() + precision.dropped()));
    String text =
        ("On " + destination + " the token has " + precision.decimals() + " decimals")
            + (", so the amount is rounded down to " + unit.format(sent) + ".");
    return sent.signum() == 0
        ? QuoteCode.AMOUNT_TOO_SMALL.error(
            text,
            "Send at least " + unit.dropDecimals(precision.dropped()).format(BigInteger.ONE) + ".")
        : QuoteCode.AMOUNT_ROUNDED.warning(
            text, "Your account keeps the remaining " + unit.format(dust) + ".");
  }

  /**
   * Warns of an amount above the rate limit. The bridge delays an ordinary payout, but refunds a
   * transfer that calls its recipient.
   */
  static Finding overLimit(
      RsmId destination, LimitBucket bucket, BigInteger amount, boolean isCall) {
    boolean isFull = bucket.used().compareTo(bucket.capacity()) >= 0;
    String advice =
        bucket
            .secondsToAvoidQueue(amount)
            .map(wait ->
                "Send it in " + roundedUp(wait) + " (it then fits, unless others come first)")
            .orElse(
                isFull && amount.compareTo(bucket.capacity()) <= 0 ? "Send later" : "Send less");
    String wait = roundedUp(bucket.delaySeconds(amount)) + (bucket.isExact() ? "" : " or longer");
    return QuoteCode.LIMIT.errorIf(
        isCall,
        String.format(
            Locale.ROOT,
            "%s has a rate limit on this token%s: your transfer would %s.",
            chainTitle(destination),
            isFull ? ", and earlier transfers have exhausted it" : "",
            isCall ? "fail there and be refunded" : "wait there for " + wait),
        advice
            + (isCall
                ? ", or without a call: a call cannot be delayed."
                : ", or accept the delay; then any account can release it."));
  }

  /**
   * Formats a wait, rounded up to whole minutes, or from two days on to whole hours. The web UI's
   * format.ts must agree.
   */
  static String roundedUp(long seconds) {
    long minutes = Math.ceilDiv(seconds, 60);
    if (minutes < 120) {
      return minutes == 1 ? "a minute" : minutes + " minutes";
    }
    if (minutes < 48 * 60) {
      return minutes / 60 + " hours" + remainder(minutes % 60, "minute");
    }
    long hours = Math.ceilDiv(minutes, 60);
    return hours / 24 + " days" + remainder(hours % 24, "hour");
  }

  private static String remainder(long count, String unit) {
    return count == 0 ? "" : " and " + Plural.of(count, unit);
  }

  private Finding noSlot() {
    return QuoteCode.LIMIT_FULL.error(
        ("The amount exceeds the rate limit on " + destination.label())
            + ", which has no free slot for another delayed payout.",
        "Send less or later, release a delayed payout, or pay for more with `mallard token slots`.");
  }
}
