package dev.mallard.testnet.attack;

import dev.mallard.testnet.attack.Attack.Attacker;
import dev.mallard.testnet.localnet.NetworkState;
import io.netty.handler.ssl.util.InsecureTrustManagerFactory;
import java.io.IOException;
import java.security.GeneralSecurityException;
import java.time.Duration;
import java.util.HexFormat;
import java.util.List;
import javax.net.ssl.KeyManager;
import javax.net.ssl.SSLContext;
import javax.net.ssl.SSLSocket;

/** Attacks on the peer port by third parties that hold no validator key. */
final class StrangerAttacks {
  private static final int CONNECTIONS = 256;
  private static final int CALLERS = 4;
  private static final Duration BETWEEN_CALLS = Duration.ofMillis(50);
  private static final Duration BEFORE_RETURN = Duration.ofSeconds(1);

  /** The first bytes of a TLS ClientHello that is never completed. */
  private static final byte[] HALF_A_GREETING =
      HexFormat.of().parseHex("1603010200010001fc0303" + "5a".repeat(32));

  private StrangerAttacks() {}

  static List<Attack> all() {
    return List.of(
        new Attack(
            "half-open",
            Attacker.STRANGER,
            "opens connections from many addresses and says nothing",
            scene -> crowd(scene, scene.marks())),
        new Attack(
            "tls-silent",
            Attacker.STRANGER,
            "begins TLS from many addresses and says no more",
            scene -> hold(scene, scene.marks(), HALF_A_GREETING)),
        new Attack(
            "handshakes",
            Attacker.STRANGER,
            "makes nodes compute handshakes without having a key",
            StrangerAttacks::shakeHands));
  }

  /** Occupies all of the nodes' slots for unauthenticated connections. */
  static void crowd(Scene scene, List<NetworkState.Node> nodes) {
    hold(scene, nodes, new byte[0]);
  }

  /** Holds connections open after sending the given bytes, and reopens those that a node closes. */
  private static void hold(Scene scene, List<NetworkState.Node> nodes, byte[] greeting) {
    for (NetworkState.Node node : nodes) {
      scene.repeat(
          CONNECTIONS,
          BEFORE_RETURN,
          number -> {
            try (LoopbackLine line = LoopbackLine.open(scene, number, node.peerPort())) {
              line.write(greeting);
              line.awaitEnd();
            }
          });
    }
  }

  private static void shakeHands(Scene scene) throws IOException {
    SSLContext tls = tlsWithoutKey();
    for (NetworkState.Node node : scene.marks()) {
      scene.repeat(
          CALLERS,
          BETWEEN_CALLS,
          number -> {
            try (LoopbackLine line = LoopbackLine.open(scene, number, node.peerPort());
                SSLSocket socket =
                    (SSLSocket)
                        tls.getSocketFactory()
                            .createSocket(line.socket(), "localhost", node.peerPort(), true)) {
              socket.startHandshake();
              line.awaitEnd();
            }
          });
    }
  }

  /**
   * Returns a TLS context without a client key. It trusts any certificate, because an attacker need
   * not authenticate the node.
   */
  private static SSLContext tlsWithoutKey() throws IOException {
    try {
      SSLContext context = SSLContext.getInstance("TLSv1.3");
      context.init(
          new KeyManager[0], InsecureTrustManagerFactory.INSTANCE.getTrustManagers(), null);
      return context;
    } catch (GeneralSecurityException e) {
      throw new IOException("this Java has no TLS 1.3", e);
    }
  }
}
