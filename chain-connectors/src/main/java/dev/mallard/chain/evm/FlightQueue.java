package dev.mallard.chain.evm;

import dev.mallard.chain.ChainUnavailableException;
import dev.mallard.chain.Funds;
import dev.mallard.chain.Submission;
import dev.mallard.chain.SubmissionStatus;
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
 * The paying account's transactions, in the order of their nonces; all streams into one chain share
 * it. What blocks hold is the truth. No transaction is believed lost while its nonce is free: some
 * chains do not show their pool.
 *
 * <p>A queue that stands still is sent again, from the first free nonce on and with raised fees.
 * That is the one cure for whatever keeps it: a fee that is too low, a transaction that a pool has
 * lost, a nonce that nobody uses, or one that an earlier run has left behind.
 */
final class FlightQueue {
  /** Transactions that no block holds yet; pools take about 64 of one account. */
  private static final int UNMINED_MAX = 32;

  /** Blocks after which a used nonce without a receipt was somebody else's. */
  private static final int MISSED_BLOCKS_MAX = 2;

  /** Ends each wait that counts blocks: some chains make none unless a transaction arrives. */
  static final Duration BLOCKS_TIMEOUT = Duration.ofSeconds(20);

  /** A queue that stands still for this long is a health problem. */
  static final Duration STALLED_AFTER = Duration.ofMinutes(2);

  private static final Logger LOG = LoggerFactory.getLogger(FlightQueue.class);

  private final RpcPool pool;
  private final SenderAccount account;
  private final FeeOptions options;
  private final TransactionSender sender;
  private final InstantSource clock;
  private final SendingHealth health;
  private final TransactionLookup lookup;
  private final AccountShares shares = new AccountShares();

  /** By nonce. Some may be mined and not asked for yet. */
  private final List<Flight> flights = new ArrayList<>();

  /** What pools may hold of ours. A nonce that no flight has is free: its delivery was given up. */
  private final NavigableMap<Long, Offer> offers = new TreeMap<>();

  /** Whether transactions had to be sent again since the last one was mined. */
  private boolean isStalled;

  private long mined;
  private long stillSinceBlock;
  private Instant stillSince;
  private Instant sentAt;

  /** Of one transaction, by the last block that was seen. */
  private volatile long gasMax;

  /** The log has told of this one that it is not mined; what is tried for it after is no news. */
  private long stillNonce = -1;

  /**
   * What was last offered under a nonce.
   *
   * @param isTooLow the pool said so
   */
  private record Offer(Parcel parcel, Fees fees, boolean isTooLow) {}

  /**
   * What came of sending.
   *
   * @param submission empty if the chain did not take it: simulate it and try again
   * @param reason why it did not
   * @param isTooLarge a smaller transaction may pass
   */
  record Attempt(Optional<Submission> submission, String reason, boolean isTooLarge) {
    private static Attempt ended(Submission submission) {
      return new Attempt(Optional.of(submission), "", false);
    }
  }

  FlightQueue(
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
    this.stillSince = clock.instant();
    this.sentAt = stillSince;
    this.lookup = new TransactionLookup(pool);
  }

  /** This stream's deliveries are paid from the account, too. */
  synchronized void connect(StreamId stream) {
    shares.connect(stream);
  }

  SendingHealth health() {
    return health;
  }

  /**
   * Offers a refused delivery again under the same nonce, so that at most one version is mined. It
   * gets no flight, and the next delivery may replace it. Empty if the nonce is used by now.
   */
  synchronized Optional<TransactionSender.Broadcast> offerAgain(Parcel parcel, long nonce)
      throws ChainUnavailableException {
    AccountState state = look();
    if (nonce < mined || flights.stream().anyMatch(flight -> flight.nonce() == nonce)) {
      return Optional.empty();
    }
    Offer offer = offer(parcel, offers.get(nonce), state.price());
    return Optional.of(broadcast(offer.parcel(), nonce, offer.fees(), state.price(), signed -> {}));
  }

  /** The highest gas limit of a transaction; read again wherever the chain's blocks set it. */
  long gasMax() throws ChainUnavailableException {
    if (gasMax < options.gasMax()) {
      onPrice(sender.price());
    }
    return gasMax;
  }

  /** As ChainConnector.funds. */
  Funds funds(BridgeAddress payer, int chains) throws ChainUnavailableException {
    List<RpcCall> calls = new ArrayList<>(GasPrice.calls());
    calls.add(new RpcCall("eth_getBalance", List.of(payer.toHex(), "latest")));
    return pool.read(
        "the balance of " + payer,
        endpoint -> {
          List<RpcAnswer> answers = endpoint.ask(calls);
          GasPrice price = GasPrice.read(endpoint, answers);
          onPrice(price);
          return new Funds(
              payer,
              chains,
              answers.getLast().object("the balance").asQuantity(),
              largestDelivery(price));
        });
  }

  private void onPrice(GasPrice price) {
    gasMax = sender.gasMax(price);
    health.onPrice(sender.boundProblem(price));
  }

  // --- what is under way ---

  /** Frees the nonces of a stream's deliveries that begin at an entry or behind it. */
  synchronized void giveUp(StreamId stream, long firstIndex) {
    flights.removeIf(flight -> isOf(flight, stream) && flight.parcel().firstIndex() >= firstIndex);
  }

  /** The nonce behind which a stream's next delivery stands. */
  synchronized OptionalLong last(StreamId stream) {
    return flights.stream().filter(flight -> isOf(flight, stream)).mapToLong(Flight::nonce).max();
  }

  private static boolean isOf(Flight flight, StreamId stream) {
    return flight.parcel().stream().equals(Optional.of(stream));
  }

  /** What a transaction carries; empty if it was given up, or sent by an earlier run. */
  synchronized Optional<Parcel> parcel(Submission.Sent sent) {
    return flight(sent).map(Flight::parcel);
  }

  private Optional<Flight> flight(Submission.Sent sent) {
    return flights.stream().filter(flight -> flight.carries(sent.transaction())).findFirst();
  }

  private List<Flight> unmined() {
    return flights.stream().filter(flight -> flight.nonce() >= mined).toList();
  }

  private AccountState look() throws ChainUnavailableException {
    AccountState state = AccountState.read(pool, account.address());

    onPrice(state.price());
    if (state.mined() != mined || state.block() < stillSinceBlock) {
      mined = state.mined();
      onMoved(state);
      isStalled = false;
      health.onProgress();
    }
    Map<Long, Offer> done = offers.headMap(mined);
    for (Offer offer : done.values()) {
      offer.parcel().stream().ifPresent(stream -> shares.onMined(stream, cost(offer)));
    }
    done.clear();
    return state;
  }

  private void onMoved(AccountState state) {
    stillSinceBlock = state.block();
    stillSince = clock.instant();
    sentAt = stillSince;
  }

  // --- sending ---

  /** Signs and sends. */
  Attempt send(Parcel parcel) throws ChainUnavailableException {
    return send(parcel, nonce -> {});
  }

  /** As above; {@code beforeOffer} receives the nonce if an endpoint is about to be asked. */
  synchronized Attempt send(Parcel parcel, LongConsumer beforeOffer)
      throws ChainUnavailableException {
    AccountState state = look();
    sendAgainIfStill(state); // nobody may ask any more for what is in the way
    List<Flight> before = unmined();
    if (before.size() >= UNMINED_MAX) {
      return Attempt.ended(
          new Submission.NotYet(before.size() + " transactions of the account are pending"));
    }
    long nonce = nonceFor(parcel, state);
    Offer offer = offer(parcel, offers.get(nonce), state.price());
    Optional<Submission> refusal = refusal(offer, before, state);
    if (refusal.isPresent()) {
      return Attempt.ended(refusal.get());
    }
    TransactionSender.Broadcast sent =
        broadcast(
            offer.parcel(),
            nonce,
            offer.fees(),
            state.price(),
            signed -> beforeOffer.accept(nonce));
    health.onBroadcast(sent);
    return switch (sent.verdict()) {
      case ACCEPTED -> {
        if (before.isEmpty()) {
          onMoved(state);
        }
        yield Attempt.ended(add(new Flight(offer.parcel(), sent.signed())));
      }
      case CANNOT_PAY -> Attempt.ended(cannotPay(sent.response().toString(), before));
      default -> new Attempt(Optional.empty(), sent.refusal(), sent.verdict().isTooLarge());
    };
  }

  /** An error that is not clear may have come after the pool took it: the offer is remembered. */
  private TransactionSender.Broadcast broadcast(
      Parcel parcel,
      long nonce,
      Fees fees,
      GasPrice price,
      Consumer<SenderAccount.Signed> beforeSending)
      throws ChainUnavailableException {

    @Nullable Offer last = offers.get(nonce);
    TransactionSender.Broadcast sent =
        sender.send(
            account,
            parcel.template(),
            nonce,
            fees,
            price,
            beforeSending.andThen(
                signed -> offers.put(nonce, new Offer(parcel, signed.fees(), false))),
            isStalled);
    // An unanswered offer that proves too large may be pooled elsewhere, so it must be outbid too.
    boolean isRepeat = last != null && last.parcel().equals(parcel) && !last.isTooLow();
    if (sent.verdict() == SendVerdict.OUTBID || (isRepeat && sent.verdict().isTooLarge())) {
      offers.put(nonce, new Offer(parcel, sent.signed().fees(), true));
    } else if (sent.verdict().isRejection() && !sent.isPooled()) {
      offers.compute(nonce, (same, rejected) -> last);
    }
    return sent;
  }

  /** The lowest that is free and behind the stream's other ones; no nonce is left out. */
  private long nonceFor(Parcel parcel, AccountState state) {
    OptionalLong last = parcel.stream().map(this::last).orElse(OptionalLong.empty());
    long from = Math.max(mined, last.orElse(-1) + 1);
    for (Map.Entry<Long, Offer> offer : offers.tailMap(from).entrySet()) {
      boolean isFree = flights.stream().noneMatch(flight -> flight.nonce() == offer.getKey());
      boolean isPooled = offer.getKey() < state.pending() || offer.getValue().isTooLow();
      if (isFree
          && (!isPooled || sender.raise(offer.getValue().fees(), state.price()).isPresent())) {
        return offer.getKey();
      }
    }
    long behind = offers.isEmpty() ? from : Math.max(from, offers.lastKey() + 1);
    return Math.max(behind, state.pending());
  }

  /** In place of another one; a delivery whose sending went unanswered is sent again as it was. */
  private Offer offer(Parcel parcel, @Nullable Offer last, GasPrice price) {
    if (last == null) {
      return new Offer(parcel, sender.suggest(price), false);
    }
    boolean isSame =
        last.parcel().data().equals(parcel.data())
            && !last.isTooLow()
            && last.parcel().gas() <= gasMax
            && last.fees().feePerGas().compareTo(price.total()) >= 0;
    // Unless a pool has said that it holds the last one, failures alone must not drive the fee up.
    Optional<Fees> raised =
        last.isTooLow()
            ? sender.raise(last.fees(), price)
            : sender.raiseAfterTimeout(last.fees(), price);
    return isSame ? last : new Offer(parcel, raised.orElse(last.fees()), false);
  }

  private Submission add(Flight flight) {
    flights.removeIf(old -> old.nonce() < mined - UNMINED_MAX); // nobody asks for it any more
    flights.add(flight);
    flights.sort(Comparator.comparingLong(Flight::nonce));
    return flight.current();
  }

  /** Why the account does not pay for an offer; empty if it does. */
  private Optional<Submission> refusal(Offer offer, List<Flight> before, AccountState state) {
    BigInteger all = cost(offer).add(cost(before));
    BigInteger left = state.balance().subtract(all);
    if (left.signum() < 0) {
      return Optional.of(
          cannotPay("it has " + state.balance() + " wei, and this may cost " + all, before));
    }
    Optional<StreamId> stream = offer.parcel().stream();
    if (stream.isEmpty()) {
      return Optional.empty();
    }
    List<Flight> own = before.stream().filter(flight -> isOf(flight, stream.get())).toList();
    BigInteger delivery = largestDelivery(state.price());
    return shares.allows(stream.get(), cost(offer).add(cost(own)), left, state.balance(), delivery)
        ? Optional.empty()
        : Optional.of(
            cannotPay(
                "what it has left is for other chains than "
                    + stream.get().source()
                    + ", which the Inbox's guardian can pause if nobody wants what it sends",
                own));
  }

  /**
   * Too little money, unless there is some in what is under way, which costs less than it offers.
   */
  private Submission cannotPay(String why, List<Flight> underWay) {
    String reason = "fund account " + account.address() + ", it cannot pay a delivery: " + why;
    return underWay.isEmpty() ? new Submission.CannotPay(reason) : new Submission.NotYet(reason);
  }

  private static BigInteger cost(List<Flight> flights) {
    return flights.stream()
        .map(flight -> cost(flight.parcel(), flight.fees()))
        .reduce(BigInteger.ZERO, BigInteger::add);
  }

  private static BigInteger cost(Offer offer) {
    return cost(offer.parcel(), offer.fees());
  }

  private static BigInteger cost(Parcel parcel, Fees fees) {
    return fees.feePerGas().multiply(BigInteger.valueOf(parcel.gas()));
  }

  private BigInteger largestDelivery(GasPrice price) {
    return sender.suggest(price).feePerGas().multiply(BigInteger.valueOf(sender.gasMax(price)));
  }

  // --- watching ---

  /** As {@link dev.mallard.chain.DeliverySubmitter#check}. */
  synchronized SubmissionStatus check(Submission.Sent sent) throws ChainUnavailableException {
    Optional<Flight> found = flight(sent);
    if (found.isEmpty()) {
      return lookFor(sent);
    }
    AccountState state = look();
    Flight flight = found.get();
    if (flight.nonce() < mined) {
      return landed(flight, state.block());
    }
    sendAgainIfStill(state);
    if (flight.isTooLarge()) {
      flights.remove(flight); // a smaller delivery takes its nonce
      return new SubmissionStatus.Dropped();
    }
    return new SubmissionStatus.Pending(flight.current());
  }

  /** A transaction that was given up, or is of an earlier run. */
  private SubmissionStatus lookFor(Submission.Sent sent) throws ChainUnavailableException {
    TransactionLookup.Sight sight = lookup.look(List.of(sent.transaction()));
    if (sight.mined().isPresent()) {
      return sight.mined().get();
    }
    return sight.isPooled() ? new SubmissionStatus.Pending(sent) : new SubmissionStatus.Dropped();
  }

  private SubmissionStatus landed(Flight flight, long block) throws ChainUnavailableException {
    Optional<SubmissionStatus.Mined> receipt = lookup.look(flight.hashes()).mined();
    if (receipt.isEmpty()
        && flight.onMissed(block) < MISSED_BLOCKS_MAX
        && flight.onMissed(clock.instant()).compareTo(BLOCKS_TIMEOUT) < 0) {
      return new SubmissionStatus.Pending(flight.current());
    }
    flights.remove(flight);
    return receipt.isPresent() ? receipt.get() : new SubmissionStatus.Dropped();
  }

  private void sendAgainIfStill(AccountState state) throws ChainUnavailableException {
    List<Flight> waiting = unmined();
    Instant now = clock.instant();
    boolean isPassedOver = state.block() - stillSinceBlock >= options.bumpAfterBlocks();
    boolean isTimedOut = Duration.between(sentAt, now).abs().compareTo(BLOCKS_TIMEOUT) >= 0;
    if (waiting.isEmpty() || !(isPassedOver || isTimedOut)) {
      return;
    }
    stillSinceBlock = isPassedOver ? state.block() : stillSinceBlock;
    sentAt = now;
    isStalled = true;
    boolean hasNewChance = false;
    for (Flight flight : waiting) {
      hasNewChance |= sender.offerToRemaining(flight.signed());
    }
    if (hasNewChance) {
      return; // fees rise only after every usable endpoint has had the transactions
    }
    LOG.atLevel(mined == stillNonce ? Level.DEBUG : Level.INFO)
        .log(
            "account {}: nonce {} is still pending, so {} transactions are sent again with a fee bump",
            account.address(),
            mined,
            waiting.size());
    stillNonce = mined;
    long nonce = mined;
    for (Flight flight : waiting) {
      if (!isSentAgain(flight, nonce, state.price(), isPassedOver)) {
        return;
      }
      nonce++;
    }
  }

  /**
   * For more than was offered before, for this delivery and under this nonce.
   *
   * @param isPassedOver blocks were made without it
   */
  private boolean isSentAgain(Flight flight, long nonce, GasPrice price, boolean isPassedOver)
      throws ChainUnavailableException {
    @Nullable Offer last = offers.get(nonce);
    Fees before = last == null ? flight.fees() : flight.fees().max(last.fees());
    Optional<Fees> raised =
        isPassedOver || (last != null && last.isTooLow())
            ? sender.raise(before, price)
            : sender.raiseAfterTimeout(before, price);
    TransactionSender.Broadcast sent =
        broadcast(flight.parcel(), nonce, raised.orElse(before), price, flight::onOffered);
    Duration pending = Duration.between(stillSince, clock.instant());
    if (nonce == mined && pending.compareTo(STALLED_AFTER) >= 0) {
      health.onStalled(sent, pending, sender.raise(before, price).isEmpty());
    }
    if (sent.isPooled()) {
      flight.onAccepted(sent.signed());
    }
    if (sent.verdict() == SendVerdict.ACCEPTED) {
      return true;
    }
    LOG.debug(
        "transaction {} could not be replaced: {}",
        flight.current().transaction(),
        sent.response());
    if (sent.verdict().isTooLarge()) {
      flight.onTooLarge();
    }
    return false;
  }
}
