package dev.mallard.operations.flow.connect;

import dev.mallard.chain.ledger.NamedTable;
import dev.mallard.operations.family.chain.Currency;
import dev.mallard.operations.family.model.Refusal;
import dev.mallard.operations.family.model.connect.Candidates;
import dev.mallard.stake.RsmId;
import dev.mallard.stake.StakeTable;
import java.io.IOException;
import java.math.BigInteger;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.function.Consumer;

/**
 * The validators and the price that a {@link WaitingConnection} shows when it starts, and to which
 * it holds all later steps. Registration is permissionless, so a run that waits must not accept a
 * validator that it did not show at the start.
 */
final class Review {
  /** How far the price may rise during the wait. Once set, it can be lowered only gradually. */
  private static final BigInteger PRICE_RISE_MAX = BigInteger.TWO;

  private final ConnectionTerms terms;
  private final Consumer<String> output;
  private final Map<RsmId, Shown> shown = new HashMap<>();

  /**
   * One chain's validators and message price, as the administrator saw them when the wait began.
   *
   * @param first the validator set that the other chain registers, which may be of an earlier epoch
   */
  private record Shown(Candidates current, Candidates first, BigInteger weiPerGas) {}

  Review(ConnectionTerms terms, Consumer<String> output) {
    this.terms = terms;
    this.output = output;
  }

  boolean isShown() {
    return !shown.isEmpty();
  }

  /** Shows and remembers both chains' validators and prices. Fails if a chain has no validators. */
  void show(Side one, Side other, Pricing pricing) throws IOException {
    Map<RsmId, Shown> read = new HashMap<>();
    List<String> lines = new ArrayList<>();
    MessagePrice price = pricing.now();
    for (Side side : List.of(one, other)) {

      Candidates current = current(side);
      Candidates first = unregisteredFirstSet(side, current.currency()).orElse(current);
      if (side.remote().inbox().trustedSet(side.id()).isEmpty()) {
        terms.requireExpected(side.chain(), first);
      }
      BigInteger weiPerGas = pricing.on(side, price);
      read.put(side.id(), new Shown(current, first, weiPerGas));
      lines.add("Registered validators on " + side.label() + ":");
      current.lines().forEach(line -> lines.add("  " + line));
      if (!first.stakes().equals(current.stakes())) {
        lines.add("Its stream begins in an earlier epoch, with these validators:");
        first.lines().forEach(line -> lines.add("  " + line));
      }
    }
    List<Candidates> sets = read.values().stream().map(Shown::current).toList();
    for (Side side : List.of(one, other)) {

      if (side.planner().isAdmin() && !side.hasPrice() && terms.weiPerGas().isEmpty()) {
        lines.add(
            ("At current gas prices, a message from " + side.label())
                + (" with a gas limit of " + MessagePrice.EXAMPLE_GAS + " will cost ")
                + fee(
                    side,
                    pricing.on(side, price),
                    side.chain().outbox().messageGas(side.remote(), sets))
                + ". This command stops if that more than doubles.");
      }
    }
    lines.add("Review both lists of validators. This command stops if either changes.");
    lines.forEach(output);
    shown.putAll(read);
  }

  /**
   * Fails if the other chain is about to trust a validator set of this side that has a key which
   * the administrator has excluded, or has not admitted.
   */
  static void requireExpected(Side side, ConnectionTerms terms) throws IOException {
    BigInteger epoch = side.chain().registry().epoch();
    if (!terms.admitted().entries().isEmpty()
        && epoch.signum() > 0
        && side.remote().inbox().trustedSet(side.id()).isEmpty()) {
      Optional<Candidates> first = unregisteredFirstSet(side, side.currency());
      terms.requireExpected(
          side.chain(), first.isPresent() ? first.get() : setOf(side, epoch, side.currency()));
    }
  }

  /** Reads both chains' validators again, and fails if they have changed. */
  void verifyBoth(Side first) throws IOException {
    verify(current(first));
    verify(current(first.opposite()));
  }

  /**
   * Fails unless a chain's registered validators are those that the administrator saw when the wait
   * began.
   */
  void verify(Candidates candidates) throws Refusal {
    requireSame(of(candidates.chain()).current(), candidates);
  }

  /**
   * Fails unless a validator set that the other chain is about to register is the set that the
   * administrator saw when the wait began.
   */
  void verifyRegistration(StakeTable table) throws Refusal {
    Candidates first = of(table.rsm()).first();
    requireSame(first, Candidates.of(table, first.currency()));
  }

  /** Fails if a price that is about to be set has risen too far. */
  void verifyPrice(Side side, BigInteger weiPerGas) throws IOException {
    BigInteger before = of(side.id()).weiPerGas();
    if (weiPerGas.compareTo(before.multiply(PRICE_RISE_MAX)) > 0) {
      long gas =
          side.chain()
              .outbox()
              .messageGas(side.remote(), shown.values().stream().map(Shown::current).toList());
      throw new Refusal(
          ("gas prices have risen: a message from " + side.label() + " would cost ")
              + (fee(side, weiPerGas, gas) + " instead of " + fee(side, before, gas))
              + ". Repeat this command to accept that, or choose a price with --wei-per-gas");
    }
  }

  private static String fee(Side side, BigInteger weiPerGas, long messageGas) {
    return MessagePrice.exampleFee(
            side.chain().family().traits().priceRules().roundUp(weiPerGas), messageGas)
        + " "
        + side.currency().label();
  }

  private Shown of(RsmId chain) {
    return Objects.requireNonNull(shown.get(chain));
  }

  private Candidates current(Side side) throws IOException {
    Candidates candidates = terms.candidates(side.chain());
    // The epoch is read second, because it may begin while the candidates are read.
    BigInteger epoch = side.chain().registry().epoch();
    return epoch.signum() == 0 ? candidates : setOf(side, epoch, candidates.currency());
  }

  private static Optional<Candidates> unregisteredFirstSet(Side side, Currency unit)
      throws IOException {
    SetVerdict set = SetVerdict.read(side.chain(), side.remote());
    return set.needsRegistration() && set.firstEpoch().signum() > 0
        ? Optional.of(setOf(side, set.firstEpoch(), unit))
        : Optional.empty();
  }

  private static Candidates setOf(Side side, BigInteger epoch, Currency unit) throws IOException {
    String missing = "the registry of " + side.label() + " has no valid validator set";
    NamedTable set =
        side.chain().registry().validatorSet(epoch).orElseThrow(() -> new IOException(missing));
    return Candidates.of(set.table(), unit);
  }

  private static void requireSame(Candidates shown, Candidates found) throws Refusal {
    shown.requireUnchanged(
        found.stakes(), "Review them with --wait --dry-run, then repeat this command");
  }
}
