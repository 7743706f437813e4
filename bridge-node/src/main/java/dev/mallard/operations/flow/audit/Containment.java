package dev.mallard.operations.flow.audit;

import static dev.mallard.operations.family.chain.ChainNames.chainLabel;

import dev.mallard.chain.model.Payout;
import dev.mallard.chain.model.RateLimit;
import dev.mallard.operations.family.Deployment;
import dev.mallard.operations.family.RoutePort;
import dev.mallard.operations.family.Snapshot;
import dev.mallard.operations.family.model.audit.TokenAccounts;
import dev.mallard.operations.family.model.stream.BundleEnd;
import dev.mallard.operations.family.model.trust.InboxTrust;
import dev.mallard.operations.family.model.trust.SetTrust;
import dev.mallard.operations.flow.audit.SourceCheck.Outcome;
import dev.mallard.operations.flow.connect.SetVerdict;
import dev.mallard.stake.BridgeAddress;
import dev.mallard.stake.Hash32;
import dev.mallard.stake.RsmId;
import dev.mallard.text.Plural;
import java.io.IOException;
import java.math.BigInteger;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.Consumer;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Finds the reasons why a stream's token payouts must stay paused after a forgery, in which the
 * source's validators have certified entries that their chain never sent.
 *
 * <p>A forgery is contained once two conditions hold. First, the forging validator set has expired,
 * or has been replaced by a rewind, which sets the Inbox back to its last genuine delivery. Second,
 * no forged payout waits. A payout that a rewind has undone still counts as waiting, because a
 * second delivery of its entry would make it valid again, and due at once.
 *
 * @param source the chain {@code remote}, or empty if it cannot be opened
 * @param warnings receives each check that could not read the source
 */
public record Containment(
    Deployment destination, RsmId remote, Optional<Deployment> source, Consumer<String> warnings) {
  private static final int NAMES_MAX = 5;

  /** The default of the watcher's {@code --clock-margin}. */
  private static final Duration CLOCK_MARGIN = Duration.ofMinutes(1);

  /**
   * Returns the signs of a forgery, followed by the ways in which it can still cause a loss. The
   * list is empty if no forgery is found, or if it is contained.
   *
   * @param proofs a description of each watcher's proof of a forgery that is still in force
   * @throws IOException if the destination cannot be read
   */
  public List<String> reasonsToStayPaused(List<String> proofs) throws IOException {
    List<String> signs =
        destination.inbox().stream(remote).isConnected() ? signs(proofs) : List.of();
    List<String> risks = signs.isEmpty() ? List.of() : risks();
    return risks.isEmpty() ? List.of() : Stream.concat(signs.stream(), risks.stream()).toList();
  }

  /** Returns the signs of a forgery of a connected stream, whether or not it is contained. */
  public List<String> signs(List<String> proofs) throws IOException {
    // The Inbox is read first, so the source has already sent all of its genuine entries.
    Snapshot inbox = destination.pin(remote, Snapshot.Scope.STREAMS);
    List<String> reasons = new ArrayList<>();
    // While the Inbox is being set back to its last genuine delivery, it takes no delivery and
    // releases no payout. The only remaining risk is that a second forgery revives an undone
    // payout, which rewoundPayouts() reports.
    if (!inbox.trust().isRewinding()) {
      reasons.addAll(proofs);
      BundleEnd accepted = inbox.readAccepted();
      if (accepted.sequence() > accepted.position().count()) {
        reasons.add("the Inbox has accepted a bundle number above its number of entries");
      } else {
        source.flatMap(chain -> falseEntries(chain, accepted)).ifPresent(reasons::add);
      }
    }
    source.flatMap(this::falseSet).ifPresent(reasons::add);
    return reasons;
  }

  /**
   * Describes the refunds that the destination's own validators have caused, by forging transfers
   * in the opposite direction that then failed on the source. These refunds arrive in genuine
   * entries.
   */
  public Optional<String> provokedRefunds() {
    try {
      int count = source.isEmpty() ? 0 : destination.history().provokedRefunds(source.get());
      if (count > 0) {
        return Optional.of(
            Plural.of(count, "refund")
                + " of forged transfers would be paid on "
                + destination.label());
      }
    } catch (IOException unreadable) {
      warn("refunds", unreadable);
    }
    return Optional.empty();
  }

  /**
   * Describes the TokenBridge's forged payouts that a rewind of the Inbox has undone, or is about
   * to, but that still have to be cancelled.
   */
  public Optional<String> rewoundPayouts() throws IOException {
    InboxTrust trust = destination.pin(remote, Snapshot.Scope.STREAMS).trust();
    if (trust.replacements() == 0) {
      return Optional.empty();
    }
    Snapshot state = new SnapshotSeries(destination, remote).next();
    TokenAccounts accounts = state.accounts();
    List<Payout> rewound = new ArrayList<>();
    for (Payout payout : accounts.waitingFrom(remote)) {
      if (trust.isRewinding() || (accounts.voidUntil() > 0 && state.isVoid(payout.cause()))) {
        rewound.add(payout);
      }
    }
    return Optional.of(unconfirmed(rewound))
        .filter(names -> !names.isEmpty())
        .map(names ->
            ("a second forgery could revive " + Plural.of(names.size(), "forged payout"))
                + (" (" + abridge(names) + "), which any account cancels with")
                + (" `mallard recover unwind --from " + remote + "`"));
  }

  /**
   * Returns the ids of a token route's waiting payouts and refunds that are forged. The result can
   * include payouts that a rewind, which sets the Inbox back to its last genuine delivery, has
   * undone. That happens only on a route of release 0.5.0, which still lists undone payouts, and
   * can make them payable again.
   *
   * @param isForged whether the stream has a forgery that no rewind has undone. If so, every payout
   *     whose entry is not found on the source counts as forged. If not, a payout counts only if
   *     the source refutes its entry, or if that entry was undone and is not found on the source
   */
  public List<Long> forgedPayouts(RoutePort route, boolean isForged) throws IOException {
    Map<Long, Payout> held = new TreeMap<>();
    for (Payout payout : route.payoutsOf(Payout.Selection.from(remote))) {
      route.held(remote, payout.id()).ifPresent(one -> held.put(one.id(), one));
    }
    route
        .deliveriesOf(remote, held.keySet(), Long.MAX_VALUE)
        .forEach((id, delivery) ->
            held.computeIfPresent(id, (_, one) -> one.withDelivery(Optional.of(delivery))));
    Map<Payout, Outcome> outcomes =
        checkCauses(held.values().stream().filter(one -> one.delivery().isPresent()).toList());
    Snapshot inbox = destination.pin(remote, Snapshot.Scope.STREAMS);
    boolean mayBeVoid = inbox.trust().replacements() > 0;
    List<Long> forged = new ArrayList<>();
    for (Payout payout : held.values()) {
      Outcome outcome = outcomes.getOrDefault(payout, Outcome.UNREADABLE);
      if (outcome != Outcome.GENUINE
          && (isForged || outcome.isProof() || (mayBeVoid && inbox.isVoid(payout.cause())))) {
        forged.add(payout.id());
      }
    }
    return List.copyOf(forged);
  }

  private Map<Payout, Outcome> checkCauses(List<Payout> payouts) {
    if (!payouts.isEmpty() && source.isPresent()) {
      try {
        return new SourceCheck(source.get(), destination.id()).checkCauses(payouts, CLOCK_MARGIN);
      } catch (IOException unreadable) {
        warn("payouts", unreadable);
      }
    }
    return Map.of();
  }

  private Optional<String> falseEntries(Deployment chain, BundleEnd accepted) {
    try {
      if (!new SourceCheck(chain, destination.id()).hasSent(accepted.position())) {
        return Optional.of(
            ("the Inbox has accepted entries that " + chain.label() + " did not send,")
                + " according to that chain's RPC");
      }
    } catch (IOException unreadable) {
      warn("entries", unreadable);
    }
    return Optional.empty();
  }

  private Optional<String> falseSet(Deployment chain) {
    try {
      if (SetVerdict.isForged(chain, destination)) {
        return Optional.of("the Inbox holds a validator set that " + chain.label() + " never had");
      }
    } catch (IOException unreadable) {
      warn("validator set", unreadable);
    }
    return Optional.empty();
  }

  /**
   * Returns the ways in which a forgery could still cause a loss. It checks that the forging
   * validator set has expired before it reads the waiting payouts, because until that expiry those
   * validators can add further payouts.
   */
  public List<String> risks() throws IOException {
    if (destination.inbox().needsPermanentPause(remote)) {
      return List.of(
          "no rewind can void the forgeries that these contracts have stored, so payouts must stay"
              + " paused: see the step \"migrate\" in docs/reference/RECOVERY_RULES.md");
    }
    SetTrust trust = destination.inbox().trust(remote);
    if (!trust.isExpired()) {
      return List.of(
          "the forgers can cause more payouts until the Inbox's validator set expires at "
              + trust.trustedUntil().orElseThrow());
    }
    Snapshot state = new SnapshotSeries(destination, remote).next();
    TokenAccounts accounts = state.accounts();
    List<String> risks = new ArrayList<>();
    if (destination.inbox().paysAfterExpiry() && !hasTinyLimits(state, accounts)) {
      risks.add(
          "these contracts pay stored forgeries even after the set has expired, and not every token"
              + " has a tiny rate limit: see \"Delay stored forgeries on older contracts\" in"
              + " docs/reference/VERSIONS.md");
    }
    List<String> names = unconfirmed(accounts.waitingFrom(remote));
    if (!names.isEmpty()) {
      risks.add(
          (Plural.of(names.size(), "payout") + " that " + chainLabel(remote))
              + " does not confirm could be released: "
              + abridge(names));
    }
    return List.copyOf(risks);
  }

  private static String abridge(List<String> names) {
    return names.stream().limit(NAMES_MAX).collect(Collectors.joining(", "))
        + (names.size() > NAMES_MAX ? ", ..." : "");
  }

  /**
   * Returns the names of the payouts whose entry the source is not known to have sent. After a
   * forgery, all of these count as forged.
   */
  private List<String> unconfirmed(List<Payout> payouts) {
    List<Payout> payable = new ArrayList<>(payouts);
    if (!payable.isEmpty() && source.isPresent()) {
      try {
        Set<Hash32> causes = payable.stream().map(Payout::cause).collect(Collectors.toSet());
        Set<Hash32> sent = new SourceCheck(source.get(), destination.id()).findSent(causes);
        payable.removeIf(payout -> sent.contains(payout.cause()));
      } catch (IOException unreadable) {
        warn("payouts", unreadable);
      }
    }
    return payable.stream().map(Payout::name).toList();
  }

  /** Returns whether every token's payouts from a chain have the smallest possible rate limit. */
  public static boolean hasTinyLimits(Deployment destination, RsmId remote) throws IOException {
    Snapshot state = new SnapshotSeries(destination, remote).next();
    return hasTinyLimits(state, state.accounts());
  }

  private static boolean hasTinyLimits(Snapshot state, TokenAccounts accounts) throws IOException {
    List<Optional<RateLimit>> limits = new ArrayList<>();
    for (BridgeAddress token : accounts.originTokens()) {
      TokenAccounts.Escrow escrow = state.escrow(token);
      if (escrow.amount().signum() > 0) {
        limits.add(escrow.limit());
      }
    }
    for (BridgeAddress token : accounts.wrappedTokens()) {
      state.supply(token).ifPresent(supply -> limits.add(supply.limit()));
    }
    return limits.stream().allMatch(limit -> limit.filter(Containment::isTiny).isPresent());
  }

  private static boolean isTiny(RateLimit limit) {
    return limit.capacity().max(limit.perSecond()).equals(BigInteger.ONE);
  }

  private void warn(String subject, IOException cause) {
    warnings.accept(
        ("the " + subject + " from " + chainLabel(remote) + " on " + destination.label())
            + (" could not be checked for a forgery: " + cause.getMessage()));
  }
}
