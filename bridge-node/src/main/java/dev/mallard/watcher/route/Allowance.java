package dev.mallard.watcher.route;

import dev.mallard.chain.model.Payout;
import dev.mallard.config.input.Amounts;
import dev.mallard.operations.family.model.token.TokenMetadata;
import dev.mallard.stake.BridgeAddress;
import dev.mallard.stake.Hash32;
import dev.mallard.watcher.route.PayoutBacklog.Tracked;
import java.math.BigDecimal;
import java.math.BigInteger;
import java.math.RoundingMode;
import java.time.Duration;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.function.Predicate;
import java.util.stream.Stream;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Limits the amount of a token route's payouts from one source chain that the watcher confirms
 * within any 24 hours. A payout is charged to this daily allowance before its confirmation is sent.
 * A payout that exceeds the allowance is charged one full allowance each day, and is confirmed once
 * the remainder fits. Not thread-safe.
 */
public final class Allowance {
  private static final Logger LOG = LoggerFactory.getLogger(Allowance.class);
  private static final Duration DAY = Duration.ofDays(1);

  /**
   * The most charges that are stored one by one, which bounds the file's size. Older charges are
   * summed by the hour.
   */
  private static final int CHARGES_MAX = 4 * PayoutBacklog.PAGE;

  private final String link;
  private final Predicate<Saved> store;
  private Saved state;
  private TokenMetadata unit = TokenMetadata.UNKNOWN;

  /** The daily allowance in the token's smallest units, or zero while it is unknown. */
  private BigInteger daily = BigInteger.ZERO;

  /** Why the operator must choose the allowance, while none is chosen. */
  private Optional<String> noDefault = Optional.empty();

  private Optional<Tracked> delayed = Optional.empty();
  private boolean isDecided;

  /**
   * An amount that a payout takes from the daily allowance for the 24 hours after {@code time}.
   *
   * @param id the payout's id, or zero for a sum of charges
   * @param gathered what the payout was charged on earlier days
   * @param isLast whether this completes the payout's amount
   */
  public record Charge(
      long id, Hash32 cause, BigInteger gathered, BigInteger amount, boolean isLast, Instant time) {
    private boolean isOf(Payout payout) {
      return id == payout.id() && cause.equals(payout.cause());
    }

    private boolean counts(Instant now) {
      return now.isBefore(time.plus(DAY));
    }

    private boolean isSimple() {
      return isLast && gathered.signum() == 0;
    }
  }

  /**
   * The state that survives a restart.
   *
   * @param standard the default allowance; zero until the token's supply was seen
   * @param nextId no payout with a lower id waited for the allowance; zero if that is not known
   */
  public record Saved(BigInteger standard, long nextId, List<Charge> charges) {
    public static final Saved NONE = new Saved(BigInteger.ZERO, 0, List.of());
  }

  /**
   * Continues from a stored state.
   *
   * @param link names the route and its source chain in the log
   * @param store saves a state, and returns whether it is durable
   */
  public Allowance(String link, Saved saved, Predicate<Saved> store) {
    this.link = link;
    this.state = saved;
    this.store = store;
  }

  /**
   * Sets the daily allowance to the operator's choice, or else to a tenth of the token's supply.
   * That default is fixed by the first supply above zero, so that forged mints cannot raise it.
   */
  public void resize(
      BridgeAddress contract,
      RouteView.Token token,
      ChosenAllowances given,
      RouteSupplies.Route route) {
    int decimals = token.custody().decimals();
    List<RouteView.Token> all =
        Stream.concat(Stream.of(token), route.contracts().stream()).toList();
    Optional<BigDecimal> chosen = given.namedFor(contract, token.peers().values());
    noDefault = Optional.empty();
    if (chosen.isEmpty()
        && !given.named().isEmpty()
        && all.stream().anyMatch(RouteView.Token::isSuccessor)) {
      // The route has replaced an earlier one. An amount that the operator gave by address may be
      // meant for any of the earlier contracts, on any chain, and the chain files omit those.
      noDefault =
          Optional.of(
              "the route is a successor, which an amount for its predecessor does not cover");
    } else {
      chosen = chosen.or(given::general);
      if (chosen.isEmpty() && all.stream().anyMatch(one -> one.custody().isNativeLock())) {
        noDefault = Optional.of("the route locks a native token, and so has no default allowance");
      }
    }
    route
        .supply()
        .filter(_ -> token.isOpen() && state.standard().signum() == 0 && noDefault.isEmpty())
        .map(total -> total.movePointRight(decimals - 1).setScale(0, RoundingMode.UP))
        .ifPresent(tenth -> save(new Saved(tenth.toBigInteger(), state.nextId(), state.charges())));
    boolean wasKnown = daily.signum() > 0;
    unit = token.metadata();
    daily =
        chosen
            .map(tokens -> tokens.movePointRight(decimals).toBigInteger())
            .orElse(noDefault.isEmpty() ? state.standard() : BigInteger.ZERO);
    if (!wasKnown && daily.signum() > 0) {
      LOG.info(
          "Confirming at most {} a day for {} ({})",
          unit.format(daily),
          link,
          ChosenAllowances.OPTION);
    }
  }

  private boolean save(Saved next) {
    boolean isDurable = store.test(next);
    if (isDurable) {
      state = next;
    }
    return isDurable;
  }

  /**
   * Charges the oldest confirmable payouts to the daily allowance, and returns those that are
   * charged in full, and so may be confirmed.
   *
   * @param prefix how many of the stream's entries are verified
   */
  public List<Tracked> admit(PayoutBacklog backlog, long prefix, Instant now) {
    // After a restart, the newest payouts are read first. Wait until the older waiting payouts are
    // read too, so that newer payouts cannot use up the allowance ahead of them.
    if (state.nextId() > 0 && !backlog.hasReadFrom(state.nextId())) {
      return List.of();
    }
    List<Charge> charges = new ArrayList<>(state.charges());
    charges.removeIf(one -> isObsolete(one, backlog, now));
    List<Tracked> candidates = backlog.confirmable(prefix, now);
    List<Tracked> batch = new ArrayList<>();
    delayed = Optional.empty();
    for (Tracked next : candidates) {
      if (batch.size() == PayoutBacklog.PAGE) {
        break;
      }
      if (charge(next.payout(), charges, now)) {
        batch.add(next);
      } else if (delayed.isEmpty()) {
        delayed = Optional.of(next);
      }
    }
    isDecided = !candidates.isEmpty() || (backlog.isComplete() && !backlog.hasConfirmable());
    return save(new Saved(state.standard(), backlog.oldestConfirmable(), compact(charges)))
        ? List.copyOf(batch)
        : List.of();
  }

  /**
   * Returns whether a charge can be forgotten. If a large payout ends while it is still being
   * charged day by day, no confirmation was sent for it, so its charge is given back at once.
   */
  private static boolean isObsolete(Charge charge, PayoutBacklog backlog, Instant now) {
    return !(charge.isLast() && charge.counts(now))
        && (charge.isSimple() || backlog.needsNoConfirmation(charge.id(), charge.cause()));
  }

  /**
   * Charges a payout to the allowance as far as possible, and returns whether it is charged in
   * full. Each further attempt to confirm the payout restarts its charge's 24 hours.
   */
  private boolean charge(Payout payout, List<Charge> charges, Instant now) {
    Optional<Charge> before = charges.stream().filter(one -> one.isOf(payout)).findFirst();
    Optional<Charge> current = before.filter(one -> one.counts(now));
    BigInteger gathered =
        before
            .map(one ->
                one.isLast() || one.counts(now) ? one.gathered() : one.gathered().add(one.amount()))
            .orElse(BigInteger.ZERO);
    BigInteger amount = payout.amount().subtract(gathered);
    boolean isLast = true;
    if (current.filter(Charge::isLast).isEmpty()) {
      isLast = amount.compareTo(daily) <= 0;
      amount = amount.min(daily);
      BigInteger others =
          used(charges, now).subtract(current.map(Charge::amount).orElse(BigInteger.ZERO));
      if (delayed.isPresent()
          || amount.signum() <= 0
          || (current.isPresent() && !isLast)
          || others.add(amount).compareTo(daily) > 0) {
        return false;
      }
    }
    before.ifPresent(charges::remove);
    charges.add(new Charge(payout.id(), payout.cause(), gathered, amount, isLast, now));
    return isLast;
  }

  private static BigInteger used(List<Charge> charges, Instant now) {
    return charges.stream()
        .filter(one -> one.counts(now))
        .map(Charge::amount)
        .reduce(BigInteger.ZERO, BigInteger::add);
  }

  private static List<Charge> compact(List<Charge> charges) {
    Map<Instant, BigInteger> sums = new TreeMap<>();
    List<Charge> kept = new ArrayList<>();
    for (int i = 0; i < charges.size(); i++) {
      Charge one = charges.get(i);
      if (one.isSimple() && i < charges.size() - CHARGES_MAX) {
        Instant endOfHour =
            one.time().minusNanos(1).truncatedTo(ChronoUnit.HOURS).plus(Duration.ofHours(1));
        sums.merge(endOfHour, one.amount(), BigInteger::add);
      } else {
        kept.add(one);
      }
    }
    return Stream.concat(
            sums.entrySet().stream()
                .map(sum ->
                    new Charge(
                        0,
                        Hash32.ZERO,
                        BigInteger.ZERO,
                        sum.getValue(),
                        /* isLast= */ true,
                        sum.getKey())),
            kept.stream())
        .toList();
  }

  /** Returns the allowance in whole tokens, or empty while it is unknown. */
  public Optional<String> daily() {
    return Optional.of(daily).filter(known -> known.signum() > 0).map(this::tokens);
  }

  /**
   * Returns the amount, in whole tokens, that was charged to the allowance in the last 24 hours.
   */
  public Optional<String> used(Instant now) {
    return daily().map(_ -> tokens(used(state.charges(), now)));
  }

  private String tokens(BigInteger units) {
    return Amounts.format(units, unit.decimals().orElse(0));
  }

  /**
   * Returns whether it is known if a payout waits for the daily allowance. It is unknown if the
   * last {@link #admit} had no payout to charge, although some may be unread or not yet ready for
   * confirmation.
   */
  public boolean isDecided() {
    return isDecided;
  }

  /** Says why no payout is confirmed until the operator chooses an allowance, if that is so. */
  public Optional<String> describeMissing() {
    return noDefault.map(why -> "the watcher confirms nothing for " + link + ", because " + why);
  }

  /**
   * Describes the first payout that waits for the daily allowance, if there is one.
   *
   * @param graceStart while the token's supply, and thus the allowance, is unknown, a payout that
   *     was first seen after this time is not reported
   */
  public Optional<String> describeDelay(Instant graceStart, Instant now) {
    if (daily.signum() == 0) {
      return delayed
          .filter(one -> !one.seenAt().isAfter(graceStart))
          .map(one ->
              "payout "
                  + one.payout().describe()
                  + " for "
                  + link
                  + " waits, because the token's supply is unknown, and with it the daily allowance");
    }
    return delayed.map(one ->
        ("payout " + one.payout().describe() + " of " + unit.format(one.payout().amount()))
            + (" for "
                + link
                + " and all later ones wait for the daily allowance of "
                + unit.format(daily))
            + (", of which " + unit.format(used(state.charges(), now)) + " is taken"));
  }
}
