package dev.mallard.operations.flow.audit;

import dev.mallard.chain.model.Payout;
import dev.mallard.operations.family.Snapshot;
import dev.mallard.operations.family.model.audit.AuditReport.InFlight;
import dev.mallard.operations.family.model.audit.OpenItem;
import dev.mallard.operations.family.model.audit.StreamProgress;
import dev.mallard.operations.family.model.audit.TokenAccounts;
import dev.mallard.operations.family.model.audit.TokenEntry;
import dev.mallard.operations.family.model.audit.TokenEntry.Amount;
import dev.mallard.operations.family.model.audit.TokenEntry.Answer;
import dev.mallard.operations.family.model.audit.TokenEntry.Cancellation;
import dev.mallard.operations.family.model.audit.TokenEntry.Transfer;
import dev.mallard.stake.BridgeAddress;
import dev.mallard.stake.Hash32;
import dev.mallard.stake.RsmId;
import java.io.IOException;
import java.math.BigInteger;
import java.util.ArrayList;
import java.util.EnumMap;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashSet;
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
  private final List<StreamProgress> streams;
  private final List<String> gaps = new ArrayList<>();

  /** A token, identified by its origin chain and its address on that chain. */
  private record Asset(long chain, BridgeAddress address) {}

  /**
   * The refund of a transfer. {@code payer} is the chain on which the transfer was sent, and {@code
   * name} is the hash by which its TokenBridge identifies the refund.
   */
  private record Refund(Side payer, Hash32 name, Amount amount) {}

  /** One chain of the connection, with its outgoing stream. */
  private static final class Side {
    final RsmId id;
    final Snapshot state;
    final TokenAccounts accounts;
    final TokenEntries sent;
    final Set<Hash32> refundsCounted = new HashSet<>();

    /**
     * The total of the delayed payouts that this chain will still pay for entries from the
     * connection's other chain, by token address on this chain.
     */
    final Map<BridgeAddress, BigInteger> delayed = new HashMap<>();

    final Map<BridgeAddress, BigInteger> delayedVoid = new HashMap<>();
    final Map<BridgeAddress, BigInteger> delayedElsewhere = new HashMap<>();

    Side(Snapshot own, TokenAccounts accounts, Snapshot other, TokenAccounts others) {
      this.id = own.streams().outgoing().source();
      this.state = own;
      this.accounts = accounts;
      this.sent = new TokenEntries(own, accounts, other.streams(), others);
    }

    boolean isVoid(Hash32 entry) throws IOException {
      return accounts.voidUntil() > 0 && state.isVoid(entry);
    }
  }

  private Obligations(ConsistentCut cut) throws IOException {
    TokenAccounts a = cut.first().accounts();
    TokenAccounts b = cut.second().accounts();
    this.first = new Side(cut.first(), a, cut.second(), b);
    this.second = new Side(cut.second(), b, cut.first(), a);
    this.streams = List.of(first.sent.log().compare(), second.sent.log().compare());
  }

  static Obligations read(ConsistentCut cut) throws IOException {
    Obligations all = new Obligations(cut);
    List<Side> sides = List.of(all.first, all.second);
    for (Side side : sides) {
      all.readDelayed(side); // Runs first, so that the later reads skip delayed refunds.
    }
    for (Side side : sides) {
      all.readUndelivered(side);
      for (OpenItem item : side.accounts.openItems()) {
        all.readOpen(side, item);
      }
    }
    sides.forEach(side -> side.sent.log().gap().ifPresent(all.gaps::add));
    return all;
  }

  /**
   * Returns a chain's tokens that are registered there for deposits, or wrapped on the other chain.
   */
  Set<BridgeAddress> tokensOf(RsmId origin) {
    Set<BridgeAddress> addresses = new LinkedHashSet<>(side(origin).accounts.originTokens());
    addresses.addAll(other(side(origin)).accounts.wrappedTokens());
    return addresses;
  }

  List<StreamProgress> streams() {
    return streams;
  }

  /**
   * Describes each part of the chains' data that could not be read. If there is any, the computed
   * amounts in flight are only lower bounds.
   */
  List<String> gaps() {
    return List.copyOf(gaps);
  }

  /**
   * Returns whether every entry that either chain has ever executed is genuine. A chain's own
   * record of an incoming entry is then as good as the source's block, which may be pruned.
   */
  boolean isHistoryGenuine() {
    return !isRewound() && streams.stream().allMatch(StreamProgress::isGenuine);
  }

  private boolean isRewound() {
    return first.accounts.voidUntil() + second.accounts.voidUntil() != 0;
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
    return first.id.equals(chain) ? first : second;
  }

  private Side other(Side side) {
    return side.equals(first) ? second : first;
  }

  private void readDelayed(Side side) throws IOException {
    for (Map.Entry<Payout, BigInteger> owed : side.accounts.delayedPayouts().entrySet()) {
      Payout payout = owed.getKey();
      Map<BridgeAddress, BigInteger> sums = side.delayedElsewhere;
      if (payout.remote() == other(side).id.value()) {
        sums = isPayable(side, payout) ? side.delayed : side.delayedVoid;
      }
      sums.merge(payout.token(), owed.getValue(), BigInteger::add);
    }
  }

  /**
   * Returns whether a delayed payout will be paid. Only a rewind, which sets the Inbox back after a
   * forgery, can prevent that. The rewind may have undone the payout's entry, or the payout may
   * repeat a refund that is already paid or counted.
   */
  private boolean isPayable(Side side, Payout payout) throws IOException {
    if (!side.accounts.canRewind() || !isRewound()) {
      return true;
    }
    Hash32 cause = payout.cause();
    Optional<TokenEntry> genuine = other(side).sent.withHash(cause);
    if (genuine.isEmpty()) {
      return !side.isVoid(cause);
    }
    if (genuine.get() instanceof Transfer) {
      return true;
    }
    Optional<Refund> refund = refundOf(other(side), genuine.get());
    return refund.isEmpty() || countOnce(refund.get());
  }

  private void readUndelivered(Side source) throws IOException {
    Side destination = other(source);
    for (TokenEntry entry : source.sent.unexecuted()) {
      boolean isRewound = entry.index() <= destination.accounts.voidUntil();
      if (isRewound && destination.isVoid(entry.hash())) {
        continue; // Executed before the rewind; its effects are counted elsewhere.
      }
      if (!(entry instanceof Transfer transfer)) {
        add(entry instanceof Answer ? InFlight.REFUNDS : InFlight.CLAIMS, refundOf(source, entry));
      } else if (!isRewound || !destination.sent.hasAnswer(transfer.refund())) {
        add(InFlight.TRANSFERS, transfer.amount());
      }
    }
  }

  private void readOpen(Side side, OpenItem item) throws IOException {
    Side other = other(side);
    switch (item) {
      case OpenItem.FailedAnswer failed -> readFailedAnswer(side, failed);
      case OpenItem.Claim claim -> readClaim(side, claim);
      case OpenItem.KeptEntry(Hash32 hash) -> {
        TokenEntry kept = other.sent.withHash(hash).orElse(null);
        if (kept != null) {
          add(kept instanceof Answer ? InFlight.RETRIES : InFlight.CLAIMS, refundOf(other, kept));
        }
      }
      case OpenItem.DeferredCancellation(Hash32 cause) ->
          add(InFlight.CLAIMS, cancelledRefund(side, cause));
      case OpenItem.UnfundedRefund refund -> add(InFlight.RETRIES, refund.amount());
      case OpenItem.Unreadable(String why) -> gaps.add(why);
    }
  }

  private void readFailedAnswer(Side side, OpenItem.FailedAnswer failed) throws IOException {
    if (isHistoryGenuine()) {
      if (side.sent.at(failed.message()).orElse(null) instanceof Transfer transfer) {
        add(InFlight.RETRIES, refundOf(side, transfer));
      }
    } else if (other(side).sent.at(failed.entry()).orElse(null) instanceof Answer answer
        && side.state.isKept(answer.whole())) {
      add(InFlight.RETRIES, refundOf(other(side), answer));
    }
  }

  private void readClaim(Side side, OpenItem.Claim claim) throws IOException {
    Optional<TokenEntry> cancelled = side.sent.withHash(claim.subject());
    if (cancelled.isPresent()) {
      if (!side.isVoid(claim.cause()) || other(side).sent.withHash(claim.cause()).isPresent()) {
        add(InFlight.CLAIMS, refundOf(side, cancelled.get()));
      }
    } else if (side.sent.withRefund(claim.subject()).isPresent()) {
      add(InFlight.CLAIMS, cancelledRefund(side, claim.cause())); // This chain cancelled a refund.
    }
  }

  /**
   * Returns the refund that belongs to an entry: for a transfer, its possible refund; for a
   * receipt, the refund that it triggers; for a cancellation, the refund of the entry whose payout
   * was cancelled, or empty if that entry was never sent.
   */
  private Optional<Refund> refundOf(Side source, TokenEntry entry) throws IOException {
    return switch (entry) {
      case Transfer transfer ->
          Optional.of(new Refund(source, transfer.refund(), transfer.amount()));
      case Answer answer ->
          Optional.of(new Refund(other(source), answer.refund(), answer.amount()));
      case Cancellation cancellation -> cancelledRefund(source, cancellation.cause());
    };
  }

  /**
   * Returns the refund that is due because a chain has cancelled the payout that the incoming entry
   * {@code cause} had caused.
   */
  private Optional<Refund> cancelledRefund(Side canceller, Hash32 cause) throws IOException {
    Optional<Hash32> own = Optional.ofNullable(canceller.accounts.refundsByCause().get(cause));
    if (isHistoryGenuine() && own.isPresent()) {
      Optional<Transfer> transfer = canceller.sent.withRefund(own.get());
      if (transfer.isPresent()) {
        return refundOf(canceller, transfer.get());
      }
    }
    Side from = other(canceller);
    Optional<TokenEntry> next = from.sent.withHash(cause);
    while (next.orElse(null) instanceof Cancellation cancellation) {
      from = other(from);
      next = from.sent.withHash(cancellation.cause());
    }
    return next.isEmpty() ? Optional.empty() : refundOf(from, next.get());
  }

  /**
   * Returns whether a refund must be added to the obligations, and remembers it so that it is added
   * only once. The result is false if the refund is already paid or counted, or if its transfer was
   * never sent. It is always true for old contracts that do not track refunds.
   */
  private boolean countOnce(Refund refund) throws IOException {
    Side payer = refund.payer();
    return !payer.accounts.checksRefunds()
        || (payer.refundsCounted.add(refund.name()) && payer.state.isRefundable(refund.name()));
  }

  private void add(InFlight kind, Optional<Refund> refund) throws IOException {
    if (refund.isPresent() && countOnce(refund.get())) {
      add(kind, refund.get().amount());
    }
  }

  private void add(InFlight kind, Amount amount) {
    inFlight
        .computeIfAbsent(
            new Asset(amount.originChain(), amount.token()), _ -> new EnumMap<>(InFlight.class))
        .merge(kind, amount.units(), BigInteger::add);
  }
}
