package dev.mallard.chain.evm.internal.tx;

import dev.mallard.chain.ChainUnavailableException;
import dev.mallard.chain.Funds;
import dev.mallard.chain.Submission;
import dev.mallard.chain.SubmissionStatus;
import dev.mallard.chain.evm.ChainProfile;
import dev.mallard.chain.evm.FeeOptions;
import dev.mallard.chain.evm.internal.probe.GasPrice;
import dev.mallard.chain.evm.internal.rpc.RpcCall;
import dev.mallard.chain.evm.internal.rpc.RpcPool;
import dev.mallard.chain.evm.internal.rpc.RpcResponse;
import dev.mallard.chain.evm.internal.rpc.SendVerdict;
import dev.mallard.stake.BridgeAddress;
import dev.mallard.stake.StreamId;
import java.math.BigInteger;
import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.TreeMap;
import java.util.function.Consumer;
import java.util.function.LongConsumer;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import org.slf4j.event.Level;

/**
 * Manages the paying account's transactions in nonce order. All streams into one chain share the
 * queue. A transaction that is missing from the pool does not count as dropped while its nonce is
 * unused, because some chains do not expose their pool.
 *
 * <p>If the queue stalls, its transactions are sent again with bumped fees, starting at the first
 * unused nonce. This one remedy covers several causes: a fee that is too low, a transaction that a
 * pool has dropped, a gap in the nonces, or a transaction left by an earlier run.
 */
public final class NonceQueue {
  /** The maximum number of unmined transactions. Pools accept about 64 per account. */
  static final int UNMINED_MAX = 32;

  /**
   * If a delivery's nonce has been used but no receipt for the delivery appears within this many
   * blocks, another transaction is assumed to have used the nonce.
   */
  private static final int RECEIPT_WAIT_BLOCKS = 2;

  /**
   * The longest wait for new blocks before a pending transaction is resent, or one without a
   * receipt is given up. Counting blocks alone is not enough, because some chains produce no block
   * unless a transaction arrives.
   */
  static final Duration BLOCKS_TIMEOUT = Duration.ofSeconds(20);

  /** The time without progress after which the queue reports a health problem. */
  static final Duration STALLED_AFTER = Duration.ofMinutes(2);

  private static final Logger LOG = LoggerFactory.getLogger(NonceQueue.class);

  private final RpcPool pool;
  private final Balances balances = new Balances();
  private final SenderAccount account;
  private final FeeOptions options;
  private final TransactionSender sender;
  private final InstantSource clock;
  private final SendingHealth health;
  private final TransactionLookup lookup;
  private final StreamBudgets budgets = new StreamBudgets();
  private final BalanceCheck balance;
  private final RoutineSlot routine;

  /**
   * The tracked transactions, sorted by nonce. Some may be mined already without having been
   * checked yet.
   */
  private final List<PendingDelivery> deliveries = new ArrayList<>();

  /**
   * The transaction last broadcast under each nonce, which transaction pools may still hold. If a
   * nonce in this map belongs to no tracked delivery, its delivery was abandoned or not accepted,
   * and the nonce can be reused.
   */
  private final NavigableMap<Long, Offer> offers = new TreeMap<>();

  /** Whether transactions had to be sent again since the last one was mined. */
  private boolean isStalled;

  private long minedCount;
  private long lastProgressBlock;
  private Instant lastProgressAt;
  private Instant sentAt;

  /** The highest gas limit of one transaction, derived from the last block that was read. */
  private volatile long gasMax;

  /** Whether a stalled transaction had to pay {@link GasPrice#minimum}; reset when that is 0. */
  private volatile boolean isMinimumNeeded;

  /**
   * The last nonce that was logged as stalled. Further fee bumps for it are logged at debug level.
   */
  private long loggedStalledNonce = -1;

  /**
   * The result of an attempt to send a transaction.
   *
   * @param submission the outcome; empty if the chain refused the transaction, so that the caller
   *     should simulate it and try again
   * @param reason why the chain refused the transaction
   * @param isTooLarge whether a smaller transaction may be accepted
   */
  public record Attempt(Optional<Submission> submission, String reason, boolean isTooLarge) {
    private static Attempt ended(Submission submission) {
      return new Attempt(Optional.of(submission), "", false);
    }
  }

  public NonceQueue(
      RpcPool pool,
      SenderAccount account,
      FeeOptions options,
      ChainProfile profile,
      InstantSource clock) {
    this.pool = pool;
    this.account = account;
    this.options = options;
    this.sender = new TransactionSender(pool, options, profile);
    this.clock = clock;
    this.health = new SendingHealth(clock);
    this.lastProgressAt = clock.instant();
    this.sentAt = lastProgressAt;
    this.lookup = new TransactionLookup(pool);
    this.balance = new BalanceCheck(account.address(), budgets);
    this.routine = new RoutineSlot(options, clock);
  }

  /**
   * Registers a stream whose deliveries this account pays for, which gives it a share of the
   * balance.
   */
  public synchronized void connect(StreamId stream) {
    budgets.connect(stream);
    routine.connect(stream);
  }

  public SendingHealth health() {
    return health;
  }

  /**
   * Broadcasts a refused delivery again, to test whether the pool accepts it now. It keeps its
   * nonce, so that at most one of the two broadcasts is mined. The queue does not track the
   * transaction, and the next delivery may replace it. Returns empty if the nonce has meanwhile
   * been mined or assigned to another delivery.
   */
  synchronized Optional<TransactionSender.Broadcast> offerAgain(DeliveryCall call, long nonce)
      throws ChainUnavailableException {
    AccountState state = refreshAccount();
    if (nonce < minedCount || deliveries.stream().anyMatch(delivery -> delivery.nonce() == nonce)) {
      return Optional.empty();
    }
    GasPrice price = sender.affordable(state.price(), call.gas(), state.balance());
    Offer offer = Offer.next(call, offers.get(nonce), sender, price);
    return Optional.of(broadcast(offer.call(), nonce, offer.fees(), price, signed -> {}));
  }

  /**
   * Returns the highest gas limit that a transaction may have: the configured maximum, or slightly
   * less than the block gas limit if that is lower. In the latter case every call reads the block
   * gas limit from the chain, because it may have risen.
   */
  public long gasMax() throws ChainUnavailableException {
    if (gasMax < options.gasMax()) {
      onPrice(sender.price());
    }
    return gasMax;
  }

  /** Reads the highest gas limit that the chain accepts, whatever the configured maximum. */
  long chainGasMax() throws ChainUnavailableException {
    return sender.chainGasMax(sender.price());
  }

  /**
   * Returns an account's balance, together with the cost of the largest delivery at the current gas
   * price.
   *
   * @param chains the number of source chains whose deliveries the account pays for
   */
  public Funds funds(BridgeAddress payer, int chains) throws ChainUnavailableException {
    List<RpcCall> calls = new ArrayList<>(GasPrice.calls());
    calls.add(Balances.call(payer));
    return pool.read(
        "the balance of " + payer,
        endpoint -> {
          List<RpcResponse> responses = endpoint.send(calls);
          GasPrice price = GasPrice.read(responses);
          onPrice(price);
          return new Funds(
              payer,
              chains,
              balances.read(endpoint, payer, responses.getLast()),
              largestDelivery(isMinimumNeeded ? price.withMinimum() : price));
        });
  }

  private void onPrice(GasPrice price) {
    gasMax = sender.gasMax(price);
    if (price.minimum().signum() == 0) {
      isMinimumNeeded = false;
    }
    health.onPrice(sender.boundProblem(price));
  }

  // --- pending transactions ---

  /**
   * Abandons a stream's deliveries that begin at or after the given entry, which frees their
   * nonces.
   */
  synchronized void abandonFrom(StreamId stream, long firstIndex) {
    deliveries.removeIf(
        delivery -> belongsTo(delivery, stream) && delivery.call().firstIndex() >= firstIndex);
  }

  /** Frees a delivery's nonce, and those of the later deliveries that would revert without it. */
  private void giveUp(PendingDelivery delivery) {
    deliveries.remove(delivery);
    delivery.call().stream().ifPresent(stream -> abandonFrom(stream, delivery.call().firstIndex()));
  }

  /**
   * Returns the highest nonce among a stream's tracked deliveries, which its next delivery must
   * follow.
   */
  synchronized OptionalLong lastNonce(StreamId stream) {
    return deliveries.stream()
        .filter(delivery -> belongsTo(delivery, stream))
        .mapToLong(PendingDelivery::nonce)
        .max();
  }

  private static boolean belongsTo(PendingDelivery delivery, StreamId stream) {
    return delivery.call().stream().equals(Optional.of(stream));
  }

  /**
   * Returns the call that a transaction carries, or empty if the queue does not track the
   * transaction.
   */
  synchronized Optional<DeliveryCall> callOf(Submission.Sent sent) {
    return findDelivery(sent).map(PendingDelivery::call);
  }

  private Optional<PendingDelivery> findDelivery(Submission.Sent sent) {
    return deliveries.stream().filter(delivery -> delivery.hasHash(sent.transaction())).findFirst();
  }

  private List<PendingDelivery> unmined() {
    return deliveries.stream().filter(delivery -> delivery.nonce() >= minedCount).toList();
  }

  private AccountState refreshAccount() throws ChainUnavailableException {
    AccountState state = AccountState.read(pool, account.address());

    onPrice(state.price());
    if (state.mined() != minedCount || state.block() < lastProgressBlock) {
      minedCount = state.mined();
      resetStallTimer(state);
      isStalled = false;
      health.onProgress();
    }
    Map<Long, Offer> done = offers.headMap(minedCount);
    for (Offer offer : done.values()) {
      offer.call().stream().ifPresent(stream -> budgets.onMined(stream, offer.cost()));
    }
    done.clear();
    return state;
  }

  private void resetStallTimer(AccountState state) {
    lastProgressBlock = state.block();
    lastProgressAt = clock.instant();
    sentAt = lastProgressAt;
  }

  // --- sending ---

  /** Assigns a nonce to a call, then signs and broadcasts it. */
  public Attempt send(DeliveryCall call) throws ChainUnavailableException {
    return send(call, nonce -> {});
  }

  /**
   * Assigns a nonce to a call, then signs and broadcasts it.
   *
   * @param beforeOffer receives the nonce just before the transaction is offered to an endpoint
   */
  synchronized Attempt send(DeliveryCall call, LongConsumer beforeOffer)
      throws ChainUnavailableException {
    AccountState state = refreshAccount();
    // Stalled transactions are normally resent by check(), but their senders may have stopped
    // calling it. They would then block this new transaction forever.
    int tracked = deliveries.size();
    resendIfStalled(state);
    if (deliveries.size() < tracked && call.stream().isPresent()) {
      return Attempt.ended(new Submission.NotYet("a transaction before it was given up"));
    }
    List<PendingDelivery> before = unmined();
    if (before.size() >= UNMINED_MAX) {
      return Attempt.ended(
          new Submission.NotYet(before.size() + " transactions of the account are pending"));
    }
    long nonce = nonceFor(call, state);
    GasPrice price = sender.affordable(state.price(), call.gas(), state.balance());
    Offer offer = Offer.next(call, offers.get(nonce), sender, price);
    BigInteger largest = largestDelivery(state.price());
    Optional<Submission> refusal = balance.refusal(offer, before, state, largest);
    if (refusal.isPresent() && !isPooled(nonce, state)) {
      // The fees may have been carried over from an earlier broadcast under this nonce, at a higher
      // gas price. No pool seems to hold that transaction, so try the current price.
      offer = Offer.next(call, null, sender, price);
      refusal = balance.refusal(offer, before, state, largest);
    }
    if (refusal.isPresent()) {
      return Attempt.ended(refusal.get());
    }
    TransactionSender.Broadcast sent =
        broadcast(offer.call(), nonce, offer.fees(), price, signed -> beforeOffer.accept(nonce));
    health.onBroadcast(sent);
    return switch (sent.verdict()) {
      case ACCEPTED -> {
        if (before.isEmpty()) {
          resetStallTimer(state);
        }
        yield Attempt.ended(add(new PendingDelivery(offer.call(), sent.signed())));
      }
      case CANNOT_PAY -> Attempt.ended(balance.cannotPay(sent.response().toString(), before));
      default -> new Attempt(Optional.empty(), sent.refusal(), sent.verdict().isTooLarge());
    };
  }

  /** Sends an optional call after pending deliveries, or throws {@link RoutineSender.Withheld}. */
  synchronized TransactionSender.Broadcast sendRoutine(
      DeliveryCall call, Consumer<SenderAccount.Signed> beforeOffer)
      throws ChainUnavailableException {
    AccountState state = refreshAccount();
    List<PendingDelivery> before = unmined();
    long nonce = nonceFor(call, state);
    if (nonce != minedCount + before.size() || before.size() >= (isStalled ? 1 : UNMINED_MAX / 2)) {
      throw new RoutineSender.Withheld("an earlier transaction of the account is pending");
    }
    GasPrice price = state.price();
    BigInteger spare = routine.spare(BalanceCheck.left(before, state), largestDelivery(price));
    Consumer<SenderAccount.Signed> check =
        signed -> RoutineSlot.requireHarmless(call, signed.fees(), spare, sender, price);
    Fees fees = Offer.next(call, offers.get(nonce), sender, price).fees();
    TransactionSender.Broadcast sent =
        broadcast(call, nonce, fees, price, check.andThen(beforeOffer));
    if (sent.isPooled()) {
      routine.onAccepted(nonce, state);
    }
    return sent;
  }

  synchronized RoutineSlot.State routineState(long nonce) throws ChainUnavailableException {
    AccountState state = refreshAccount();
    return routine.stateOf(nonce, offers.get(nonce), state);
  }

  /**
   * Broadcasts a transaction and records it in {@link #offers}. The record stays after an ambiguous
   * error, because a pool may have accepted the transaction before the error.
   */
  private TransactionSender.Broadcast broadcast(
      DeliveryCall call,
      long nonce,
      Fees fees,
      GasPrice price,
      Consumer<SenderAccount.Signed> beforeSending)
      throws ChainUnavailableException {

    @Nullable Offer last = offers.get(nonce);
    TransactionSender.Broadcast sent =
        sender.send(
            account,
            call.template(),
            nonce,
            fees,
            price,
            beforeSending.andThen(
                signed -> offers.put(nonce, new Offer(call, signed.fees(), false))),
            isStalled);
    // The next transaction with this nonce needs a higher fee in two cases: the pool holds one that
    // pays more, or a repeated call is refused as too large. In the second case, the earlier
    // broadcast of that call may have reached another endpoint's pool.
    boolean isRepeat = last != null && last.call().equals(call) && !last.isTooLow();
    if (sent.verdict() == SendVerdict.OUTBID || (isRepeat && sent.verdict().isTooLarge())) {
      offers.put(nonce, new Offer(call, sent.signed().fees(), true));
    } else if (sent.verdict().isRejection() && !sent.isPooled()) {
      offers.compute(nonce, (same, rejected) -> last);
    }
    return sent;
  }

  /**
   * Chooses the nonce for a call, above those of the same stream's tracked deliveries. To fill
   * gaps, it prefers the lowest nonce that an abandoned or refused transaction has left free. If a
   * pool may still hold that transaction, its nonce is reused only if the fee limit allows
   * outbidding it. If no nonce can be reused, the call follows all transactions that were broadcast
   * or that the pool reports.
   */
  private long nonceFor(DeliveryCall call, AccountState state) {
    OptionalLong last = call.stream().map(this::lastNonce).orElse(OptionalLong.empty());
    long from = Math.max(minedCount, last.orElse(-1) + 1);
    for (Map.Entry<Long, Offer> offer : offers.tailMap(from).entrySet()) {
      boolean isFree =
          deliveries.stream().noneMatch(delivery -> delivery.nonce() == offer.getKey());
      boolean isPooled = isPooled(offer.getKey(), state);
      if (isFree
          && !routine.holds(offer.getKey(), offer.getValue(), state)
          && (!isPooled || sender.raise(offer.getValue().fees(), state.price()).isPresent())) {
        return offer.getKey();
      }
    }
    long behind = offers.isEmpty() ? from : Math.max(from, offers.lastKey() + 1);
    return Math.max(behind, state.pending());
  }

  /** Returns whether a pool is known to hold a transaction with this nonce. */
  private boolean isPooled(long nonce, AccountState state) {
    @Nullable Offer last = offers.get(nonce);
    return nonce < state.pending() || (last != null && last.isTooLow());
  }

  private Submission add(PendingDelivery delivery) {
    // Forget deliveries whose nonce was mined long ago: no caller asks for their status any longer.
    deliveries.removeIf(old -> old.nonce() < minedCount - UNMINED_MAX);
    deliveries.add(delivery);
    deliveries.sort(Comparator.comparingLong(PendingDelivery::nonce));
    return delivery.current();
  }

  private BigInteger largestDelivery(GasPrice price) {
    return sender.suggest(price).feePerGas().multiply(BigInteger.valueOf(sender.gasMax(price)));
  }

  // --- status checks and fee bumps ---

  /**
   * Returns the status of a transaction, and resends the queue if it has stalled. Implements {@link
   * dev.mallard.chain.DeliverySubmitter#check}.
   */
  public synchronized SubmissionStatus check(Submission.Sent sent)
      throws ChainUnavailableException {
    Optional<PendingDelivery> found = findDelivery(sent);
    if (found.isEmpty()) {
      return lookup.statusOf(sent); // It was abandoned, or sent by an earlier run.
    }
    AccountState state = refreshAccount();
    PendingDelivery delivery = found.get();
    if (delivery.nonce() < minedCount) {
      return checkUsedNonce(delivery, state.block());
    }
    resendIfStalled(state);
    if (delivery.isGivenUp()) {
      giveUp(delivery); // The caller's next attempt will reuse the nonce.
      return new SubmissionStatus.Dropped();
    }
    return new SubmissionStatus.Pending(delivery.current());
  }

  /** Returns whether a delivery with a receipt has used its nonce, and if so stops tracking it. */
  synchronized boolean tryComplete(Submission.Sent sent) throws ChainUnavailableException {
    long nonce = findDelivery(sent).map(PendingDelivery::nonce).orElse(sent.nonce());
    boolean isUsed = nonce < minedCount || nonce < refreshAccount().mined();
    findDelivery(sent).filter(_ -> isUsed).ifPresent(deliveries::remove);
    return isUsed;
  }

  private SubmissionStatus checkUsedNonce(PendingDelivery delivery, long block)
      throws ChainUnavailableException {
    Optional<SubmissionStatus.Mined> receipt = lookup.findAtTip(delivery.hashes()).mined();
    if (receipt.isEmpty()
        && delivery.onReceiptMissing(block) < RECEIPT_WAIT_BLOCKS
        && delivery.onReceiptMissing(clock.instant()).compareTo(BLOCKS_TIMEOUT) < 0) {
      return new SubmissionStatus.Pending(delivery.current());
    }
    deliveries.remove(delivery);
    return receipt.isPresent() ? receipt.get() : new SubmissionStatus.Dropped();
  }

  private void resendIfStalled(AccountState state) throws ChainUnavailableException {
    List<PendingDelivery> waiting = unmined();
    Instant now = clock.instant();
    boolean wereBlocksProduced = state.block() - lastProgressBlock >= options.bumpAfterBlocks();
    boolean isTimedOut = Duration.between(sentAt, now).abs().compareTo(BLOCKS_TIMEOUT) >= 0;
    if (waiting.isEmpty() || !(wereBlocksProduced || isTimedOut)) {
      return;
    }
    if (waiting.size() > 1 && waiting.getFirst().isGivenUp()) {
      // The previous resend gave this transaction up. Its sender has not asked for its status
      // since, and may never do so, so its nonce is freed here.
      giveUp(waiting.getFirst());
      resendIfStalled(state);
      return;
    }
    lastProgressBlock = wereBlocksProduced ? state.block() : lastProgressBlock;
    sentAt = now;
    isStalled = true;
    boolean isNewlyAccepted = false;
    for (PendingDelivery delivery : waiting) {
      isNewlyAccepted |= sender.offerToRemaining(delivery.signed());
    }
    if (isNewlyAccepted) {
      return; // An endpoint got a transaction for the first time, so a fee bump may be needless.
    }
    LOG.atLevel(minedCount == loggedStalledNonce ? Level.DEBUG : Level.INFO)
        .log(
            "account {}: nonce {} is still pending, so {} transactions are sent again with a fee"
                + " bump",
            account.address(),
            minedCount,
            waiting.size());
    loggedStalledNonce = minedCount;
    long nonce = minedCount;
    for (PendingDelivery pending : waiting) {
      if (!tryResend(pending, nonce, state, wereBlocksProduced)) {
        return;
      }
      nonce++;
    }
  }

  /**
   * Resends a delivery under the given nonce, and returns whether it was accepted. Within the fee
   * bounds, it outbids both the delivery's previous transaction and the previous one with that
   * nonce.
   *
   * @param wereBlocksProduced whether blocks were produced without the transaction, as opposed to a
   *     mere timeout. After a mere timeout, a bump to more than twice the suggested fee is skipped,
   *     unless a pool is known to require a higher fee
   */
  private boolean tryResend(
      PendingDelivery delivery, long nonce, AccountState state, boolean wereBlocksProduced)
      throws ChainUnavailableException {
    @Nullable Offer last = offers.get(nonce);
    boolean isFeeTooLow = wereBlocksProduced || (last != null && last.isTooLow());
    Duration pending = Duration.between(lastProgressAt, clock.instant());
    GasPrice price = state.price();
    if (price.minimum().signum() > 0) {
      // Pay the chain's apparent minimum price even if no blocks were produced: some chains produce
      // no block until a transaction pays their minimum.
      price = price.withMinimum();
      if (isFeeTooLow || pending.compareTo(STALLED_AFTER) >= 0) {
        isMinimumNeeded = true;
      }
    }
    price = sender.affordable(price, delivery.call().gas(), state.balance());
    Fees before = last == null ? delivery.fees() : delivery.fees().max(last.fees());
    if (before.feePerGas().signum() == 0) {
      // A price of zero is never bumped, but a later transaction may show that gas is no longer
      // free.
      before = unmined().stream().map(PendingDelivery::fees).reduce(before, Fees::max);
    }
    Optional<Fees> raised =
        isFeeTooLow ? sender.raise(before, price) : sender.raiseAfterTimeout(before, price);
    if (raised.isEmpty() && last != null && nonce != delivery.nonce()) {
      raised = sender.raise(last.fees(), price); // Only that nonce's transaction must be outbid.
    }
    TransactionSender.Broadcast sent =
        broadcast(delivery.call(), nonce, raised.orElse(before), price, delivery::onOffered);
    if (nonce == minedCount && pending.compareTo(STALLED_AFTER) >= 0) {
      health.onStalled(sent, pending, sender.raise(before, price).isEmpty());
    }
    if (sent.isPooled()) {
      delivery.onAccepted(sent.signed());
    }
    if (sent.verdict() == SendVerdict.ACCEPTED) {
      return true;
    }
    LOG.debug(
        "transaction {} could not be replaced: {}",
        delivery.current().transaction(),
        sent.response());
    delivery.onRefused(
        sent.verdict(),
        () ->
            nonce < state.pending()
                || (nonce == delivery.nonce() && lookup.mayBePooled(delivery.hashes())));
    return false;
  }
}
