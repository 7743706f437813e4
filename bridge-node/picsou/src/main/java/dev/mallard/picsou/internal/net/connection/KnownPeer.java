package dev.mallard.picsou.internal.net.connection;

import dev.mallard.picsou.internal.c3b.base.PeerFault;
import dev.mallard.picsou.internal.limit.TokenBucket;
import dev.mallard.picsou.internal.net.flow.GlobalRateLimit;
import dev.mallard.picsou.internal.net.flow.NetLimits;
import dev.mallard.picsou.internal.net.flow.OutboundQueue;
import dev.mallard.picsou.internal.net.flow.Penalty;
import dev.mallard.picsou.internal.sign.SigningDomain;
import dev.mallard.picsou.internal.wire.MessageSize;
import dev.mallard.picsou.internal.wire.PeerMessage;
import dev.mallard.picsou.internal.wire.WireFormat;
import dev.mallard.picsou.internal.wire.identity.Introduction;
import dev.mallard.picsou.internal.wire.identity.SignedContact;
import dev.mallard.stake.ReplicaId;
import dev.mallard.stake.RsmId;
import dev.mallard.stake.StreamId;
import dev.mallard.stake.registry.Endpoint;
import java.util.EnumMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.TimeUnit;
import java.util.function.IntSupplier;
import org.jspecify.annotations.Nullable;

/**
 * The state of one peer that outlives its individual connections: the send queue, counters, rate
 * limits, current connection and ban. Thread-safe. The {@link PeerListener} is notified under this
 * object's lock, so it sees connects and disconnects in order.
 */
public final class KnownPeer {
  /**
   * The sustained rate at which one peer may open connections. It is low because this node resends
   * data to the peer after each reconnect.
   */
  private static final int CONNECTIONS_PER_SECOND = 1;

  private static final int CONNECTIONS_MAX = 20;

  static final String NO_OFFER =
      "the peer offers no wire version, like release 0.1.0: upgrade it to 0.5.0 or later";

  private static final String REMOVED = "the peer is not in any recent validator set";

  private final ReplicaId id;
  private final ConnectionContext context;

  private final OutboundQueue queue;
  private final Penalty penalty;
  private final TokenBucket connectionRate;
  private final TokenBucket messageRate;
  private final PeerLog log;
  private final Map<PeerFault, Long> faults = new EnumMap<>(PeerFault.class);
  private volatile PeerMessage.Hello hello;
  private volatile @Nullable PeerConnection connection;
  private volatile Optional<Endpoint> endpoint = Optional.empty();

  /** The chains for which the peer and this node are configured with the same Inbox. */
  private volatile Set<RsmId> agreedChains = Set.of();

  private String release = "";
  private volatile long lastSeenMillis;
  private volatile long disconnectedAtNanos = System.nanoTime();
  private long dropped;
  private boolean isRemoved;
  private List<SigningDomain> signsFor = List.of();
  private String lastError = "its address is not known yet";

  /**
   * Creates a peer that has not connected yet. Signs the Hello (handshake message) for that peer,
   * which may be slow.
   */
  public KnownPeer(ReplicaId id, ConnectionContext context) {
    NetLimits limits = context.limits();
    long nowNanos = System.nanoTime();
    this.id = id;
    this.context = context;
    this.hello = context.handshake().hello(id);
    IntSupplier bytesMax = () -> limits.outboundBytes(context.peers().size());
    this.queue =
        new OutboundQueue(limits.outbound().peerMessagesMax(), bytesMax, context.sendBudget());
    this.penalty = new Penalty(limits.retry(), nowNanos);
    this.messageRate =
        new TokenBucket(limits.inbound().perSecond(), limits.inbound().burst(), nowNanos);
    this.connectionRate = new TokenBucket(CONNECTIONS_PER_SECOND, CONNECTIONS_MAX, nowNanos);
    this.log = new PeerLog(this::name);
  }

  public ReplicaId id() {
    return id;
  }

  PeerMessage.Hello hello() {
    return hello;
  }

  /**
   * Signs a new Hello if the node's chains have changed, which may be slow. The next sweep then
   * closes a connection that began with the old one.
   */
  public void renewHello() {
    Handshake handshake = context.handshake();
    if (!hello.introduction().signsFor().equals(handshake.signsFor())) {
      hello = handshake.hello(id);
    }
  }

  /**
   * Returns the peer's name for logs and error messages, such as {@code 31338/2 (10.0.0.7:7001)}.
   */
  public String name() {
    return nameParts().toString();
  }

  /** Returns the peer's name with its network address kept apart. */
  public PeerName nameParts() {
    return new PeerName(
        context.peers().nameOf(id), endpoint.map(Endpoint::toString).orElse("no endpoint"));
  }

  /** Returns the peer's network address, if known. */
  public Optional<Endpoint> endpoint() {
    return endpoint;
  }

  public void onEndpoint(Endpoint advertised) {
    endpoint = Optional.of(advertised);
  }

  OutboundQueue queue() {
    return queue;
  }

  /** Returns whether the peer is in its chain's current validator set. */
  boolean isCurrentValidator() {
    return context.peers().isCurrentValidator(id);
  }

  public boolean isConnected() {
    return connection != null;
  }

  public boolean isDependable() {
    return isConnected() && !penalty.isSuspect(System.nanoTime());
  }

  /** Returns how long the peer has been disconnected, or 0 if it is connected. */
  long disconnectedNanos(long nowNanos) {
    return isConnected() ? 0 : nowNanos - disconnectedAtNanos;
  }

  /**
   * Queues a message, and returns false if it was dropped. A message is dropped if the peer is
   * disconnected, or if its queue or the send budget of all peers is full. It is also dropped if it
   * concerns a chain that the peer does not serve or for which the peer is configured with a
   * different Inbox, because the peer would count such a message as misbehaviour.
   */
  public boolean send(PeerMessage message) {
    int sizeBytes = MessageSize.bytes(message);
    int messageBytesMax = context.limits().wire().frameBytesMax();
    if (sizeBytes > messageBytesMax) {
      throw new IllegalArgumentException(
          "a message of "
              + sizeBytes
              + " bytes exceeds the frame size limit of "
              + messageBytesMax);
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
    return stream.isEmpty()
        || (agreedChains.contains(stream.get().source())
            && agreedChains.contains(stream.get().destination()));
  }

  /**
   * Makes an authenticated connection the current connection. Any earlier connection is closed,
   * because a correct peer reconnects only after it has lost its connection.
   *
   * @param chains the chains for which both nodes are configured with the same Inbox
   */
  synchronized void onUp(PeerConnection up, Set<RsmId> chains) {
    PeerConnection before = connection;
    if (before != null) {
      onDown(before);
      before.closeSoon("replaced by a newer connection");
    }
    agreedChains = chains;

    queue.open(() -> up.closeSoon("the peer stopped reading, and the send buffers are full"));
    connection = up;
    lastError = "";
    log.onUp(nowMillis());
    context.listener().onConnected(id());
    // Another thread may have banned or removed the peer since its offer was accepted.
    refusal().ifPresent(up::closeSoon);
  }

  /**
   * Marks the peer as disconnected and discards its send queue. Does nothing if {@code down} is not
   * the peer's current connection.
   */
  synchronized void onDown(PeerConnection down) {
    if (connection == down) {
      connection = null;
      disconnectedAtNanos = System.nanoTime();
      log.onDown(nowMillis());
      dropped += queue.close();
      context.listener().onDisconnected(id());
    }
  }

  void onMessages(List<PeerMessage> messages, Runnable processed) {
    context.listener().onMessages(id(), messages, processed);
  }

  /**
   * Charges {@code work}, a processing cost measured in signature checks, to two rate limits: the
   * peer's own, which persists across connections, and one that it shares with other peers. Returns
   * how long reading from the peer should pause.
   */
  synchronized long reserveNanos(int work, long nowNanos) {
    GlobalRateLimit global =
        isCurrentValidator() ? context.currentValidatorRate() : context.formerValidatorRate();
    long nanos =
        Math.max(messageRate.reserveNanos(work, nowNanos), global.reserveNanos(work, nowNanos));
    if (nanos > 0) {
      context.traffic().onThrottled();
    }
    return nanos;
  }

  /** Records the signing domains from the peer's Hello, whose signature has been verified. */
  synchronized void onIntroduced(Introduction introduction) {
    signsFor = introduction.signsFor();
  }

  /**
   * Reads the frame after the peer's Hello, which must offer this node's wire version ([WIRE-1]).
   * Returns an error text for the operator if it does not, or if the peer is banned or removed.
   * Those two events close only the current connection, and not those that await an offer.
   */
  synchronized Optional<String> onOffer(List<PeerMessage> frame) {
    if (frame.size() != 1 || !(frame.getFirst() instanceof PeerMessage.VersionOffer offer)) {
      release = "";
      return Optional.of(NO_OFFER);
    }
    release = offer.release();
    if (offer.includes(WireFormat.VERSION)) {
      return refusal();
    }
    return Optional.of(
        ("the peer runs " + release)
            + (" with wire versions " + offer.lowest() + " to " + offer.highest())
            + (", this node " + WireFormat.VERSION)
            + (offer.highest() < WireFormat.VERSION
                ? ": upgrade the peer"
                : ": upgrade this node"));
  }

  private Optional<String> refusal() {
    if (isRemoved) {
      return Optional.of(REMOVED);
    }
    boolean isBanned = penalty.remainingNanos(System.nanoTime()) > 0;
    return isBanned ? Optional.of("the peer is temporarily banned") : Optional.empty();
  }

  /** Verifies and adds contacts that the peer has sent, off the event loop. */
  void importContacts(List<SignedContact> contacts, Runnable processed) {
    if (contacts.isEmpty()) {
      processed.run();
      return;
    }
    context
        .blocking()
        .accept(() -> {
          if (!context.contacts().verifyAndAdd(contacts)) {
            onFault(PeerFault.BAD_SIGNATURE, "a gossiped peer address with an invalid signature");
          }
          processed.run();
        });
  }

  void onSeen() {
    lastSeenMillis = System.currentTimeMillis();
  }

  /**
   * Records a protocol violation by the peer. A malformed frame causes a ban at once, and other
   * violations do so if they are frequent. {@link Penalty} decides how long a ban lasts.
   */
  public void onFault(PeerFault fault, String reason) {
    PeerConnection toClose = null;
    synchronized (this) {
      faults.merge(fault, 1L, Long::sum);
      if (penalty.onFault(fault, System.nanoTime())) {
        context.traffic().onBan();
        toClose = connection;
      }
    }
    log.onFault(fault, reason, nowMillis());
    if (toClose != null) {
      toClose.closeSoon("banned for repeated protocol violations, most recently " + fault);
    }
  }

  /**
   * Returns whether the peer may open another connection now, and if so charges it to the peer's
   * connection rate.
   */
  synchronized boolean mayConnect() {
    long nowNanos = System.nanoTime();
    return penalty.remainingNanos(nowNanos) == 0 && connectionRate.tryAcquire(1, nowNanos);
  }

  /** Returns the milliseconds until the peer's ban ends, or 0 if it is not banned. */
  public synchronized long banRemainingMillis() {
    return TimeUnit.NANOSECONDS.toMillis(penalty.remainingNanos(System.nanoTime()));
  }

  /** Records why the peer is disconnected. Does nothing while it is connected. */
  synchronized void onError(String error) {
    if (connection == null) {
      lastError = error;
    }
  }

  /** Closes the connection of a replica that is no longer a peer, and refuses later ones. */
  public synchronized void close() {
    isRemoved = true;
    PeerConnection current = connection;
    if (current != null) {
      current.closeSoon(REMOVED);
    }
  }

  /** Starts measuring how long the peer is disconnected. Called once this node is listening. */
  public synchronized void onStart() {
    log.onDown(nowMillis());
  }

  /**
   * Logs that the peer is unreachable, if it has been disconnected for long enough, and closes a
   * connection with an outdated Hello. Called periodically.
   */
  public synchronized void onSweep() {
    PeerConnection current = connection;
    if (current == null) {
      log.onStillDisconnected(lastError, nowMillis());
    } else if (!current.hasSent(hello)) {
      current.closeSoon("this node has changed the chains that it serves");
    }
  }

  private static long nowMillis() {
    return TimeUnit.NANOSECONDS.toMillis(System.nanoTime());
  }

  public synchronized PeerStatus status() {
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
        connection != null ? WireFormat.VERSION : 0);
  }
}
