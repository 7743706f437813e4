package dev.mallard.picsou.internal.net;

import dev.mallard.picsou.internal.net.tls.TlsIdentity;
import dev.mallard.picsou.internal.wire.EncodedFrame;
import dev.mallard.picsou.internal.wire.FrameCodec;
import dev.mallard.picsou.internal.wire.PeerMessage;
import dev.mallard.picsou.internal.wire.WireLimits;
import io.netty.handler.ssl.util.InsecureTrustManagerFactory;
import java.io.DataInputStream;
import java.io.IOException;
import java.io.OutputStream;
import java.net.InetAddress;
import java.net.Socket;
import java.net.SocketTimeoutException;
import java.security.GeneralSecurityException;
import java.util.List;
import javax.net.ssl.SSLContext;
import javax.net.ssl.SSLSocket;
import org.apache.tuweni.bytes.Bytes;
import org.jspecify.annotations.Nullable;

/** A minimal peer on a blocking socket, with which tests can violate the protocol. */
public final class RawPeer implements AutoCloseable {
  private static final int READ_MILLIS_MAX = 20_000;
  private static final FrameCodec CODEC = new FrameCodec(WireLimits.defaults());

  private final Socket socket;
  private final OutputStream out;
  private final DataInputStream in;

  private RawPeer(Socket socket) throws IOException {
    this.socket = socket;
    socket.setSoTimeout(READ_MILLIS_MAX);
    out = socket.getOutputStream();
    in = new DataInputStream(socket.getInputStream());
  }

  /** Opens a TCP connection without TLS. */
  public static RawPeer plain(int port) throws IOException {
    return new RawPeer(new Socket(InetAddress.getLoopbackAddress(), port));
  }

  /** Opens a TCP connection without TLS from the given loopback address. */
  static RawPeer from(String address, int port) throws IOException {
    InetAddress here = InetAddress.getLoopbackAddress();
    return new RawPeer(new Socket(here, port, InetAddress.ofLiteral(address), 0));
  }

  /** Opens a connection and runs the TLS handshake, trusting any server certificate. */
  public static RawPeer tls(int port, @Nullable TlsIdentity identity) throws IOException {
    SSLContext context = identity == null ? withoutKey() : identity.context();
    SSLSocket socket =
        (SSLSocket) context.getSocketFactory().createSocket(InetAddress.getLoopbackAddress(), port);
    RawPeer peer = new RawPeer(socket);
    socket.startHandshake();
    return peer;
  }

  private static SSLContext withoutKey() throws IOException {
    try {
      SSLContext context = SSLContext.getInstance("TLSv1.3");
      context.init(null, InsecureTrustManagerFactory.INSTANCE.getTrustManagers(), null);
      return context;
    } catch (GeneralSecurityException e) {
      throw new IOException(e);
    }
  }

  /** Opens a TLS connection, sends the Hello and reads the reply. */
  public static RawPeer authenticated(int port, TlsIdentity identity, PeerMessage hello)
      throws IOException {
    RawPeer peer = tls(port, identity);
    peer.send(List.of(hello));
    peer.readFrame();
    return peer;
  }

  public void send(List<PeerMessage> messages) throws IOException {
    EncodedFrame frame = CODEC.encode(messages);
    for (Bytes part : frame.parts()) {
      out.write(part.toArrayUnsafe());
    }
    out.flush();
  }

  /** Sends the messages with each byte in its own TLS record. */
  public void sendByteByByte(List<PeerMessage> messages) throws IOException {
    for (Bytes part : CODEC.encode(messages).parts()) {
      for (byte value : part.toArrayUnsafe()) {
        out.write(value);
      }
    }
  }

  public void sendBytes(byte[] bytes) throws IOException {
    out.write(bytes);
    out.flush();
  }

  public byte[] readFrame() throws IOException {
    byte[] content = new byte[in.readInt()];
    in.readFully(content);
    return content;
  }

  /** Discards input until the other side closes the connection, and fails if it stays open. */
  public void awaitClosed() {
    try {
      in.transferTo(OutputStream.nullOutputStream());
    } catch (SocketTimeoutException e) {
      throw new AssertionError("the node keeps the connection", e);
    } catch (IOException expected) {
      // A TLS alert or a reset also means that the connection is closed.
    }
  }

  @Override
  public void close() throws IOException {
    socket.close();
  }
}
