package dev.mallard.net;

import dev.mallard.c3b.base.PeerFault;
import dev.mallard.certify.Introduction;
import dev.mallard.certify.SigningDomain;
import dev.mallard.limit.TokenBucket;
import dev.mallard.stake.ReplicaId;
import dev.mallard.stake.RsmId;
import dev.mallard.stake.StreamId;
import dev.mallard.stake.registry.Endpoint;
import dev.mallard.wire.MessageSize;
import dev.mallard.wire.PeerMessage;
import dev.mallard.wire.WireFormat;
import java.util.EnumMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.Set;
import java.util.concurrent.TimeUnit;
import java.util.function.IntSupplier;
import org.jspecify.annotations.Nullable;

/**
 * One peer over all its connections: its queue, its counters, the connection in use, the penalty it
 * serves. Any thread; the listener hears of connections in order because it is told under the lock.
 */
final class PeerLink {
  /** Connections of one peer in the long run, and at once: each makes this node resend much. */
  private static final int CONNECTIONS_PER_SECOND = 1;

  private static final int CONNECTIONS_MAX = 20;

  private final ReplicaId id;
  private final ConnectionContext shared;
  private final PeerMessage.Hello hello;
  private final OutboundQueue queue;
  private final Penalty penalty;
  private final TokenBucket connections;
  private final TokenBucket pace;
  private final PeerLog log;
  private final Map<PeerFault, Long> faults = new EnumMap<>(PeerFault.class);
  private volatile @Nullable PeerConnection connection;
  private volatile Optional<Endpoint> endpoint = Optional.empty();

  /** Chains for which the peer and this node sign for the same Inbox. */
  private volatile Set<RsmId> agreed = Set.of();

  /** Of the connection in use ([WIRE-1]). */
  private volatile int wireVersion = WireFormat.VERSION_MIN;

  private String release = "";
  private volatile long lastSeenMillis;
  private volatile long goneNanos = System.nanoTime();
  private long dropped;
  private List<SigningDomain> signsFor = List.of();
  private String lastError = "its address is not known yet";

  /** A peer that was not met yet. Signs its Hello, which may take long. */
  PeerLink(ReplicaId id, ConnectionContext shared) {
    NetLimits limits = shared.limits();
    long nowNanos = System.nanoTime();
    this.id = id;
    this.shared = shared;
    this.hello = shared.greeting().hello(id);
    IntSupplier bytesMax = () -> limits.outboundBytes(shared.peers().size());
    this.queue = new OutboundQueue(limits.outbound().peerMessagesMax(), bytesMax, shared.unsent());
    this.penalty = new Penalty(limits.retry(), nowNanos);
    this.pace = new TokenBucket(limits.inbound().perSecond(), limits.inbound().burst(), nowNanos);
    this.connections = new TokenBucket(CONNECTIONS_PER_SECOND, CONNECTIONS_MAX, nowNanos);
    this.log = new PeerLog(this::name);
  }

  ReplicaId id() {
    return id;
  }

  PeerMessage.Hello hello() {
    return hello;
  }

  /** How logs and messages name it: {@code 31338/2 (10.0.0.7:7001)}. */
  String name() {
    String address = endpoint.map(Endpoint::toString).orElse("no endpoint");
    return shared.peers().nameOf(id) + " (" + address + ")";
  }

  /** Where it is, if that is known. */
  Optional<Endpoint> endpoint() {
    return endpoint;
  }

  void onEndpoint(Endpoint told) {
    endpoint = Optional.of(told);
  }

  OutboundQueue queue() {
    return queue;
  }

  /** Whether it validates its chain now. */
  boolean isPresent() {
    return shared.peers().isPresent(id);
  }

  boolean isConnected() {
    return connection != null;
  }

  boolean isDependable() {
    return isConnected() && !penalty.isSuspect(System.nanoTime());
  }

  /** The agreed wire version; the lowest one without a connection. */
  int wireVersion() {
    return isConnected() ? wireVersion : WireFormat.VERSION_MIN;
  }

  /** How long it has had no connection. */
  long awayNanos(long nowNanos) {
    return isConnected() ? 0 : nowNanos - goneNanos;
  }

  /**
   * Queues a message; false when it was dropped. What is about a chain that the peer does not
   * serve, or for which it signs for another Inbox, is not sent: it could only take that for
   * misbehaviour. Nor is a message of a later wire version than the one agreed.
   */
  boolean send(PeerMessage message) {
    int sizeBytes = MessageSize.bytes(message);
    int messageBytesMax = shared.limits().wire().frameBytesMax();
    if (sizeBytes > messageBytesMax) {
      throw new IllegalArgumentException(
          "a message of " + sizeBytes + " bytes, frames have " + messageBytesMax);
    }
    PeerConnection current = connection;
    if (current != null && isUnderstood(message) && queue.offer(message, sizeBytes)) {
      current.sendSoon();
      return true;
    }
    synchronized (this) {
      dropped++;
    }
    return false;
  }

  private boolean isUnderstood(PeerMessage message) {
    Optional<StreamId> stream = message.subject();
    return message.wireVersion() <= wireVersion
        && (stream.isEmpty()
            || (agreed.contains(stream.get().source())
                && agreed.contains(stream.get().destination())));
  }

  /**
   * A connection is up; it replaces one that was: the peer knows best which of the two still works.
   *
   * @param both chains for which both sign for the same Inbox
   */
  synchronized void onUp(PeerConnection up, Set<RsmId> both) {
    PeerConnection before = connection;
    if (before != null) {
      onDown(before);
      before.closeSoon("replaced by a newer connection");
    }
    agreed = both;
    wireVersion = WireFormat.VERSION_MIN;
    release = "";
    queue.open(() -> up.closeSoon("it does not read, and other peers needed the memory"));
    connection = up;
    lastError = "";
    log.onUp(nowMillis());
    shared.listener().onConnected(id());
  }

  /** Adopts the highest common wire version; if there is none, says so for an operator. */
  synchronized Optional<String> onOffer(PeerConnection from, PeerMessage.VersionOffer offer) {
    PeerMessage.VersionOffer own = PeerMessage.VersionOffer.own();
    OptionalInt common = own.highestInCommon(offer);
    if (connection == from) {
      release = offer.release();
      wireVersion = common.orElse(WireFormat.VERSION_MIN);
    }
    return common.isPresent()
        ? Optional.empty()
        : Optional.of(
            "it runs "
                + offer.release()
                + " with wire versions "
                + (offer.lowest() + " to " + offer.highest())
                + ", this node "
                + (own.lowest() + " to " + own.highest())
                + ": upgrade the older one");
  }

  /** A connection is gone that was up, unless it was replaced before. */
  synchronized void onDown(PeerConnection down) {
    if (connection == down) {
      connection = null;
      goneNanos = System.nanoTime();
      log.onDown(nowMillis());
      dropped += queue.close();
      shared.listener().onDisconnected(id());
    }
  }

  void onMessages(List<PeerMessage> messages, Runnable processed) {
    shared.listener().onMessages(id(), messages, processed);
  }

  /** Counts what the peer has said, over all connections; for how long it should say no more. */
  synchronized long takeNanos(int work, long nowNanos) {
    GlobalRateLimit global = isPresent() ? shared.presentRate() : shared.formerRate();
    long nanos = Math.max(pace.takeNanos(work, nowNanos), global.takeNanos(work, nowNanos));
    if (nanos > 0) {
      shared.traffic().onThrottled();
    }
    return nanos;
  }

  /** The peer said what it signs for; its signature is genuine. */
  synchronized void onIntroduced(Introduction said) {
    signsFor = said.signsFor();
  }

  void onSeen() {
    lastSeenMillis = System.currentTimeMillis();
  }

  /** The peer was caught at something. Repeated faults cause a ban, for longer each time. */
  void onFault(PeerFault fault, String reason) {
    PeerConnection cutOff = null;
    synchronized (this) {
      faults.merge(fault, 1L, Long::sum);
      if (penalty.onFault(fault, System.nanoTime())) {
        shared.traffic().onBan();
        cutOff = connection;
      }
    }
    log.onFault(fault, reason, nowMillis());
    if (cutOff != null) {
      cutOff.closeSoon("it kept breaking the rules, last by " + fault);
    }
  }

  /** Whether the peer may open one more connection now. */
  synchronized boolean mayConnect() {
    long nowNanos = System.nanoTime();
    return penalty.leftNanos(nowNanos) == 0 && connections.isWithin(1, nowNanos);
  }

  /** Milliseconds until its ban ends. */
  synchronized long penaltyMillis() {
    return TimeUnit.NANOSECONDS.toMillis(penalty.leftNanos(System.nanoTime()));
  }

  /** Why there is no connection. */
  synchronized void onError(String error) {
    if (connection == null) {
      lastError = error;
    }
  }

  /** It is no longer a peer. */
  void close() {
    PeerConnection current = connection;
    if (current != null) {
      current.closeSoon("it validated too long ago");
    }
  }

  /** From now on the peer may be connected. */
  synchronized void onStart() {
    log.onDown(nowMillis());
  }

  /** Now and then: an absence that lasts is worth a line. */
  synchronized void onSweep() {
    if (connection == null) {
      log.onAway(lastError, nowMillis());
    }
  }

  private static long nowMillis() {
    return TimeUnit.NANOSECONDS.toMillis(System.nanoTime());
  }

  synchronized PeerStatus status() {
    return new PeerStatus(
        id(),
        endpoint.map(Endpoint::toString).orElse(""),
        connection != null,
        lastSeenMillis,
        queue.queuedBytes(),
        dropped + queue.evicted(),
        faults,
        signsFor,
        lastError,
        release,
        connection != null ? wireVersion : 0);
  }
}
