package dev.mallard.chain.algorand.internal.token;

import dev.mallard.chain.OutboxEntry;
import dev.mallard.chain.algorand.internal.app.TestBridge;
import dev.mallard.chain.algorand.internal.contracts.model.Origin;
import dev.mallard.chain.algorand.internal.contracts.model.Tickets;
import dev.mallard.chain.algorand.internal.transactions.Address;
import dev.mallard.chain.algorand.internal.transactions.Signer;
import dev.mallard.stake.BridgeAddress;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;

/**
 * Where tokens must be, by [AVM-6] to [AVM-8]. It reads nothing from the chain, and derives escrows
 * from the remote holders' balances and the transfers in flight. Amounts are in the asset's unit.
 */
final class TokenModel {
  /** What the holders of a remote token own at the start. */
  static final long REMOTE_SUPPLY = 100_000;

  final List<Route> routes = new ArrayList<>();
  final List<Transfer> transfers = new ArrayList<>();

  /** An account without an entry has not opted in. */
  final Map<Position, Long> balances = new HashMap<>();

  final Set<Position> frozen = new HashSet<>();
  long now;

  private final Address escrow;

  TokenModel(Address escrow, long now) {
    this.escrow = escrow;
    this.now = now;
  }

  record Position(Address account, long asset) {}

  enum Stage {
    /** On its way from Algorand. */
    OUTGOING,
    /** An entry that pays or refunds it is on its way to Algorand. */
    INCOMING,
    CLAIMABLE,
    WAITING,
    PAID_HERE,
    PAID_THERE
  }

  static final class Chain {
    final TestPeer peer;
    long slots = 1;
    boolean isPaused;
    long pausedAt;
    long nextPause;

    Chain(TestPeer peer) {
      this.peer = peer;
    }
  }

  static final class Route {
    final Chain chain;
    final Origin origin;
    final long asset;

    /**
     * The wrapped supply of an Algorand token, or the part of a remote token outside its escrow.
     */
    long heldThere;

    private long capacity;
    private long perSecond;

    /** What the limit allows now. It is negative while payouts wait for an hour at most. */
    private long allowance;

    /** What the payouts with longer waits have used, and has not refilled. */
    private long queued;

    Route(Chain chain, Origin origin, long asset) {
      this.chain = chain;
      this.origin = origin;
      this.asset = asset;
      heldThere = isWrapped() ? REMOTE_SUPPLY : 0;
    }

    boolean isWrapped() {
      return !origin.chain().equals(TestBridge.CHAIN);
    }

    void setLimit(long newCapacity, long newPerSecond) {
      capacity = newCapacity;
      perSecond = newPerSecond;
      allowance = newCapacity;
      queued = 0;
    }

    void refill(long amount) {
      allowance = Math.min(capacity, allowance + amount);
      queued = Math.max(0, queued - amount);
    }

    /** Counts a payout, and returns how much must refill before it is paid. */
    long use(long amount) {
      if (amount - allowance <= 3_600 * perSecond) {
        allowance -= amount;
        return -allowance;
      }
      queued += amount;
      return queued - Math.max(0, allowance);
    }
  }

  static final class Transfer {
    final Route route;
    final Signer owner;
    final long amount;

    /** Its entry, if it was sent from Algorand. */
    final Optional<OutboxEntry> sent;

    Stage stage;
    OutboxEntry cause;
    boolean hasDust;
    boolean isCancelledThere;
    long readyAt;

    Transfer(Route route, Signer owner, long amount, Optional<OutboxEntry> sent) {
      this.route = route;
      this.owner = owner;
      this.amount = amount;
      this.sent = sent;
      stage = sent.isPresent() ? Stage.OUTGOING : Stage.INCOMING;
    }

    TestPeer peer() {
      return route.chain.peer;
    }

    BridgeAddress payout() {
      return sent.map(TestPeer::ticket)
          .orElseGet(() -> Tickets.ofArrival(peer().chain(), cause.index()));
    }
  }

  List<Transfer> in(Stage... stages) {
    return transfers.stream().filter(each -> List.of(stages).contains(each.stage)).toList();
  }

  long sum(Route route, Stage... stages) {
    return in(stages).stream()
        .filter(each -> each.route == route)
        .mapToLong(each -> each.amount)
        .sum();
  }

  long freeSlots(Chain chain) {
    return chain.slots
        - in(Stage.WAITING).stream()
            .filter(each -> each.route.chain == chain && each.sent.isEmpty())
            .count();
  }

  boolean canMove(Address account, long asset) {
    Position position = new Position(account, asset);
    return balances.containsKey(position)
        && !frozen.contains(position)
        && !frozen.contains(new Position(escrow, asset));
  }

  boolean isReady(Transfer transfer) {
    return transfer.route.capacity == 0 || now >= transfer.readyAt;
  }

  void add(Address account, long asset, long amount) {
    balances.merge(new Position(account, asset), amount, Long::sum);
  }

  void pass(long seconds) {
    now += seconds;
    routes.forEach(route -> route.refill(seconds * route.perSecond));
  }

  /** Pays, delays or rejects an arrival. A refund is never rejected. */
  void receive(Transfer transfer) {
    Route route = transfer.route;
    boolean isPayable = canMove(transfer.owner.address(), route.asset);
    boolean isExcess = route.capacity != 0 && transfer.amount > route.allowance;
    if (transfer.sent.isEmpty()
        && (transfer.hasDust || !isPayable || (isExcess && freeSlots(route.chain) == 0))) {
      payThere(transfer);
      return;
    }
    long excess = route.use(transfer.amount);
    transfer.readyAt = isExcess ? now + Math.ceilDiv(excess, route.perSecond) : 0;
    transfer.stage = Stage.WAITING;
    if (isPayable && !isExcess) {
      payHere(transfer, transfer.owner.address());
    }
  }

  void payHere(Transfer transfer, Address receiver) {
    add(receiver, transfer.route.asset, transfer.amount);
    transfer.stage = Stage.PAID_HERE;
  }

  void payThere(Transfer transfer) {
    transfer.route.heldThere += transfer.amount;
    transfer.stage = Stage.PAID_THERE;
  }
}
