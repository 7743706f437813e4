package dev.mallard.picsou.internal.net;

import dev.mallard.picsou.internal.net.connection.Handshake;
import dev.mallard.picsou.internal.net.tls.TlsIdentity;
import dev.mallard.picsou.internal.sign.BridgeSigner;
import dev.mallard.picsou.internal.sign.SignatureSchemes;
import dev.mallard.picsou.internal.sign.SigningDomain;
import dev.mallard.picsou.internal.wire.DecodedFrame;
import dev.mallard.picsou.internal.wire.FrameCodec;
import dev.mallard.picsou.internal.wire.PeerMessage;
import dev.mallard.picsou.internal.wire.WireFormat;
import dev.mallard.picsou.internal.wire.WireLimits;
import dev.mallard.picsou.internal.wire.identity.Introduction;
import dev.mallard.stake.ReplicaId;
import dev.mallard.stake.RsmId;
import dev.mallard.stake.registry.Endpoint;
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
 * A blocking client that identifies the bridge node at an address, for diagnostics. It opens a
 * discovery connection, which only exchanges peer addresses, so it does not disturb the connections
 * of a running node with the same key.
 */
public final class PeerProbe {
  private static final int TIMEOUT_MILLIS = 4_000;

  private final TlsIdentity identity = TlsIdentity.generate(new SecureRandom());
  private final FrameCodec codec = new FrameCodec(WireLimits.defaults());
  private final Handshake handshake;

  /**
   * Creates a probe that introduces itself as the given node.
   *
   * @param key the key that signs the Hello; nodes answer only the key of a known validator
   * @param signsFor the signing domains that the node is configured with
   */
  public PeerProbe(BridgeSigner key, RsmId rsm, List<SigningDomain> signsFor) {
    this.handshake =
        new Handshake(
            new ReplicaId(rsm, key.address()),
            key,
            identity.publicKeyHash(),
            SigningDomain.ordered(signsFor),
            SignatureSchemes.fastest());
  }

  /**
   * The identity of the node that responded to {@link PeerProbe#probe}.
   *
   * @param isCompatible whether the responding node and this node are configured with the same
   *     Inbox addresses for their two chains
   */
  public record ProbeResult(
      ReplicaId replica, List<SigningDomain> signsFor, boolean isCompatible) {}

  /**
   * Connects to the endpoint, exchanges Hellos and returns the identity of the node that answers.
   *
   * @param rsm the chain whose validator is expected at the endpoint
   * @throws IOException if the endpoint does not answer, or does not answer as a bridge node
   */
  public ProbeResult probe(Endpoint endpoint, RsmId rsm) throws IOException {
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
        for (Bytes part :
            codec.encode(List.of(handshake.hello(Introduction.anyValidator(rsm)))).parts()) {
          socket.getOutputStream().write(part.toArrayUnsafe());
        }
        return readResponse(socket);
      }
    } catch (UnknownHostException unknown) {
      throw new IOException("its host name does not resolve", unknown);
    } catch (EOFException ended) {
      throw new IOException(
          "it accepted the connection but sent no Hello; it may not know this node's bridge key as"
              + " a validator's",
          ended);
    }
  }

  private ProbeResult readResponse(SSLSocket socket) throws IOException {
    DataInputStream in = new DataInputStream(socket.getInputStream());
    int length = in.readInt();
    if (length < 0 || length > codec.limits().helloFrameBytesMax()) {
      throw new IOException("the service at that address is not a bridge node");
    }
    byte[] frame = in.readNBytes(length);
    Certificate certificate = socket.getSession().getPeerCertificates()[0];
    if (!(codec.decode(Bytes.wrap(frame)) instanceof DecodedFrame.Decoded(var messages))
        || !(certificate instanceof X509Certificate x509)) {
      throw new IOException("the service at that address is not a bridge node");
    }
    return switch (messages.getFirst()) {
      case PeerMessage.Hello hello -> {
        ReplicaId replica =
            handshake
                .recoverSender(hello, TlsIdentity.publicKeyHash(x509))
                .orElseThrow(() -> new IOException("its Hello has an invalid signature"));
        boolean isCompatible =
            handshake
                .agreedChains(hello.introduction())
                .containsAll(List.of(handshake.self().rsm(), replica.rsm()));
        yield new ProbeResult(replica, hello.introduction().signsFor(), isCompatible);
      }
      case PeerMessage.ForeignHello(int protocol) ->
          throw new IOException(
              "it uses protocol version "
                  + protocol
                  + ", this node "
                  + WireFormat.HELLO_VERSION
                  + ": upgrade the older node");
      default -> throw new IOException("the first message from that address is not a Hello");
    };
  }
}
