package dev.mallard.picsou.internal.net.connection;

import dev.mallard.picsou.internal.c3b.base.PeerFault;
import dev.mallard.picsou.internal.net.flow.InboundPressure;
import dev.mallard.picsou.internal.net.flow.InboundWork;
import dev.mallard.picsou.internal.net.flow.NetLimits;
import dev.mallard.picsou.internal.net.tls.RecordMeter;
import dev.mallard.picsou.internal.net.tls.TlsFailure;
import dev.mallard.picsou.internal.net.vertx.VertxInternals;
import dev.mallard.picsou.internal.wire.DecodedFrame;
import dev.mallard.picsou.internal.wire.FrameCodec;
import dev.mallard.picsou.internal.wire.MessageSize;
import dev.mallard.picsou.internal.wire.PeerMessage;
import dev.mallard.picsou.internal.wire.WireFormat;
import dev.mallard.picsou.internal.wire.identity.Introduction;
import dev.mallard.picsou.internal.wire.identity.SignedContact;
import dev.mallard.stake.Hash32;
import dev.mallard.stake.ReplicaId;
import dev.mallard.stake.RsmId;
import io.netty.buffer.ByteBuf;
import io.netty.channel.ChannelHandlerContext;
import io.netty.channel.EventLoop;
import io.netty.util.ReferenceCountUtil;
import io.vertx.core.net.NetSocket;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;
import java.util.function.IntSupplier;
import org.apache.tuweni.bytes.Bytes;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * One connection with a peer, from the exchange of Hellos until the socket closes. TLS provides
 * confidentiality and integrity, unless the protection level is {@code PLAIN}. The Hello
 * authenticates the peer, because its bridge key signs the TLS key. Confined to the socket's event
 * loop, except for the methods that allow any thread, such as {@link #sendSoon} and {@link
 * #closeSoon}.
 */
final class PeerConnection implements FrameReader.Sink, PartialFrameBudget.Receiver {
  private static final Logger LOG = LoggerFactory.getLogger(PeerConnection.class);

  /** How long a closing connection waits for the peer to read the remaining data. */
  private static final int FLUSH_SECONDS_MAX = 3;

  /**
   * The number of received TLS records that count as one signature check against a peer's rate
   * limit. Correct peers send large records, so only peers that send tiny records are slowed.
   */
  static final int RECORDS_PER_WORK_UNIT = 64;

  /** The phases of a connection. A connection never returns to an earlier phase. */
  private enum State {
    /** The connection waits for the peer's Hello. The dialing side sends its Hello first. */
    AWAITING_HELLO,
    /**
     * The connection serves only peer discovery: both nodes exchange contacts and then disconnect.
     */
    VISIT,
    /** The Hellos are exchanged, and the connection waits for the peer's wire versions. */
    AWAITING_OFFER,
    /** The connection carries protocol messages. */
    UP,
    /** The connection is closed, and ignores any data that still arrives. */
    CLOSED
  }

  private final NetSocket socket;
  private final EventLoop loop;
  private final Hash32 tlsKey;
  private final ConnectionContext context;
  private FrameCodec codec;
  private final RecordMeter meter = new RecordMeter();
  private final FrameReader reader = new FrameReader(this);
  private final FrameWriter writer;
  private final InboundPressure pressure;
  private final long startNanos = System.nanoTime();
  private final Consumer<ReplicaId> onAuthenticated;
  private State state = State.AWAITING_HELLO;

  /** The peer that was dialed or that the Hello identified, or null while the peer is unknown. */
  private @Nullable KnownPeer peer;

  private volatile PeerMessage.@Nullable Hello sentHello;

  /** Whether this node dialed only to exchange contacts, without expecting a particular peer. */
  private boolean isVisiting;

  /** The chains for which both Hellos name the same Inbox. */
  private Set<RsmId> agreedChains = Set.of();

  private boolean isWrongPeer;
  private long readNanos = startNanos;

  /** Whether the current frame has, or waits for, a reservation in {@link PartialFrameBudget}. */
  private boolean hasRequestedMemory;

  private boolean hasEverWaitedForMemory;

  /** The number of TLS records that were read and not yet charged to the peer's rate limit. */
  private int records;

  /** The time until which reading pauses because the peer exceeded its rate limit. */
  private long throttledUntilNanos = startNanos;

  /**
   * The earliest time at which a timeout can expire or a ping can become due. Traffic only
   * postpones these events, so no check is needed before then.
   */
  private volatile long nextCheckNanos = startNanos;

  /**
   * Takes over a socket whose TLS handshake is complete.
   *
   * @param tlsKey the hash of the other side's TLS key
   * @param expectedPeer the expected peer, if this node dialed a particular peer
   * @param onAuthenticated receives the peer's id once its Hello is accepted, unless the connection
   *     only serves peer discovery
   */
  PeerConnection(
      NetSocket socket,
      Hash32 tlsKey,
      ConnectionContext context,
      Optional<KnownPeer> expectedPeer,
      Consumer<ReplicaId> onAuthenticated) {
    this.socket = socket;
    this.loop = VertxInternals.netty(socket).channel().eventLoop();
    this.tlsKey = tlsKey;
    this.context = context;
    this.peer = expectedPeer.orElse(null);
    this.onAuthenticated = onAuthenticated;
    NetLimits limits = context.limits();
    codec = new FrameCodec(limits.wire().withSigners(context.peers().largestSetSize()));
    IntSupplier inFlight = () -> limits.inFlightBytes(context.peers().size());
    writer = new FrameWriter(socket, codec, limits.outbound(), inFlight);
    int bytesMax = limits.inboundBytes(context.peers().size());
    pressure = new InboundPressure(bytesMax, context.receiveBudget(), this::resumeSoon);
  }

  void start() {
    context.traffic().onHandshake();
    VertxInternals.netty(socket).pipeline().addFirst(meter);
    VertxInternals.onMessage(socket, this::onSocketMessage);
  }

  void sendHello(PeerMessage.Hello hello) {
    sentHello = hello;
    isVisiting = peer == null;
    writer.sendDirectly(List.of(hello));
  }

  boolean hasSent(PeerMessage.Hello hello) {
    return hello.equals(sentHello);
  }

  /** Returns the peer. Must not be called before the peer is known. */
  private KnownPeer knownPeer() {
    return Objects.requireNonNull(peer);
  }

  /** Schedules a write of the messages queued for the peer. May be called on any thread. */
  void sendSoon() {
    writer.sendSoon();
  }

  /** Closes the connection asynchronously. May be called on any thread. */
  @Override
  public void closeSoon(String reason) {
    loop.execute(() -> close(reason));
  }

  /** Returns the time since this connection was created. */
  long ageNanos() {
    return System.nanoTime() - startNanos;
  }

  /**
   * Returns whether no Hello has identified the other side as a known peer. Always false if this
   * node dialed a particular peer. Must be called on the event loop.
   */
  boolean isUnauthenticated() {
    return peer == null;
  }

  /**
   * Returns whether the Hello came from an unknown node, or from a peer other than the dialed peer.
   * Must be called on the event loop.
   */
  boolean isWrongPeer() {
    return isWrongPeer;
  }

  /**
   * Schedules a check of the connection's timeouts, if a timeout may have expired or a ping may be
   * due. May be called on any thread.
   */
  void onSweep() {
    if (System.nanoTime() - nextCheckNanos >= 0 || context.partialFrames().hasWaiting()) {
      loop.execute(() -> checkDeadlines(System.nanoTime()));
    }
  }

  /**
   * Closes the connection after a TLS or TCP error. The error becomes the reported reason for the
   * disconnect.
   */
  void onSocketError(Throwable error) {
    close(TlsFailure.reason(error));
  }

  /** Cleans up after either side has closed the socket. */
  void onSocketClosed() {
    close(
        switch (state) {
          case AWAITING_HELLO ->
              "the peer ended the connection before its Hello; its log may show why";
          case AWAITING_OFFER ->
              "the peer ended the connection before its version offer; its log may show why";
          case VISIT, UP, CLOSED -> "the peer closed the connection";
        });
  }

  private void checkDeadlines(long nowNanos) {
    NetLimits.Deadlines deadlines = context.limits().deadlines();
    if (state == State.CLOSED) {
      return;
    }
    if (state != State.UP && isLonger(nowNanos - startNanos, deadlines.helloMillis())) {
      close(
          switch (state) {
            case VISIT -> "the peer discovery exchange timed out";
            case AWAITING_OFFER -> KnownPeer.NO_OFFER;
            default -> "no Hello within " + deadlines.helloMillis() + " ms";
          });
    } else if (isLonger(reader.partialNanos(nowNanos), deadlines.partialFrameMillis())) {
      close("a frame took longer than " + deadlines.partialFrameMillis() + " ms");
    } else if (!reader.isPaused() && isLonger(nowNanos - readNanos, deadlines.silenceMillis())) {
      close("no data received for " + deadlines.silenceMillis() + " ms");
    } else if (!reader.isPaused()
        && context.partialFrames().isStalled(this, nowNanos - readNanos)) {
      close("a frame stalled while other peers waited for memory");
    } else if (state == State.UP && isLonger(writer.idleNanos(nowNanos), deadlines.pingMillis())) {
      knownPeer().send(new PeerMessage.Ping());
    }
    nextCheckNanos = nowNanos + untilNextNanos(nowNanos);
  }

  /**
   * Returns the time until a timeout can next expire or a ping is due. The timeout for incomplete
   * frames is included even if no frame is arriving, because a frame may start at any moment.
   */
  private long untilNextNanos(long nowNanos) {
    NetLimits.Deadlines deadlines = context.limits().deadlines();
    long hello =
        state != State.UP
            ? remainingNanos(deadlines.helloMillis(), nowNanos - startNanos)
            : Long.MAX_VALUE;
    long frame = remainingNanos(deadlines.partialFrameMillis(), reader.partialNanos(nowNanos));
    long silence = remainingNanos(deadlines.silenceMillis(), nowNanos - readNanos);
    long ping = remainingNanos(deadlines.pingMillis(), writer.idleNanos(nowNanos));
    return Math.min(Math.min(hello, frame), Math.min(silence, ping));
  }

  private static long remainingNanos(int millis, long passedNanos) {
    return TimeUnit.MILLISECONDS.toNanos(millis) - passedNanos;
  }

  private static boolean isLonger(long nanos, int millis) {
    return nanos > TimeUnit.MILLISECONDS.toNanos(millis);
  }

  private void onSocketMessage(Object message) {
    if (state != State.CLOSED && message instanceof ByteBuf bytes) {
      readNanos = System.nanoTime();
      records += meter.countNewRecords(bytes.readableBytes());
      if (state == State.UP && records >= RECORDS_PER_WORK_UNIT && !reader.isPaused()) {
        throttledUntilNanos =
            readNanos + knownPeer().reserveNanos(records / RECORDS_PER_WORK_UNIT, readNanos);
        records %= RECORDS_PER_WORK_UNIT;
        pauseIfBusy();
      }
      if (state == State.UP && !reader.isPaused() && pressure.isHigh(reader.partialBytes())) {
        pause();
      }
      reader.onBytes(bytes, readNanos);
    } else {
      ReferenceCountUtil.release(message);
    }
  }

  @Override
  public boolean reserveOrPause(int frameBytes) {
    if (hasRequestedMemory || frameBytes <= PartialFrameBudget.UNRESERVED_BYTES_MAX) {
      return true;
    }
    PartialFrameBudget budget = context.partialFrames();
    // A peer can open many discovery connections, and must not get a reservation for each.
    if (state == State.VISIT && !budget.tryAddVisit(this, knownPeer().id())) {
      close("the peer is already sending addresses on another connection");
      return false;
    }
    hasRequestedMemory = true;
    if (budget.reserve(this, knownPeer().id(), frameBytes, readNanos)) {
      return true;
    }
    hasEverWaitedForMemory = true;
    pause();
    return false;
  }

  private void releaseMemory() {
    if (hasRequestedMemory) {
      hasRequestedMemory = false;
      context.partialFrames().release(this, System.nanoTime());
    }
  }

  @Override
  public int frameBytesMax() {
    return state == State.AWAITING_HELLO || state == State.AWAITING_OFFER
        ? context.limits().wire().helloFrameBytesMax()
        : context.limits().wire().frameBytesMax();
  }

  @Override
  public void onBadLength(int lengthBytes) {
    if (state == State.AWAITING_OFFER) {
      close(KnownPeer.NO_OFFER);
    } else {
      fault(PeerFault.BAD_FRAME, "a frame of " + Integer.toUnsignedString(lengthBytes) + " bytes");
    }
  }

  @Override
  public void onFrame(Bytes content) {
    releaseMemory();
    codec = codec.forSigners(context.peers().largestSetSize()); // Validators may have joined.
    switch (codec.decode(content)) {
      case DecodedFrame.Malformed(String reason) -> fault(PeerFault.BAD_FRAME, reason);
      case DecodedFrame.Decoded(List<PeerMessage> messages) -> {
        context.traffic().onReceived(messages);
        switch (state) {
          case AWAITING_HELLO -> onHandshakeFrame(messages);
          case AWAITING_OFFER -> onOfferFrame(messages);
          case VISIT -> onVisitFrame(messages);
          default -> onMessages(messages, content.size());
        }
      }
    }
  }

  private void onHandshakeFrame(List<PeerMessage> messages) {
    switch (messages.getFirst()) {
      case PeerMessage.Hello hello when messages.size() == 1 -> onHello(hello);
      case PeerMessage.ForeignHello(int protocol) -> {
        if (sentHello == null) {
          // Tell the peer the version of this node's Hello, in a message that all versions can
          // decode.
          writer.sendDirectly(List.of(new PeerMessage.ForeignHello(WireFormat.HELLO_VERSION)));
        }
        close(
            "the peer uses protocol version "
                + protocol
                + ", this node "
                + WireFormat.HELLO_VERSION
                + ": upgrade the older node");
      }
      default -> fault(PeerFault.BAD_FRAME, "the first message was not a Hello");
    }
  }

  /**
   * Authenticates the peer, then starts either a short exchange of peer addresses or regular
   * traffic. An existing connection with the peer is not affected until the Hello has passed all
   * checks.
   */
  private void onHello(PeerMessage.Hello hello) {
    Handshake handshake = context.handshake();
    Introduction introduction = hello.introduction();
    Optional<KnownPeer> sender =
        handshake.recoverSender(hello, tlsKey).flatMap(context.peers()::find);
    if (sender.isEmpty() || (peer != null && peer != sender.get())) {
      isWrongPeer = true;
      close(
          "unexpected node at this address: "
              + sender
                  .map(KnownPeer::name)
                  .orElse("not a known validator of chain " + introduction.rsm()));
      return;
    }
    peer = sender.get();
    knownPeer().onIntroduced(introduction);
    boolean isVisit = isVisit(introduction);
    Optional<String> problem =
        isVisit ? Optional.empty() : handshake.incompatibility(introduction, knownPeer().id());
    if (sentHello == null) {
      // An incompatible Hello does not count against the peer's connection rate. The peer may be
      // dialing another validator, which has advertised this node's address as its own.
      if (problem.isEmpty() && !knownPeer().mayConnect()) {
        close("the peer reconnects too often, or is temporarily banned");
        return;
      }
      // Reply even to an incompatible Hello, so that both nodes can log the incompatibility.
      sendHello(knownPeer().hello());
    }
    if (problem.isPresent()) {
      close(problem.get());
    } else if (isVisit) {
      state = State.VISIT;
      knownPeer().onSeen();
      writer.sendDirectly(context.contacts().allMessages());
      context.onDiscoveryConnection().accept(knownPeer());
    } else {
      state = State.AWAITING_OFFER;
      agreedChains = handshake.agreedChains(introduction);
      onAuthenticated.accept(knownPeer().id());
      writer.sendDirectly(List.of(PeerMessage.VersionOffer.own()));
    }
  }

  /**
   * Returns whether this connection only exchanges contacts. That is so if either side requested
   * peer discovery, or if the node with the larger id dialed: only the node with the smaller id
   * opens the lasting connection. Both sides reach the same result.
   */
  private boolean isVisit(Introduction introduction) {
    boolean isDialer = sentHello != null;
    ReplicaId self = context.handshake().self();
    return isVisiting
        || introduction.isDiscovery()
        || isDialer == (knownPeer().id().compareTo(self) < 0);
  }

  private void onVisitFrame(List<PeerMessage> messages) {
    List<SignedContact> contacts = new ArrayList<>();
    for (PeerMessage message : messages) {
      if (!(message instanceof PeerMessage.ContactsMessage(var received))) {
        fault(PeerFault.BAD_FRAME, "a message other than peer addresses on a discovery connection");
        return;
      }
      contacts.addAll(received);
    }
    knownPeer().importContacts(context.contacts().selectNewer(contacts), () -> {});
    close("");
  }

  /**
   * Starts regular traffic if the peer speaks this node's wire version, and otherwise disconnects
   * without blaming the peer ([WIRE-1]).
   */
  private void onOfferFrame(List<PeerMessage> messages) {
    knownPeer().onOffer(messages).ifPresentOrElse(this::close, this::onUp);
  }

  private void onUp() {
    state = State.UP;
    writer.open(knownPeer().queue());
    knownPeer().onSeen();
    knownPeer().onUp(this, agreedChains);
    context.gossip().onConnected(knownPeer().id(), readNanos);
    throttledUntilNanos = readNanos + knownPeer().reserveNanos(0, readNanos);
    pauseIfBusy();
  }

  private void onMessages(List<PeerMessage> messages, int sizeBytes) {
    if (messages.stream().anyMatch(PeerConnection::isHello)) {
      fault(PeerFault.BAD_FRAME, "a second Hello");
      return;
    }
    knownPeer().onSeen();
    int work = InboundWork.of(messages, sizeBytes);
    List<PeerMessage> content = new ArrayList<>(messages.size());
    for (PeerMessage message : messages) {
      switch (message) {
        case PeerMessage.Ping _, PeerMessage.VersionOffer _ -> {}
        case PeerMessage.ContactsMessage(var received) -> {
          List<SignedContact> newer = context.contacts().selectNewer(received);
          work += newer.size();
          knownPeer().importContacts(newer, pressure.add(MessageSize.bytes(message), newer.size()));
        }
        default -> content.add(message);
      }
    }
    throttledUntilNanos = readNanos + knownPeer().reserveNanos(work, readNanos);
    if (!content.isEmpty()) {
      dispatch(content, sizeBytes);
    }
    pauseIfBusy();
  }

  private void pauseIfBusy() {
    if (throttledUntilNanos != readNanos || pressure.isHigh(reader.partialBytes())) {
      pause();
      var _ = loop.schedule(this::resume, throttledUntilNanos - readNanos, TimeUnit.NANOSECONDS);
    }
  }

  private void pause() {
    reader.pause();
    socket.pause();
    setAutoRead(false);
  }

  /**
   * Stops or restarts reads from the kernel. A paused Vert.x socket reads ahead into native memory,
   * which is too small if most peers wait. Vert.x does not notice this override, so once it is
   * used, every later pause needs it too.
   */
  private void setAutoRead(boolean isOn) {
    if (hasEverWaitedForMemory) {
      VertxInternals.netty(socket).channel().config().setAutoRead(isOn);
    }
  }

  private static boolean isHello(PeerMessage message) {
    return message instanceof PeerMessage.Hello || message instanceof PeerMessage.ForeignHello;
  }

  private void dispatch(List<PeerMessage> messages, int sizeBytes) {
    Runnable processed = pressure.add(sizeBytes, messages.size());
    try {
      knownPeer().onMessages(messages, processed);
    } catch (RuntimeException e) {
      LOG.error(
          "messages of peer {} were dropped because of a bug; the protocol will recover them."
              + " Report this with the log",
          knownPeer().name(),
          e);
      processed.run();
    }
  }

  @Override
  public void resumeSoon() {
    loop.execute(this::resume);
  }

  private void resume() {
    long nowNanos = System.nanoTime();
    if (state == State.CLOSED
        || !reader.isPaused()
        || nowNanos - throttledUntilNanos < 0
        || (hasRequestedMemory && !context.partialFrames().isReserved(this))
        || !pressure.isRelieved(reader.partialBytes())) {
      return;
    }
    readNanos = nowNanos;
    reader.resume(readNanos);
    if (!reader.isPaused() && state != State.CLOSED) {
      setAutoRead(true);
      socket.resume();
    }
  }

  private void fault(PeerFault fault, String reason) {
    if (peer != null && state != State.AWAITING_HELLO) {
      // Blame the peer only once its Hello has authenticated it.
      peer.onFault(fault, reason);
    }
    close(reason);
  }

  private void close(String reason) {
    if (state == State.CLOSED) {
      return;
    }
    state = State.CLOSED;
    reader.close();
    writer.close();
    pressure.close();
    releaseMemory();
    if (peer != null) {
      peer.onDown(this);
      if (!reason.isEmpty()) {
        peer.onError(reason);
      }
    }
    LOG.debug("connection ({}) closed: {}", peer == null ? "unauthenticated" : peer.name(), reason);
    // socket.close() waits for the peer to read the remaining data. In case the peer never does,
    // the channel is also closed after a timeout.
    var _ = socket.close();
    ChannelHandlerContext channel = VertxInternals.netty(socket);
    if (channel.channel().isActive()) {
      Runnable close =
          () -> {
            var _ = channel.close();
          };
      var _ = loop.schedule(close, FLUSH_SECONDS_MAX, TimeUnit.SECONDS);
    }
  }
}
