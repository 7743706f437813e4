package dev.mallard.testnet.scenarios.attack;

import dev.mallard.picsou.internal.net.tls.TlsIdentity;
import dev.mallard.picsou.internal.wire.DecodedFrame;
import dev.mallard.picsou.internal.wire.FrameCodec;
import dev.mallard.picsou.internal.wire.PeerMessage;
import dev.mallard.picsou.internal.wire.WireLimits;
import dev.mallard.stake.BridgeAddress;
import dev.mallard.stake.Hash32;
import dev.mallard.stake.ReplicaId;
import java.io.BufferedOutputStream;
import java.io.Closeable;
import java.io.DataInputStream;
import java.io.IOException;
import java.io.OutputStream;
import java.net.Socket;
import java.security.cert.X509Certificate;
import java.time.Duration;
import java.util.List;
import javax.net.ssl.SSLSocket;
import org.apache.tuweni.bytes.Bytes;

/**
 * A Byzantine validator's connection to a node. It starts with a correct handshake under the
 * validator's own key, and then carries arbitrary frames or raw bytes.
 */
final class ByzantineConnection implements Closeable {
  private static final FrameCodec CODEC = new FrameCodec(WireLimits.defaults());
  private static final int HELLO_BYTES_MAX = 4096;
  private static final int HANDSHAKE_MILLIS_MAX = 5_000;
  private static final Duration READ_PAUSE = Duration.ofMillis(200);

  private final AttackContext context;
  private final Socket socket;
  private final SSLSocket tls;
  private final OutputStream out;
  private final DataInputStream in;
  private BridgeAddress caller = BridgeAddress.ZERO;
  private volatile boolean reading = true;

  private ByzantineConnection(AttackContext context, Socket socket, SSLSocket tls)
      throws IOException {
    this.context = context;
    this.socket = socket;
    this.tls = tls;
    this.out = new BufferedOutputStream(tls.getOutputStream());
    this.in = new DataInputStream(tls.getInputStream());
  }

  /** Performs the client side of the handshake on a socket that is connected to the victim. */
  static ByzantineConnection dial(
      AttackContext context, ByzantineValidator attacker, AttackChannel channel, Socket connected)
      throws IOException {
    ByzantineConnection connection = secure(context, attacker, connected, true);
    connection.send(List.of(attacker.hello(channel.victim())));
    connection.readHello();
    return connection.finishHandshake();
  }

  /**
   * Performs the server side of the handshake with a node that dialed. The node's Hello identifies
   * it.
   */
  static ByzantineConnection accept(
      AttackContext context, ByzantineValidator attacker, Socket accepted) throws IOException {
    ByzantineConnection connection = secure(context, attacker, accepted, false);
    PeerMessage.Hello hello = connection.readHello();
    connection.caller = ByzantineValidator.signer(hello, connection.peerTlsKeyHash());
    connection.send(
        List.of(attacker.hello(new ReplicaId(hello.introduction().rsm(), connection.caller))));
    return connection.finishHandshake();
  }

  private static ByzantineConnection secure(
      AttackContext context, ByzantineValidator attacker, Socket socket, boolean asClient)
      throws IOException {
    socket.setTcpNoDelay(true);
    socket.setSoTimeout(HANDSHAKE_MILLIS_MAX);
    // Track the plain socket: closing it aborts a blocked write, whereas closing the TLS socket
    // would block too.
    context.track(socket);
    SSLSocket tls =
        (SSLSocket)
            attacker
                .tls()
                .getSocketFactory()
                .createSocket(socket, "localhost", socket.getPort(), true);
    tls.setUseClientMode(asClient);
    tls.setNeedClientAuth(!asClient);
    tls.startHandshake();
    return new ByzantineConnection(context, socket, tls);
  }

  private Hash32 peerTlsKeyHash() throws IOException {
    if (tls.getSession().getPeerCertificates()[0] instanceof X509Certificate certificate) {
      return TlsIdentity.publicKeyHash(certificate);
    }
    throw new IOException("no certificate");
  }

  private PeerMessage.Hello readHello() throws IOException {
    int length = in.readInt();
    if (length < 1 || length > HELLO_BYTES_MAX) {
      throw new IOException("invalid Hello length: " + length + " bytes");
    }
    Bytes frame = Bytes.wrap(in.readNBytes(length));
    if (CODEC.decode(frame) instanceof DecodedFrame.Decoded(List<PeerMessage> messages)
        && messages.getFirst() instanceof PeerMessage.Hello hello) {
      return hello;
    }
    throw new IOException("no Hello");
  }

  private ByzantineConnection finishHandshake() throws IOException {
    send(List.of(PeerMessage.VersionOffer.own()));
    tls.setSoTimeout(0);
    context.start(this::drain);
    return this;
  }

  /**
   * Reads and discards the node's messages, so that the node's send queue drains. Pauses while
   * {@link #setReading} has disabled reading.
   */
  private void drain() {
    byte[] unread = new byte[8192];
    try {
      while (in.read(unread) >= 0) {
        while (!reading && !context.isOver()) {
          context.pause(READ_PAUSE);
        }
      }
      close();
    } catch (IOException gone) {
      closeQuietly();
    }
  }

  /** Returns the bridge key of the node that dialed, or zero if the attacker dialed. */
  BridgeAddress caller() {
    return caller;
  }

  void setReading(boolean wanted) {
    reading = wanted;
  }

  boolean isOpen() {
    return !socket.isClosed();
  }

  void send(List<? extends PeerMessage> messages) throws IOException {
    for (Bytes part : CODEC.encode(List.copyOf(messages)).parts()) {
      out.write(part.toArrayUnsafe());
    }
    out.flush();
  }

  void write(byte[] bytes) throws IOException {
    out.write(bytes);
    out.flush();
  }

  private void closeQuietly() {
    try {
      close();
    } catch (IOException gone) {
      // The connection is being discarded anyway.
    }
  }

  @Override
  public void close() throws IOException {
    context.release(socket);
  }
}
