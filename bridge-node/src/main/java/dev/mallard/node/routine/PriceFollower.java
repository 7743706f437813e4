package dev.mallard.node.routine;

import dev.mallard.chain.Printable;
import dev.mallard.chain.RoutineWork;
import dev.mallard.operations.family.model.price.GasNeeds;
import dev.mallard.operations.family.model.price.Price;
import dev.mallard.operations.family.model.price.PriceCouncil;
import dev.mallard.operations.family.model.price.PriceTerms;
import dev.mallard.stake.RsmId;
import java.io.IOException;
import java.math.BigInteger;
import java.time.Duration;
import java.time.Instant;
import java.util.Locale;
import java.util.Optional;
import org.apache.tuweni.bytes.Bytes;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Keeps one outgoing stream's message price in line with both chains' gas prices, by casting this
 * validator's votes in the council, the contract that administers the Outbox. It stores no votes:
 * each decision follows from the chains' state. Only {@link #report} may be called from other
 * threads.
 */
final class PriceFollower {
  static final Duration INTERVAL = Duration.ofMinutes(15);

  /**
   * How long gas prices or exchange rates may be unavailable before this validator revokes its
   * approvals of price proposals. Until then it does not vote on the price, unless the replacement
   * of a validator set has been announced.
   */
  static final Duration GRACE = Duration.ofHours(1);

  /**
   * The percentage of the budget that proposals, approvals and executions may use. The rest is left
   * so that an approval can always be revoked.
   */
  private static final int VOTE_BUDGET_PERCENT = 75;

  /**
   * The gas limit of a council transaction. It is high because a vote reads the whole validator
   * set, which may have 700 members.
   */
  private static final long VOTE_GAS_MAX = 6_000_000;

  /**
   * How long a proposal that this validator has approved may lack a quorum before the operator is
   * warned.
   */
  private static final Duration QUORUM_WAIT = Duration.ofHours(1);

  private static final Duration RETRY = Duration.ofMinutes(1);
  private static final Logger LOG = LoggerFactory.getLogger(PriceFollower.class);

  private final RsmId remote;
  private final Reader reader;
  private final RoutineWork work;
  private final DailyBudget budget;
  private Instant polledAt = Instant.EPOCH;
  private Duration interval = INTERVAL;
  private boolean awaitsTurn;
  private Optional<Instant> staleSince = Optional.empty();
  private Optional<Instant> noQuorumSince = Optional.empty();
  private Optional<RoutineWork.Sent> pending = Optional.empty();
  private volatile Report report = new Report("not read yet", false);

  /** The state of the stream's price and its council. */
  record Ballot(PriceCouncil council, PriceTerms terms, boolean isUnderNotice) {}

  interface Reader {
    Ballot ballot() throws IOException;

    /**
     * Returns the costs on both chains, or empty if the remote chain shows an announced replacement
     * of a validator set. Fails if any input is missing or stale.
     */
    Optional<Costs> costs(Instant now) throws IOException;
  }

  /**
   * What a stream's price must cover. The gas needs include any hard fork that the chain nodes have
   * scheduled, so that the votes do not undo a price that was raised ahead of that fork.
   */
  record Costs(BigInteger weiPerGas, GasNeeds source, GasNeeds destination) {
    Price target(PriceTerms terms) {
      return new Price(
          weiPerGas.min(Price.WEI_PER_GAS_MAX),
          terms.covering(source, destination).usualMessageGas());
    }
  }

  /**
   * The result of the last poll. {@code isBlocked} says that this node cannot move the price
   * towards the gas prices, which needs an operator's attention.
   */
  record Report(String text, boolean isBlocked) {}

  PriceFollower(RsmId remote, Reader reader, RoutineWork work, DailyBudget budget) {
    this.remote = remote;
    this.reader = reader;
    this.work = work;
    this.budget = budget;
  }

  Report report() {
    return report;
  }

  /** Takes the next step if one is due, and returns whether a transaction is pending. */
  boolean poll(Round round) {
    try {
      if (pending.isPresent()) {
        RoutineWork.Sent sent = pending.get();
        pending = Optional.empty(); // A failed check is not repeated: its connector may be closed.
        RoutineWork.Progress progress = sent.check();
        if (progress == RoutineWork.Progress.PENDING) {
          pending = Optional.of(sent);
          return true;
        }
        interval = progress == RoutineWork.Progress.SUCCEEDED ? Duration.ZERO : INTERVAL;
      }
      if (!round.turn().isValidator()) {
        report = new Report("this node is not a validator", false);
      } else if (round.isPast(polledAt, interval) || (awaitsTurn && isInTurn(round))) {
        polledAt = round.now();
        interval = INTERVAL;
        awaitsTurn = false;
        vote(round);
      }
    } catch (IOException | RuntimeException failed) { // Malformed RPC data throws RuntimeException.
      report = new Report("no change: " + failed.getMessage(), true);
    }
    return pending.isPresent();
  }

  private boolean isInTurn(Round round) {
    return round.turn().owns(BigInteger.valueOf(remote.value()), round.now());
  }

  private void vote(Round round) throws IOException {
    Optional<Costs> costs = Optional.empty();
    String hold = "a replacement of a validator set is announced";
    try {
      costs = reader.costs(round.now());
      staleSince = Optional.empty();
    } catch (IOException | RuntimeException stale) {
      staleSince = staleSince.or(() -> Optional.of(round.now()));
      hold = String.valueOf(stale.getMessage());
    }
    // Read the council's proposals last, so that this node is unlikely to duplicate a proposal that
    // another validator has made meanwhile.
    Ballot ballot = reader.ballot();
    PriceTerms terms = ballot.terms();
    Optional<Price> target =
        costs.filter(_ -> !ballot.isUnderNotice()).map(known -> known.target(terms));
    PriceVote.Action action = PriceVote.next(terms, ballot.council().open(), target, round.now());
    report =
        target.isEmpty()
            ? new Report("no change: " + hold, true)
            : describe(terms, target.get(), action);
    boolean lacksQuorum =
        target.isPresent()
            && ballot.council().open().stream()
                .anyMatch(one -> one.isBacked() && one.readyAt().isEmpty());
    noQuorumSince = noQuorumSince.or(() -> Optional.of(round.now())).filter(_ -> lacksQuorum);
    if (noQuorumSince.filter(since -> round.isPast(since, QUORUM_WAIT)).isPresent()) {
      report = new Report(report.text() + "; too little stake approves it", true);
    }
    boolean isInGrace = staleSince.filter(since -> !round.isPast(since, GRACE)).isPresent();
    if (action.kind() == PriceVote.Kind.NONE || (isInGrace && !ballot.isUnderNotice())) {
      return;
    }
    boolean isShared =
        action.kind() == PriceVote.Kind.PROPOSE || action.kind() == PriceVote.Kind.EXECUTE;
    awaitsTurn = isShared && !isInTurn(round);
    if (!awaitsTurn) {
      send(action, ballot.council());
    }
  }

  private static Report describe(PriceTerms terms, Price target, PriceVote.Action action) {
    String text =
        "the price is " + terms.price().text() + ", and gas prices ask for " + target.text();
    if (action.proposal() != 0 && action.kind() != PriceVote.Kind.REVOKE) {
      return new Report(text + "; this validator backs proposal " + action.proposal(), false);
    }
    boolean isAtEdge = PriceVote.isAtEdge(terms, target);
    return new Report(text + (isAtEdge ? ", which is outside the price range" : ""), isAtEdge);
  }

  private void send(PriceVote.Action action, PriceCouncil council) throws IOException {
    PriceCouncil.Calls calls = council.calls();
    Bytes data =
        switch (action.kind()) {
          case PROPOSE -> calls.propose(action.price());
          case APPROVE -> calls.approve(action.proposal(), true);
          case REVOKE -> calls.approve(action.proposal(), false);
          case EXECUTE -> calls.execute(action.proposal());
          case NONE -> throw new IllegalArgumentException("no transaction is due");
        };
    String description =
        (action.kind().name().toLowerCase(Locale.ROOT) + " the price of " + action.price().text())
            + (" for messages to chain " + remote);
    DailyBudget allowed =
        action.kind() == PriceVote.Kind.REVOKE ? budget : budget.percent(VOTE_BUDGET_PERCENT);
    switch (work.call(council.address(), data, VOTE_GAS_MAX, allowed)) {
      case RoutineWork.Sent sent -> {
        pending = Optional.of(sent);
        LOG.info("sent a transaction to {}", description);
      }
      case RoutineWork.Postponed postponed -> {
        interval = RETRY;
        onUnsent(description, postponed.reason());
      }
      case RoutineWork.Refused refused -> onUnsent(description, refused.reason());
      case RoutineWork.OverBudget _ ->
          onUnsent(description, "routine.price-budget does not cover it");
      case RoutineWork.Needless _ -> interval = RETRY;
    }
  }

  private void onUnsent(String description, String reason) {
    report = new Report("cannot " + description + ": " + Printable.of(reason), true);
  }
}
