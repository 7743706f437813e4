package dev.mallard.net;

import dev.mallard.certify.BridgeSigner;
import dev.mallard.certify.Introduction;
import dev.mallard.certify.SignatureSchemes;
import dev.mallard.certify.SigningDomain;
import dev.mallard.stake.ReplicaId;
import dev.mallard.stake.RsmId;
import dev.mallard.stake.registry.Endpoint;
import dev.mallard.wire.DecodedFrame;
import dev.mallard.wire.FrameCodec;
import dev.mallard.wire.PeerMessage;
import dev.mallard.wire.WireFormat;
import dev.mallard.wire.WireLimits;
import java.io.DataInputStream;
import java.io.EOFException;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.net.Socket;
import java.net.UnknownHostException;
import java.security.SecureRandom;
import java.security.cert.Certificate;
import java.security.cert.X509Certificate;
import java.util.List;
import javax.net.ssl.SSLSocket;
import org.apache.tuweni.bytes.Bytes;

/**
 * Asks who is at an address, as a visitor does: for checks beside a node, whose own connections
 * stay as they are. Blocks.
 */
public final class PeerProbe {
  private static final int TIMEOUT_MILLIS = 4_000;

  private final TlsIdentity identity = TlsIdentity.generate(new SecureRandom());
  private final FrameCodec codec = new FrameCodec(WireLimits.defaults());
  private final Greeting greeting;

  /**
   * In the name of a node.
   *
   * @param key with which it signs; it must be a validator's, or nobody answers
   * @param signsFor what the node is configured to sign for
   */
  public PeerProbe(BridgeSigner key, RsmId rsm, List<SigningDomain> signsFor) {
    this.greeting =
        new Greeting(
            new ReplicaId(rsm, key.address()),
            key,
            identity.publicKeyHash(),
            SigningDomain.ordered(signsFor),
            SignatureSchemes.fastest());
  }

  /**
   * Who is there.
   *
   * @param isUnderstood whether it signs for the same Inboxes as this node, of its own chain and of
   *     this node's
   */
  public record Answer(ReplicaId replica, List<SigningDomain> signsFor, boolean isUnderstood) {}

  /**
   * Asks.
   *
   * @param rsm whose validators are expected there
   * @throws IOException if nobody answers, or not as a bridge node does
   */
  public Answer ask(Endpoint endpoint, RsmId rsm) throws IOException {
    try (Socket plain = new Socket()) {
      plain.connect(new InetSocketAddress(endpoint.host(), endpoint.port()), TIMEOUT_MILLIS);
      plain.setSoTimeout(TIMEOUT_MILLIS);
      try (SSLSocket socket =
          (SSLSocket)
              identity
                  .context()
                  .getSocketFactory()
                  .createSocket(plain, endpoint.host(), endpoint.port(), true)) {
        socket.startHandshake();
        for (byte[] part :
            codec.encode(List.of(greeting.hello(Introduction.anybody(rsm)))).parts()) {
          socket.getOutputStream().write(part);
        }
        return answer(socket);
      }
    } catch (UnknownHostException unknown) {
      throw new IOException("its host name does not resolve", unknown);
    } catch (EOFException ended) {
      throw new IOException(
          "it listens, and does not answer this node: does it know its bridge key as a validator's?",
          ended);
    }
  }

  private Answer answer(SSLSocket socket) throws IOException {
    DataInputStream in = new DataInputStream(socket.getInputStream());
    int length = in.readInt();
    if (length < 0 || length > codec.limits().helloFrameBytesMax()) {
      throw new IOException("what answers there is no bridge node");
    }
    byte[] frame = in.readNBytes(length);
    Certificate certificate = socket.getSession().getPeerCertificates()[0];
    if (!(codec.decode(Bytes.wrap(frame)) instanceof DecodedFrame.Decoded(var messages))
        || !(certificate instanceof X509Certificate x509)) {
      throw new IOException("what answers there is no bridge node");
    }
    return switch (messages.getFirst()) {
      case PeerMessage.Hello hello -> {
        ReplicaId replica =
            greeting
                .speaker(hello, TlsIdentity.publicKeyHash(x509))
                .orElseThrow(() -> new IOException("its Hello has no genuine signature"));
        boolean isUnderstood =
            greeting
                .agreed(hello.said())
                .containsAll(List.of(greeting.self().rsm(), replica.rsm()));
        yield new Answer(replica, hello.said().signsFor(), isUnderstood);
      }
      case PeerMessage.ForeignHello(int protocol) ->
          throw new IOException(
              "it speaks protocol "
                  + protocol
                  + ", this node "
                  + WireFormat.VERSION_MIN
                  + ": upgrade the older one");
      default -> throw new IOException("what answers there does not begin with a Hello");
    };
  }
}
