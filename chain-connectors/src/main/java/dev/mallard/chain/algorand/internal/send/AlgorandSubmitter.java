package dev.mallard.chain.algorand.internal.send;

import dev.mallard.chain.ChainUnavailableException;
import dev.mallard.chain.Delivery;
import dev.mallard.chain.DeliverySubmitter;
import dev.mallard.chain.OutboxEntry;
import dev.mallard.chain.Submission;
import dev.mallard.chain.SubmissionStatus;
import dev.mallard.chain.algorand.internal.contracts.BridgeReader;
import dev.mallard.chain.algorand.internal.contracts.model.SourceBox;
import dev.mallard.chain.algorand.internal.plan.Plan;
import dev.mallard.chain.algorand.internal.read.BlockReader;
import dev.mallard.chain.algorand.internal.read.BridgeState;
import dev.mallard.chain.algorand.internal.send.Executions.Candidate;
import dev.mallard.chain.algorand.internal.transactions.Group;
import dev.mallard.chain.algorand.internal.transactions.SignedGroup;
import dev.mallard.chain.algorand.internal.transactions.Transaction;
import dev.mallard.chain.algorand.internal.transactions.TransactionId;
import dev.mallard.chain.algorand.internal.transactions.calls.InboxClient;
import dev.mallard.stake.BridgeAddress;
import dev.mallard.stake.Hash32;
import dev.mallard.stake.RsmId;
import dev.mallard.stake.StakeTable;
import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.BooleanSupplier;
import java.util.stream.Stream;
import org.apache.tuweni.bytes.Bytes;
import org.apache.tuweni.bytes.Bytes32;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Submits a stream's deliveries to the Inbox, which accepts their entries. The same transaction
 * group also executes the first entries, as far as they pass a simulation. The {@link Settler}
 * executes the rest later.
 *
 * <p>In a congested pool, the group also pays the fee of the {@link
 * dev.mallard.chain.algorand.internal.transactions.calls.CertificateVerifier}, and executes no
 * entry.
 */
public final class AlgorandSubmitter implements DeliverySubmitter {
  private static final Logger LOG = LoggerFactory.getLogger(AlgorandSubmitter.class);

  /**
   * The most entries that a delivery's group executes. Three of its transactions are needed for the
   * certificate verifier's call, {@code accept}, and a call that adds opcode budget.
   */
  private static final int EXECUTIONS_MAX = Group.SIZE_MAX - 3;

  /**
   * Deliveries wait while a congested pool demands more than this, in microALGO a byte. An accepted
   * entry can fail if it is not executed in time, so this limit is a quarter of that for
   * executions, which leaves a margin for rising fees.
   */
  private static final long FEE_PER_BYTE_MAX = Executions.FEE_PER_BYTE_MAX / 4;

  private static final int ATTEMPTS_KEPT_MAX = 32;

  /**
   * The time allowed for finding the entries that a delivery's group can also execute. It is less
   * than a round.
   */
  private static final Duration CHOICE_BUDGET = Duration.ofSeconds(2);

  private final BridgeState state;
  private final BlockReader blocks;
  private final GroupSender sender;
  private final Settler settler;
  private final RsmId source;
  private final Executions executions;
  private final InstantSource clock;

  /** The recent groups, by the number that {@link Submission.Sent} reports as its nonce. */
  private final Map<Long, Attempt> attempts;

  private final AtomicLong submissions;
  private volatile boolean isCongested;
  private Optional<Delivery> lastSent = Optional.empty();

  /**
   * The last index of a delivery whose group was sent, but never entered a block. A recipient can
   * pass a simulation and then fail, which fails the whole group. So entries up to this index are
   * submitted again without being executed.
   */
  private final AtomicLong lostUpTo;

  private record Attempt(SignedGroup group, long lastIndex) {}

  /** A planned group, and the entries that it executes. */
  private record Choice(Plan.Ready plan, List<Candidate> executed) {}

  public AlgorandSubmitter(
      BridgeState state,
      BlockReader blocks,
      GroupSender sender,
      Settler settler,
      RsmId source,
      InstantSource clock) {
    this.state = state;
    this.blocks = blocks;
    this.sender = sender;
    this.settler = settler;
    this.source = source;
    this.executions = new Executions(sender, state.apps().inbox(), source);
    this.clock = clock;
    this.attempts = new ConcurrentHashMap<>();
    this.submissions = new AtomicLong();
    this.lostUpTo = new AtomicLong();
  }

  private AlgorandSubmitter(AlgorandSubmitter stalled) {
    this.state = stalled.state;
    this.blocks = stalled.blocks;
    this.sender = stalled.sender;
    this.settler = stalled.settler;
    this.source = stalled.source;
    this.executions = new Executions(sender, state.apps().inbox(), source);
    this.clock = stalled.clock;
    this.attempts = stalled.attempts;
    this.submissions = stalled.submissions;
    this.lostUpTo = stalled.lostUpTo;
  }

  /**
   * Returns a submitter to replace this one after a stall. It shares the groups in flight, and the
   * record of those that were lost.
   */
  @Override
  public Optional<DeliverySubmitter> successor() {
    return Optional.of(new AlgorandSubmitter(this));
  }

  @Override
  public boolean isAtFeeBound() {
    return isCongested;
  }

  @Override
  public int entriesMax() {
    return InboxClient.DELIVERY_ENTRIES_MAX;
  }

  @Override
  public synchronized Submission submit(Delivery delivery) throws ChainUnavailableException {
    isCongested = false;
    SourceBox inbox = state.source(source).value();
    if (inbox.count() >= delivery.lastIndex()) {
      return new Submission.AlreadyDelivered();
    }
    Optional<Delivery> pending =
        lastSent.filter(sent ->
            sent.lastIndex() + 1 == delivery.firstIndex() && sent.lastIndex() > inbox.count());
    if (pending.isEmpty()) {
      return submit(delivery, inbox, inbox.count());
    }
    if (delivery.lastIndex() - inbox.count() > entriesMax()
        || delivery.epoch().number() != inbox.epoch()
        || pending.get().firstIndex() > inbox.count() + 1) {
      return new Submission.NotYet("the previous delivery is not in a block yet");
    }
    return submit(overlapping(pending.get(), delivery, inbox), inbox, pending.get().lastIndex());
  }

  @Override
  public SubmissionStatus check(Submission.Sent sent) throws ChainUnavailableException {
    Attempt attempt = attempts.get(sent.nonce());
    if (attempt == null) {
      return new SubmissionStatus.Dropped();
    }
    return switch (sender.status(attempt.group())) {
      case GroupSender.Status.Pending _ -> new SubmissionStatus.Pending(sent);
      case GroupSender.Status.Confirmed(long round) when blocks.awaitsQuorum(round) ->
          new SubmissionStatus.Pending(sent);
      case GroupSender.Status.Confirmed(long round) ->
          new SubmissionStatus.Mined(sent.transaction(), blocks.get(round).head().ref(), true, 0);
      case GroupSender.Status.Lost _ -> onLost(sent, attempt);
    };
  }

  @Override
  public String transactionId(Hash32 transaction) {
    return new TransactionId(Bytes32.wrap(transaction.toBytes())).toString();
  }

  /** Checks that algod responds, and that the key signs. */
  @Override
  public boolean hasRecovered() throws ChainUnavailableException {
    return sender.canPlan();
  }

  /**
   * Returns the next delivery with the entries of the pending delivery added in front. A simulation
   * does not see the pending group in the pool, and the Inbox skips entries that it has accepted.
   * So the result passes whether or not the pending group has run.
   */
  private static Delivery overlapping(Delivery pending, Delivery next, SourceBox inbox) {
    List<OutboxEntry> entries =
        Stream.concat(pending.entries().stream(), next.entries().stream())
            .filter(entry -> entry.index() > inbox.count())
            .toList();
    return new Delivery(
        next.stream(),
        inbox.sequence(),
        inbox.acc(),
        entries,
        next.epoch(),
        next.sequence(),
        next.header(),
        next.signers(),
        next.signatures());
  }

  /** Sends a delivery. Entries up to {@code acceptedBefore} are not executed in its group. */
  private Submission submit(Delivery delivery, SourceBox inbox, long acceptedBefore)
      throws ChainUnavailableException {
    StakeTable table = state.trustedTable(source, inbox);
    BridgeAddress remoteOutbox = state.stream(source).value().remoteOutbox();
    List<Transaction> accept;
    try {
      accept = state.apps().inbox().accept(sender.account(), delivery, table, remoteOutbox);
    } catch (IllegalArgumentException e) {
      return new Submission.Refused(String.valueOf(e.getMessage()));
    }
    Plan plan = sender.plan(accept);
    if (!(plan instanceof Plan.Ready alone)) {
      return refusal(delivery, ((Plan.Failed) plan).reason());
    }
    if (alone.feePerByte() > 0) {
      // In a congested pool, the group includes a payment of the certificate verifier's fee. The
      // Inbox executes no entry in a group that has a payment.
      return send(delivery, new Choice(alone, List.of()), alone);
    }
    long skipped = Math.max(acceptedBefore, lostUpTo.get());
    List<Candidate> candidates =
        delivery.entries().stream()
            .filter(entry -> entry.index() > skipped && InboxClient.canShow(entry))
            .limit(EXECUTIONS_MAX)
            .map(entry -> new Candidate(entry, Bytes.EMPTY))
            .toList();
    Optional<Choice> choice = choose(accept, alone, candidates);
    if (choice.isPresent()) {
      return send(delivery, choice.get(), alone);
    }
    // Plan `accept` again: a group is valid for only a few rounds, which may have passed while the
    // executions were chosen.
    return switch (sender.plan(accept)) {
      case Plan.Ready fresh -> send(delivery, new Choice(fresh, List.of()), fresh);
      case Plan.Failed(String reason) -> refusal(delivery, reason);
    };
  }

  /** Sends the chosen group, or {@code accept} alone if algod refuses the executions. */
  private Submission send(Delivery delivery, Choice choice, Plan.Ready alone)
      throws ChainUnavailableException {
    isCongested = alone.feePerByte() > FEE_PER_BYTE_MAX;
    if (isCongested) {
      throw state
          .pool()
          .unavailable(
              "algod's pool is congested: it demands "
                  + alone.feePerByte()
                  + " microALGO a byte, and deliveries wait above "
                  + FEE_PER_BYTE_MAX);
    }
    settler.onSubmitting(delivery.firstIndex(), delivery.lastIndex());
    Plan.Ready plan = choice.plan();
    Optional<String> refusal = sender.send(plan.signed());
    if (refusal.isPresent() && !choice.executed().isEmpty()) {
      plan = alone;
      refusal = sender.send(plan.signed());
    }
    if (refusal.filter(AlgorandSubmitter::lacksResources).isPresent()) {
      return new Submission.NotYet("a group in algod's pool has changed what the delivery needs");
    }
    return refusal.isPresent() ? refusal(delivery, refusal.get()) : onSent(delivery, plan);
  }

  /**
   * Returns whether algod refused a group for missing opcode budget or box references. That happens
   * if an execution in the pool deletes a box of pending entries, which {@code accept} must then
   * create again.
   */
  private static boolean lacksResources(String refusal) {
    return refusal.contains("dynamic cost budget exceeded")
        || refusal.contains("invalid Box reference");
  }

  /**
   * Chooses the entries that the delivery's group also executes. Returns empty if planning throws
   * or exceeds {@link #CHOICE_BUDGET}, so that no recipient can block {@code accept}.
   */
  private Optional<Choice> choose(
      List<Transaction> accept, Plan.Ready alone, List<Candidate> candidates) {
    Instant start = clock.instant();
    // A clock that is set back does not extend the budget.
    BooleanSupplier hasTime =
        () -> Duration.between(start, clock.instant()).abs().compareTo(CHOICE_BUDGET) < 0;
    try {
      Choice choice =
          extend(accept, alone.fee(), new Choice(alone, List.of()), candidates, hasTime);
      if (hasTime.getAsBoolean()) {
        return Optional.of(choice);
      }
      LOG.debug(
          "chain {}: its entries are accepted without execution: planning is too slow", source);
    } catch (ChainUnavailableException e) {
      LOG.debug("chain {}: its entries are accepted without execution: {}", source, e.getMessage());
    } catch (RuntimeException e) {
      LOG.error("chain {}: internal error while planning the execution of its entries", source, e);
    }
    return Optional.empty();
  }

  /**
   * Adds to the group the entries of {@code more} whose execution passes a simulation and fits. It
   * finds them by bisection, for as long as time is left.
   */
  private Choice extend(
      List<Transaction> accept,
      long acceptFee,
      Choice chosen,
      List<Candidate> more,
      BooleanSupplier hasTime)
      throws ChainUnavailableException {
    if (more.isEmpty() || !hasTime.getAsBoolean()) {
      return chosen;
    }
    List<Candidate> all = Stream.concat(chosen.executed().stream(), more.stream()).toList();
    if (executions.plan(accept, acceptFee, all) instanceof Plan.Ready ready) {
      return new Choice(ready, all);
    }
    if (more.size() == 1) {
      return chosen;
    }
    int half = more.size() / 2;
    return extend(
        accept,
        acceptFee,
        extend(accept, acceptFee, chosen, more.subList(0, half), hasTime),
        more.subList(half, more.size()),
        hasTime);
  }

  private Submission onSent(Delivery delivery, Plan.Ready plan) {
    long number = submissions.incrementAndGet();
    attempts.put(number, new Attempt(plan.signed(), delivery.lastIndex()));
    attempts.remove(number - ATTEMPTS_KEPT_MAX);
    lastSent = Optional.of(delivery);
    // The verifier's call comes first, and `accept` second.
    return new Submission.Sent(
        Hash32.of(plan.signed().ids().get(plan.firstCall() + 1).bytes().toArray()), number);
  }

  private Submission refusal(Delivery delivery, String reason) throws ChainUnavailableException {
    if (state.source(source).value().count() >= delivery.lastIndex()) {
      return new Submission.AlreadyDelivered();
    }
    if (reason.contains("the entries are already accepted")) {
      return new Submission.NotYet("algod's pool holds another delivery of these entries");
    }
    if (reason.contains("overspend") || reason.contains("below min")) {
      return new Submission.CannotPay(
          "the account cannot pay for a delivery: send ALGO to " + sender.account().address());
    }
    return new Submission.Refused(reason);
  }

  private SubmissionStatus onLost(Submission.Sent sent, Attempt attempt)
      throws ChainUnavailableException {
    BridgeReader.At<SourceBox> inbox = state.source(source);
    if (inbox.value().count() >= attempt.lastIndex()) {
      // Another delivery came first. A failed group is in no block, so the newest one is reported.
      return new SubmissionStatus.Mined(
          sent.transaction(), blocks.get(inbox.round()).head().ref(), false, 0);
    }
    lostUpTo.accumulateAndGet(attempt.lastIndex(), Math::max);
    return new SubmissionStatus.Dropped();
  }
}
