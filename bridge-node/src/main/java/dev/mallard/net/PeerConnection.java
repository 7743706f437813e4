package dev.mallard.net;

import dev.mallard.c3b.base.PeerFault;
import dev.mallard.certify.Introduction;
import dev.mallard.certify.SignedContact;
import dev.mallard.stake.Hash32;
import dev.mallard.stake.ReplicaId;
import dev.mallard.stake.RsmId;
import dev.mallard.wire.DecodedFrame;
import dev.mallard.wire.FrameCodec;
import dev.mallard.wire.MessageSize;
import dev.mallard.wire.PeerMessage;
import dev.mallard.wire.WireFormat;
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
 * confidentiality and integrity. The Hello authenticates the peer, because its bridge key signs the
 * TLS key. Confined to the socket's event loop, except for the methods that allow any thread, such
 * as {@link #sendSoon} and {@link #closeSoon}.
 */
final class PeerConnection implements FrameIntake.Sink {
  private static final Logger LOG = LoggerFactory.getLogger(PeerConnection.class);

  /** How long a closing connection waits for the peer to read the remaining data. */
  private static final int FLUSH_SECONDS_MAX = 3;

  /**
   * The number of TLS records that cost as much as one signature check. Correct peers send full
   * records, so this charge only slows peers that send tiny records.
   */
  static final int RECORDS_LIKE_A_MESSAGE = 64;

  /** The phases of a connection. A connection never returns to an earlier phase. */
  private enum State {
    /** The connection waits for the peer's Hello. The dialing side sends its Hello first. */
    GREETING,
    /** The connection is a discovery visit: both sides exchange contacts and then disconnect. */
    VISIT,
    /** The connection carries protocol messages. */
    UP,
    /** The connection is closed, and ignores any data that still arrives. */
    CLOSED
  }

  private final NetSocket socket;
  private final EventLoop loop;
  private final Hash32 tlsKey;
  private final ConnectionContext setting;
  private FrameCodec codec;
  private final RecordMeter meter = new RecordMeter();
  private final FrameIntake intake = new FrameIntake(this);
  private final FrameOutlet outlet;
  private final InboundPressure pressure;
  private final long startNanos = System.nanoTime();
  private final Consumer<ReplicaId> onGreeted;
  private State state = State.GREETING;

  /** The peer that was dialed or that the Hello identified, or null while the peer is unknown. */
  private @Nullable PeerLink peer;

  private boolean hasSaidHello;

  /** Whether this node dialed only to exchange contacts, without expecting a particular peer. */
  private boolean isVisiting;

  private boolean isSomebodyElse;
  private long readNanos = startNanos;

  /** The size of the current partial frame, as last reported to {@link UnfinishedFrames}. */
  private int unfinishedBytes;

  /** The number of TLS records that were read and not yet charged to the peer's rate limit. */
  private int records;

  /** The time until which reading pauses because the peer exceeded its rate limit. */
  private long quietUntilNanos = startNanos;

  /**
   * The earliest time at which a deadline can expire. Reading and sending only postpone deadlines,
   * so no check is needed before then.
   */
  private volatile long nextLookNanos = startNanos;

  /**
   * Takes over a socket whose TLS handshake is complete.
   *
   * @param tlsKey the hash of the other side's TLS key
   * @param called the expected peer, if this node dialed a particular peer
   * @param onGreeted receives the peer's id once its Hello is accepted and the connection is up
   */
  PeerConnection(
      NetSocket socket,
      Hash32 tlsKey,
      ConnectionContext setting,
      Optional<PeerLink> called,
      Consumer<ReplicaId> onGreeted) {
    this.socket = socket;
    this.loop = VertxInternals.netty(socket).channel().eventLoop();
    this.tlsKey = tlsKey;
    this.setting = setting;
    this.peer = called.orElse(null);
    this.onGreeted = onGreeted;
    NetLimits limits = setting.limits();
    codec = new FrameCodec(limits.wire().withSigners(setting.peers().largestChain()));
    IntSupplier inFlight = () -> limits.inFlightBytes(setting.peers().size());
    outlet = new FrameOutlet(socket, codec, limits.outbound(), inFlight);
    int bytesMax = limits.inboundBytes(setting.peers().size());
    pressure = new InboundPressure(bytesMax, setting.unprocessed(), this::resumeSoon);
  }

  void start() {
    setting.traffic().onHandshake();
    VertxInternals.netty(socket).pipeline().addFirst(meter);
    VertxInternals.onMessage(socket, this::onSocketMessage);
  }

  void sayHello(PeerMessage.Hello hello) {
    hasSaidHello = true;
    isVisiting = peer == null;
    outlet.sendFirst(List.of(hello));
  }

  /** Returns the peer. Must not be called before the peer is known. */
  private PeerLink link() {
    return Objects.requireNonNull(peer);
  }

  /** Schedules a write of the messages queued for the peer. May be called on any thread. */
  void sendSoon() {
    outlet.sendSoon();
  }

  /** Closes the connection asynchronously. May be called on any thread. */
  void closeSoon(String reason) {
    loop.execute(() -> close(reason));
  }

  /** Returns the time since this connection was created. */
  long ageNanos() {
    return System.nanoTime() - startNanos;
  }

  /**
   * Returns whether the other side has not been identified as a known peer. Must be called on the
   * event loop.
   */
  boolean isStranger() {
    return peer == null;
  }

  /**
   * Returns whether the Hello came from an unknown node, or from a peer other than the dialed peer.
   * Must be called on the event loop.
   */
  boolean isSomebodyElse() {
    return isSomebodyElse;
  }

  /** Schedules a check of the deadlines if one may have expired. May be called on any thread. */
  void onSweep() {
    if (System.nanoTime() - nextLookNanos >= 0) {
      loop.execute(() -> checkDeadlines(System.nanoTime()));
    }
  }

  /**
   * Closes the connection after a TLS or TCP error. Before the Hello, such an error can mean that
   * the peer refused the connection.
   */
  void onSocketError(Throwable error) {
    close(TlsFailure.reason(error));
  }

  /** Cleans up after either side has closed the socket. */
  void onSocketClosed() {
    close(
        state == State.UP || state == State.VISIT
            ? "the peer closed the connection"
            : "the peer ended the connection before its Hello; its log may say why");
  }

  private void checkDeadlines(long nowNanos) {
    NetLimits.Deadlines deadlines = setting.limits().deadlines();
    if (state == State.CLOSED) {
      return;
    }
    if (state != State.UP && isLonger(nowNanos - startNanos, deadlines.helloMillis())) {
      close(
          state == State.VISIT
              ? "its visit took too long"
              : "no Hello within " + deadlines.helloMillis() + " ms");
    } else if (isLonger(intake.partialNanos(nowNanos), deadlines.partialFrameMillis())) {
      close("a frame took longer than " + deadlines.partialFrameMillis() + " ms");
    } else if (!intake.isPaused() && isLonger(nowNanos - readNanos, deadlines.silenceMillis())) {
      close("silent for " + deadlines.silenceMillis() + " ms");
    } else if (state == State.UP && isLonger(outlet.idleNanos(nowNanos), deadlines.pingMillis())) {
      link().send(new PeerMessage.Ping());
    }
    nextLookNanos = nowNanos + untilNextNanos(nowNanos);
  }

  /**
   * Returns the time until the nearest deadline. The partial frame timeout always counts, because a
   * frame may begin to arrive at any moment.
   */
  private long untilNextNanos(long nowNanos) {
    NetLimits.Deadlines deadlines = setting.limits().deadlines();
    long greeting =
        state != State.UP ? left(deadlines.helloMillis(), nowNanos - startNanos) : Long.MAX_VALUE;
    long frame = left(deadlines.partialFrameMillis(), intake.partialNanos(nowNanos));
    long silence = left(deadlines.silenceMillis(), nowNanos - readNanos);
    long ping = left(deadlines.pingMillis(), outlet.idleNanos(nowNanos));
    return Math.min(Math.min(greeting, frame), Math.min(silence, ping));
  }

  private static long left(int millis, long passedNanos) {
    return TimeUnit.MILLISECONDS.toNanos(millis) - passedNanos;
  }

  private static boolean isLonger(long nanos, int millis) {
    return nanos > TimeUnit.MILLISECONDS.toNanos(millis);
  }

  private void onSocketMessage(Object message) {
    if (state != State.CLOSED && message instanceof ByteBuf bytes) {
      readNanos = System.nanoTime();
      records += meter.recordsWith(bytes.readableBytes());
      if (state == State.UP && records >= RECORDS_LIKE_A_MESSAGE && !intake.isPaused()) {
        quietUntilNanos = readNanos + link().takeNanos(records / RECORDS_LIKE_A_MESSAGE, readNanos);
        records %= RECORDS_LIKE_A_MESSAGE;
        pauseIfBusy();
      }
      if (state == State.UP && !intake.isPaused() && pressure.isHigh(unfinishedBytes)) {
        pause();
      }
      intake.onBytes(bytes, readNanos);
      tellUnfinished();
    } else {
      ReferenceCountUtil.release(message);
    }
  }

  private void tellUnfinished() {
    int bytes = state == State.CLOSED ? 0 : intake.unfinishedBytes();
    if (bytes != unfinishedBytes) {
      unfinishedBytes = bytes;
      setting.unfinished().onSize(this, bytes);
    }
  }

  @Override
  public int frameBytesMax() {
    return state == State.GREETING
        ? setting.limits().wire().helloFrameBytesMax()
        : setting.limits().wire().frameBytesMax();
  }

  @Override
  public void onBadLength(int lengthBytes) {
    fault(PeerFault.BAD_FRAME, "a frame of " + Integer.toUnsignedString(lengthBytes) + " bytes");
  }

  @Override
  public void onFrame(Bytes content) {
    codec = codec.forSigners(setting.peers().largestChain()); // Validators may have joined.
    switch (codec.decode(content)) {
      case DecodedFrame.Malformed(String reason) -> fault(PeerFault.BAD_FRAME, reason);
      case DecodedFrame.Decoded(List<PeerMessage> messages) -> {
        setting.traffic().onReceived(messages);
        switch (state) {
          case GREETING -> onGreeting(messages);
          case VISIT -> onVisited(messages);
          default -> onMessages(messages, content.size());
        }
      }
    }
  }

  private void onGreeting(List<PeerMessage> messages) {
    switch (messages.getFirst()) {
      case PeerMessage.Hello hello when messages.size() == 1 -> onHello(hello);
      case PeerMessage.ForeignHello(int protocol) -> {
        if (!hasSaidHello) { // Every wire version understands this message.
          outlet.sendFirst(List.of(new PeerMessage.ForeignHello(WireFormat.VERSION_MIN)));
        }
        close(
            "it speaks protocol "
                + protocol
                + ", this node "
                + WireFormat.VERSION_MIN
                + ": upgrade the older one");
      }
      default -> fault(PeerFault.BAD_FRAME, "it did not begin with a Hello");
    }
  }

  /**
   * Authenticates the peer, then starts either a discovery visit or regular traffic. An existing
   * connection with the peer is not affected until the Hello has passed all checks.
   */
  private void onHello(PeerMessage.Hello hello) {
    Greeting greeting = setting.greeting();
    Introduction said = hello.said();
    Optional<PeerLink> speaker = greeting.speaker(hello, tlsKey).flatMap(setting.peers()::find);
    if (speaker.isEmpty() || (peer != null && peer != speaker.get())) {
      isSomebodyElse = true;
      close(
          "another node is there: "
              + speaker
                  .map(PeerLink::name)
                  .orElse("no validator of chain " + said.rsm() + " that this node knows"));
      return;
    }
    peer = speaker.get();
    link().onIntroduced(said);
    boolean isVisit = isVisit(said);
    Optional<String> problem = isVisit ? Optional.empty() : greeting.problem(said, link().id());
    if (!hasSaidHello) {
      // Only connections meant for this node count against the peer's limit. The peer may have
      // dialed here because another validator advertised this address.
      if (problem.isEmpty() && !link().mayConnect()) {
        close("it connects too often, or broke the rules a moment ago");
        return;
      }
      // Also answer an incompatible Hello, so that both sides log the reason.
      sayHello(link().hello());
    }
    if (problem.isPresent()) {
      close(problem.get());
    } else if (isVisit) {
      state = State.VISIT;
      link().onSeen();
      outlet.sendFirst(setting.contacts().all());
      setting.onVisit().accept(link());
    } else {
      onUp(greeting.agreed(said));
    }
  }

  /**
   * Returns whether this connection only exchanges contacts. That is so if either side asked for a
   * visit, or if the node with the larger id dialed: only the node with the smaller id opens the
   * lasting connection. Both sides reach the same result.
   */
  private boolean isVisit(Introduction said) {
    boolean isCaller = hasSaidHello;
    ReplicaId self = setting.greeting().self();
    return isVisiting || said.isVisit() || isCaller == (link().id().compareTo(self) < 0);
  }

  private void onVisited(List<PeerMessage> messages) {
    List<SignedContact> contacts = new ArrayList<>();
    for (PeerMessage message : messages) {
      if (!(message instanceof PeerMessage.ContactsMessage(var told))) {
        fault(PeerFault.BAD_FRAME, "a visitor spoke of something else than where others are");
        return;
      }
      contacts.addAll(told);
    }
    take(setting.contacts().newest(contacts), () -> {});
    close("");
  }

  private void onUp(Set<RsmId> agreed) {
    state = State.UP;
    outlet.sendFirst(List.of(PeerMessage.VersionOffer.own()));
    outlet.open(link().queue());
    link().onSeen();
    onGreeted.accept(link().id());
    link().onUp(this, agreed);
    setting.gossip().onConnected(link().id(), readNanos);
    quietUntilNanos = readNanos + link().takeNanos(0, readNanos);
    pauseIfBusy();
  }

  private void take(List<SignedContact> contacts, Runnable processed) {
    if (contacts.isEmpty()) {
      processed.run();
      return;
    }
    PeerLink from = link();
    setting
        .blocking()
        .accept(() -> {
          if (!setting.contacts().take(contacts)) {
            from.onFault(
                PeerFault.BAD_SIGNATURE, "it told where others are, and they did not sign it");
          }
          processed.run();
        });
  }

  private void onMessages(List<PeerMessage> messages, int sizeBytes) {
    if (messages.stream().anyMatch(PeerConnection::isHello)) {
      fault(PeerFault.BAD_FRAME, "a second Hello");
      return;
    }
    link().onSeen();
    int work = InboundWork.of(messages, sizeBytes);
    List<PeerMessage> content = new ArrayList<>(messages.size());
    for (PeerMessage message : messages) {
      switch (message) {
        case PeerMessage.Ping ping -> {}
        case PeerMessage.VersionOffer offer -> {
          Optional<String> problem = link().onOffer(this, offer);
          if (problem.isPresent()) {
            close(problem.get());
            return;
          }
        }
        case PeerMessage.ContactsMessage(var told) -> {
          List<SignedContact> news = setting.contacts().newest(told);
          work += news.size();
          take(news, pressure.add(MessageSize.bytes(message), news.size()));
        }
        default -> content.add(message);
      }
    }
    quietUntilNanos = readNanos + link().takeNanos(work, readNanos);
    if (!content.isEmpty()) {
      handOver(content, sizeBytes);
    }
    pauseIfBusy();
  }

  private void pauseIfBusy() {
    if (quietUntilNanos != readNanos || pressure.isHigh(intake.unfinishedBytes())) {
      pause();
      var _ = loop.schedule(this::resume, quietUntilNanos - readNanos, TimeUnit.NANOSECONDS);
    }
  }

  private void pause() {
    intake.pause();
    socket.pause();
  }

  private static boolean isHello(PeerMessage message) {
    return message instanceof PeerMessage.Hello || message instanceof PeerMessage.ForeignHello;
  }

  private void handOver(List<PeerMessage> messages, int sizeBytes) {
    Runnable processed = pressure.add(sizeBytes, messages.size());
    try {
      link().onMessages(messages, processed);
    } catch (RuntimeException e) {
      LOG.error(
          "messages of peer {} were lost to a bug; the protocol asks for them again. Report this with the log",
          link().name(),
          e);
      processed.run();
    }
  }

  private void resumeSoon() {
    loop.execute(this::resume);
  }

  private void resume() {
    long nowNanos = System.nanoTime();
    if (state == State.CLOSED
        || !intake.isPaused()
        || nowNanos - quietUntilNanos < 0
        || !pressure.isRelieved(unfinishedBytes)) {
      return;
    }
    readNanos = nowNanos;
    intake.resume(readNanos);
    tellUnfinished();
    if (!intake.isPaused() && state != State.CLOSED) {
      socket.resume();
    }
  }

  private void fault(PeerFault fault, String reason) {
    if (peer != null && state != State.GREETING) {
      // Before the Hello, the sender is not authenticated.
      peer.onFault(fault, reason);
    }
    close(reason);
  }

  private void close(String reason) {
    if (state == State.CLOSED) {
      return;
    }
    state = State.CLOSED;
    intake.close();
    outlet.close();
    pressure.close();
    setting.unfinished().onSize(this, 0);
    if (peer != null) {
      peer.onDown(this);
      if (!reason.isEmpty()) {
        peer.onError(reason);
      }
    }
    LOG.debug("connection ({}) closed: {}", peer == null ? "unauthenticated" : peer.name(), reason);
    var _ = socket.close(); // This close waits for the peer to read the remaining data.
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
