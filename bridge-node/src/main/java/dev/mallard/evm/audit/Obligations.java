package dev.mallard.evm.audit;

import static dev.mallard.chain.evm.ContractsFeature.CLAIMS;
import static dev.mallard.chain.evm.ContractsFeature.RECORDED_TRANSFERS;
import static dev.mallard.chain.evm.ContractsFeature.REWIND;
import static dev.mallard.evm.client.ContractViews.callView;

import dev.mallard.chain.TokenTransfer;
import dev.mallard.evm.audit.AuditReport.InFlight;
import dev.mallard.evm.client.PinnedChain;
import dev.mallard.evm.message.SentEntries;
import dev.mallard.evm.message.SentEntries.Answer;
import dev.mallard.evm.message.SentEntries.Cancellation;
import dev.mallard.evm.message.SentEntries.Entry;
import dev.mallard.evm.message.SentEntries.Transfer;
import dev.mallard.family.audit.StreamProgress;
import dev.mallard.stake.BridgeAddress;
import dev.mallard.stake.Hash32;
import dev.mallard.stake.RsmId;
import java.io.IOException;
import java.math.BigInteger;
import java.util.EnumMap;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;

/**
 * All amounts that the two TokenBridges of a connection have yet to pay, as of the two blocks of a
 * {@link ConsistentCut}. It counts whatever the contracts would pay, genuine or forged, so that a
 * forgery shows up as a mismatch with the escrow.
 */
final class Obligations {
  private final Side first;
  private final Side second;
  private final Map<Asset, Map<InFlight, BigInteger>> inFlight = new HashMap<>();

  /** A token, identified by its origin chain and its address on that chain. */
  private record Asset(long chain, BridgeAddress address) {}

  /**
   * The refund of a transfer. {@code payer} is the chain on which the transfer was sent, and {@code
   * name} is the hash by which its TokenBridge identifies the refund.
   */
  private record Refund(Side payer, Hash32 name, TokenTransfer tokens) {}

  /** One chain of the connection, with its outgoing stream. */
  private static final class Side {
    final PinnedChain pinned;
    final BridgeHistory history;
    final SentEntries sent;

    /**
     * The highest index of an incoming entry that a rewind of this chain's Inbox has undone; 0 if
     * there was no rewind.
     */
    final long voidUntil;

    final Set<Hash32> refundsCounted = new HashSet<>();

    /**
     * The total of the delayed payouts that this chain will still pay for entries from the
     * connection's other chain, by token address on this chain.
     */
    final Map<BridgeAddress, BigInteger> delayed = new HashMap<>();

    final Map<BridgeAddress, BigInteger> delayedVoid = new HashMap<>();
    final Map<BridgeAddress, BigInteger> delayedElsewhere = new HashMap<>();

    Side(PinnedChain pinned, BridgeHistory history, PinnedChain other) throws IOException {
      this.pinned = pinned;
      this.history = history;
      this.sent = new SentEntries(pinned, other);
      this.voidUntil =
          pinned.version().has(REWIND)
              ? callView(pinned.inbox().recoveryOf(other.number())).component4().longValueExact()
              : 0;
    }
  }

  private Obligations(Side first, Side second) {
    this.first = first;
    this.second = second;
  }

  /**
   * Reads the obligations at the two blocks of {@code cut}. Each history must already have scanned
   * its chain's logs up to that chain's block.
   */
  static Obligations read(
      ConsistentCut cut, BridgeHistory firstHistory, BridgeHistory secondHistory)
      throws IOException {
    Obligations all =
        new Obligations(
            new Side(cut.first(), firstHistory, cut.second()),
            new Side(cut.second(), secondHistory, cut.first()));
    List<Side> sides = List.of(all.first, all.second);
    for (Side side : sides) {
      all.readDelayed(side); // Runs first, so that the later reads skip delayed refunds.
    }
    for (Side side : sides) {
      all.readUndelivered(side);
      all.readRetries(side);
      all.readClaims(side);
      all.readDeferredCancellations(side);
    }
    return all;
  }

  List<StreamProgress> streams() throws IOException {
    return List.of(first.sent.compare(), second.sent.compare());
  }

  /**
   * Returns the amounts in flight, without delayed payouts, of the token with the given origin
   * chain and address.
   */
  Map<InFlight, BigInteger> inFlight(RsmId chain, BridgeAddress token) {
    return inFlight.getOrDefault(new Asset(chain.value(), token), Map.of());
  }

  /**
   * Returns the total of a token's delayed payouts that {@code chain} will still pay for entries
   * from the connection's other chain. {@code token} is its address on {@code chain}.
   */
  BigInteger delayed(RsmId chain, BridgeAddress token) {
    return side(chain).delayed.getOrDefault(token, BigInteger.ZERO);
  }

  /**
   * Returns the total of a token's delayed payouts on {@code chain} that came from the connection's
   * other chain, and will never be paid because of a rewind.
   */
  BigInteger delayedVoid(RsmId chain, BridgeAddress token) {
    return side(chain).delayedVoid.getOrDefault(token, BigInteger.ZERO);
  }

  /**
   * Returns the total of a token's delayed payouts on {@code chain} that came from chains outside
   * the audited connection.
   */
  BigInteger delayedElsewhere(RsmId chain, BridgeAddress token) {
    return side(chain).delayedElsewhere.getOrDefault(token, BigInteger.ZERO);
  }

  private Side side(RsmId chain) {
    return first.pinned.id().equals(chain) ? first : second;
  }

  private Side other(Side side) {
    return side.equals(first) ? second : first;
  }

  private void readDelayed(Side side) throws IOException {
    long count = callView(side.pinned.bridge().delayedCount()).longValueExact();
    for (long next = 1; next <= count; next++) {
      BigInteger id = BigInteger.valueOf(next);
      if (side.history.released.contains(id)) {
        continue;
      }
      var payout = callView(side.pinned.bridge().delayed(id));
      if (payout.component5().signum() == 0) {
        continue;
      }
      Map<BridgeAddress, BigInteger> sums = side.delayedElsewhere;
      if (payout.component4().equals(other(side).pinned.number())) {
        sums = isPayable(side, id) ? side.delayed : side.delayedVoid;
      }
      sums.merge(BridgeAddress.fromHex(payout.component1()), payout.component5(), BigInteger::add);
    }
  }

  /**
   * Returns whether a delayed payout will be paid. It will not if a rewind has voided it, or if it
   * repeats a refund that is already paid or counted, which can only happen after a rewind.
   */
  private boolean isPayable(Side side, BigInteger id) throws IOException {
    if (!side.pinned.version().has(REWIND) || first.voidUntil + second.voidUntil == 0) {
      return true;
    }
    Hash32 cause = Hash32.of(callView(side.pinned.bridge().causeOf(id)));
    Optional<Entry> genuine = other(side).sent.withHash(cause);
    if (genuine.isEmpty()) {
      return !isVoid(side, cause);
    }
    if (genuine.get() instanceof Transfer) {
      return true;
    }
    Optional<Refund> refund = refundOf(other(side), genuine.get());
    return refund.isEmpty() || countOnce(refund.get());
  }

  private void readUndelivered(Side source) throws IOException {
    Side destination = other(source);
    for (Entry entry : source.sent.undelivered()) {
      boolean isRewound = entry.index() <= destination.voidUntil;
      if (isRewound && isVoid(destination, entry.hash())) {
        continue; // Executed before the rewind; its effects are counted elsewhere.
      }
      if (!(entry instanceof Transfer transfer)) {
        add(entry instanceof Answer ? InFlight.REFUNDS : InFlight.CLAIMS, refundOf(source, entry));
      } else if (!isRewound || !destination.sent.hasAnswer(transfer.refund())) {
        add(InFlight.TRANSFERS, transfer.tokens());
      }
    }
  }

  private void readRetries(Side side) throws IOException {
    Side source = other(side);
    for (long index : side.history.refusedAnswers) {
      if (source.sent.at(index).orElse(null) instanceof Answer answer
          && answer.whole().keptUntil(side.pinned.inbox()).signum() != 0) {
        add(InFlight.RETRIES, refundOf(source, answer));
      }
    }
  }

  private void readClaims(Side side) throws IOException {
    Side other = other(side);
    for (String opened : side.history.claims) {
      Hash32 cause = Hash32.fromHex(opened);
      Hash32 subject =
          Hash32.of(callView(side.pinned.outbox().claims(other.pinned.number(), cause.toBytes())));
      if (subject.equals(Hash32.ZERO)) {
        continue;
      }
      Optional<Entry> incoming = other.sent.withHash(cause);
      Optional<Entry> cancelled = side.sent.withHash(subject);
      if (cancelled.isPresent() && (incoming.isPresent() || !isVoid(side, cause))) {
        add(InFlight.CLAIMS, refundOf(side, cancelled.get()));
      } else if (incoming.isPresent() && side.sent.hasTransfer(subject)) {
        add(InFlight.CLAIMS, refundOf(other, incoming.get())); // This chain cancelled a refund.
      }
    }
  }

  private void readDeferredCancellations(Side side) throws IOException {
    Side other = other(side);
    for (String deferred : side.history.deferredCancellations) {
      Hash32 cause = Hash32.fromHex(deferred);
      if (callView(
          side.pinned.outbox().isCancellationDeferred(other.pinned.number(), cause.toBytes()))) {
        Optional<Entry> cancelled = other.sent.withHash(cause);
        if (cancelled.isPresent()) {
          add(InFlight.CLAIMS, refundOf(other, cancelled.get()));
        }
      }
    }
  }

  /**
   * Returns the refund that belongs to an entry: for a transfer, its possible refund; for a
   * receipt, the refund that it triggers; for a cancellation, the refund of the entry whose payout
   * was cancelled, or empty if that entry was never sent.
   */
  private Optional<Refund> refundOf(Side source, Entry entry) throws IOException {
    Side from = source;
    Optional<Entry> next = Optional.of(entry);
    while (next.orElse(null) instanceof Cancellation cancellation) {
      from = other(from);
      next = from.sent.withHash(cancellation.cause());
    }
    if (next.orElse(null) instanceof Transfer transfer) {
      return Optional.of(new Refund(from, transfer.refund(), transfer.tokens()));
    }
    return next.orElse(null) instanceof Answer answer
        ? Optional.of(new Refund(other(from), answer.refund(), answer.tokens()))
        : Optional.empty();
  }

  private boolean isVoid(Side side, Hash32 cause) throws IOException {
    return side.voidUntil > 0
        && callView(side.pinned.inbox().isVoid(other(side).pinned.number(), cause.toBytes()));
  }

  /**
   * Returns whether a refund must be added to the obligations, and remembers it so that it is added
   * only once. The result is false if the refund is already paid or counted, or if its transfer was
   * never sent. It is always true for old contracts that do not track refunds.
   */
  private boolean countOnce(Refund refund) throws IOException {
    PinnedChain payer = refund.payer().pinned;
    if (!payer.version().has(CLAIMS)) {
      return true; // This contracts version pays a repeated refund again.
    }
    BigInteger other = other(refund.payer()).pinned.number();
    if (payer.version().has(RECORDED_TRANSFERS)
        && !callView(payer.bridge().isSent(other, refund.name().toBytes()))) {
      return false; // The payer never sent this transfer, so it will not refund it.
    }
    return refund.payer().refundsCounted.add(refund.name())
        && !callView(payer.bridge().isRefunded(other, refund.name().toBytes()));
  }

  private void add(InFlight kind, Optional<Refund> refund) throws IOException {
    if (refund.isPresent() && countOnce(refund.get())) {
      add(kind, refund.get().tokens());
    }
  }

  private void add(InFlight kind, TokenTransfer tokens) {
    inFlight
        .computeIfAbsent(
            new Asset(tokens.homeChain(), tokens.homeToken()), _ -> new EnumMap<>(InFlight.class))
        .merge(kind, tokens.amount(), BigInteger::add);
  }
}
