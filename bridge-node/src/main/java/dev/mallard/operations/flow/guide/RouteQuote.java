package dev.mallard.operations.flow.guide;

import static dev.mallard.operations.family.chain.ChainNames.chainLabel;
import static dev.mallard.operations.flow.route.RoutePair.isAboveLimit;

import dev.mallard.operations.family.Deployment;
import dev.mallard.operations.family.model.Finding;
import dev.mallard.operations.family.model.IoFunction;
import dev.mallard.operations.family.model.guide.Quote;
import dev.mallard.operations.family.model.guide.QuoteCode;
import dev.mallard.operations.family.model.guide.StreamWarning;
import dev.mallard.operations.family.model.guide.TransferRequest;
import dev.mallard.operations.family.model.transfer.Inbound;
import dev.mallard.operations.family.model.transfer.LimitBucket;
import dev.mallard.operations.flow.route.RoutePair;
import dev.mallard.operations.flow.route.RouteTrust;
import dev.mallard.stake.BridgeAddress;
import dev.mallard.stake.RsmId;
import dev.mallard.stake.StreamId;
import java.io.IOException;
import java.math.BigInteger;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/**
 * The part of a transfer's quote in which a token route's rules differ from the TokenBridge's.
 *
 * @param limitSeconds how long the rate limit would delay the payout
 */
record RouteQuote(Quote.Route terms, long limitSeconds, List<Finding> warnings) {
  private static final String SET_A_LIMIT = "Ask the route's issuer to set a limit.";
  private static final String NEEDS_RELEASE =
      " After that, a node or any account must release it, which costs gas there.";

  /**
   * Reads the terms and warnings of a transfer over a token route, from the roles in the route's
   * two contracts and from their rate limits.
   *
   * @param sent the amount in the source's unit, without the remainder that the destination's
   *     decimals cannot represent
   */
  static RouteQuote read(
      RoutePair pair,
      BigInteger sent,
      Inbound inbound,
      IoFunction<RsmId, Optional<Deployment>> chains)
      throws IOException {
    RoutePair.End from = pair.source();
    RoutePair.End to = pair.destination();
    StreamId stream = new StreamId(from.chain().id(), to.chain().id());
    List<Finding> warnings = new ArrayList<>(checkSource(from, stream, sent));
    if (to.link().isPaused()) {
      warnings.add(new StreamWarning(stream).routePaused(/* isOnSource= */ false));
    }
    BigInteger received = inbound.received();
    Optional<LimitBucket> limit = inbound.limit();
    BigInteger room = limit.map(LimitBucket::room).orElse(BigInteger.ZERO);
    boolean hasVerifier = to.route().roles().verifier().isPresent();
    boolean awaitsVerifier = hasVerifier && (received.compareTo(room) > 0 || to.link().isPaused());
    long delay = 0;
    if (awaitsVerifier) {
      warnings.add(awaitsVerifier(to, room));
    } else if (!hasVerifier && isAboveLimit(limit, received)) {
      warnings.add(exceeded(to, received, limit));
    } else if (received.compareTo(room) > 0) {
      delay = limit.orElseThrow().delaySeconds(received);
      Finding over =
          TransferQuote.overLimit(to.chain().id(), limit.get(), received, /* isCall= */ false);
      warnings.add(over.withDetail(over.detail() + NEEDS_RELEASE));
    }
    String trust = RouteTrust.describe(List.of(from.route(), to.route()), chains);
    return new RouteQuote(
        new Quote.Route(from.route().address(), awaitsVerifier, trust, refund(to.chain().label())),
        delay,
        warnings);
  }

  /**
   * Returns the reasons to refuse a transfer that the route's contract on the source shows by
   * itself, given that it is open to that destination.
   */
  static List<Finding> checkSource(RoutePair.End from, StreamId stream, BigInteger sent)
      throws IOException {
    List<Finding> refusals = new ArrayList<>();
    if (from.link().isPaused()) {
      refusals.add(new StreamWarning(stream).routePaused(/* isOnSource= */ true));
    }
    checkRefund(from, stream.destination(), sent).ifPresent(refusals::add);
    return refusals;
  }

  /**
   * Refuses an amount that could not be refunded if the transfer failed, because the refund would
   * exceed what the rate limit on the source admits ({@code TokenRoute.sendMax}). A route of
   * release 0.5.0 would accept that amount itself.
   */
  private static Optional<Finding> checkRefund(RoutePair.End from, RsmId to, BigInteger sent)
      throws IOException {
    if (from.route().roles().verifier().isPresent()) {
      return Optional.empty();
    }
    BigInteger max = from.route().limit(to).map(LimitBucket::admittedMax).orElse(BigInteger.ZERO);
    if (sent.compareTo(max) <= 0) {
      return Optional.empty();
    }
    return Optional.of(
        QuoteCode.REFUND_LIMIT.error(
            ("The route's rate limit on " + from.chain().label())
                + (max.signum() == 0 ? " is zero" : " is too low")
                + ": if the transfer failed, the route could not refund it.",
            max.signum() == 0
                ? SET_A_LIMIT
                : "Send at most " + from.route().metadata().format(max) + " in one transfer."));
  }

  /** Refuses a transfer that one of the route's contracts would not take, or would never pay. */
  static Optional<Finding> checkOpen(RoutePair.End end, boolean isSource) throws IOException {
    Optional<BridgeAddress> successor =
        end.link().isOpen() ? Optional.empty() : end.route().successor();
    if (successor.isPresent()) {
      String next = successor.get().toHex();
      return Optional.of(
          QuoteCode.ROUTE_CLOSED.error(
              ("The token route has handed its token to its successor " + next)
                  + (" on " + end.chain().label() + "."),
              "Send over the successor. If it is not listed, `mallard route list "
                  + (next + "` adds it to the chain files.")));
    }
    return end.link().isOpen() || (!isSource && end.link().isPermanent())
        ? Optional.empty()
        : Optional.of(
            QuoteCode.ROUTE_CLOSED.error(
                "The token route's link between these chains is closed on "
                    + (end.chain().label() + "."),
                "Its issuer is setting the route up or replacing it: try again later."));
  }

  /**
   * Returns a token route's terms as far as its contract on the source shows them, for a
   * destination that cannot be read.
   */
  static Quote.Route readSource(RoutePair.End from, String destination) throws IOException {
    String trust = RouteTrust.describe(List.of(from.route()), _ -> Optional.empty());
    return new Quote.Route(
        from.route().address(), /* awaitsVerifier= */ false, trust, refund(destination));
  }

  private static String refund(String destination) {
    return ("A transfer that fails is refunded only after a transaction on " + destination)
        + ", which costs gas and a message fee there.";
  }

  private static Finding awaitsVerifier(RoutePair.End to, BigInteger room) throws IOException {
    return QuoteCode.AWAITS_VERIFIER.warning(
        "The payout would wait on "
            + to.chain().label()
            + " until the route's verifier confirms it."
            + NEEDS_RELEASE,
        "The verifier confirms once the source's block is final, unless it is offline."
            + (room.signum() == 0 || to.link().isPaused()
                ? ""
                : " Up to " + to.route().metadata().format(room) + " would not wait."));
  }

  private static Finding exceeded(
      RoutePair.End to, BigInteger amount, Optional<LimitBucket> limit) {
    return QuoteCode.LIMIT_EXCEEDED.error(
        ("The route's rate limit on " + to.chain().label())
            + (limit.isEmpty() ? " is zero" : " cannot pay this amount within seven days")
            + ": the transfer would fail there.",
        limit.isEmpty()
            ? SET_A_LIMIT
            : amount.compareTo(limit.get().admittedMax()) > 0
                ? "Send less."
                : "Send less, or later.");
  }

  /**
   * Refuses a request that names no route between its chains, or another token than the route's.
   */
  static Finding unknown(TransferRequest request, boolean isListed) {
    String route = request.route().orElseThrow().toHex();
    return QuoteCode.UNKNOWN_TOKEN.error(
        isListed
            ? "The route " + route + " carries another token than " + request.token().toHex() + "."
            : route
                + " is not a listed token route from "
                + chainLabel(request.from())
                + " to "
                + chainLabel(request.to())
                + ", or its two contracts are not linked correctly with each other.",
        "Choose a route from /v1/deployment or `mallard token list`.");
  }

  /**
   * Returns the refusal of a token that the TokenBridge cannot carry. If an open token route
   * carries that token, the refusal's remedy is changed to name the route.
   */
  static Finding advise(
      Finding refusal, BridgeAddress token, Deployment source, Deployment destination) {
    try {
      return RoutePair.between(source, destination).stream()
          .filter(pair -> pair.source().custody().token().equals(token))
          .filter(pair -> pair.source().link().isOpen())
          .findFirst()
          .map(pair ->
              refusal.withRemedy(
                  "Send it over the token route "
                      + pair.source().route().address().toHex()
                      + " instead."))
          .orElse(refusal);
    } catch (IOException unreadable) {
      return refusal;
    }
  }
}
