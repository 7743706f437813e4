package dev.mallard.testnet.scenarios.attack;

import dev.mallard.testnet.harness.state.NetworkState;
import dev.mallard.testnet.scenarios.attack.Attack.Attacker;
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
final class UnauthenticatedAttacks {
  private static final int CONNECTIONS = 256;
  private static final int HANDSHAKE_CLIENTS = 4;
  private static final Duration HANDSHAKE_INTERVAL = Duration.ofMillis(50);
  private static final Duration RECONNECT_DELAY = Duration.ofSeconds(1);

  /** The first bytes of a TLS ClientHello that is never completed. */
  private static final byte[] PARTIAL_CLIENT_HELLO =
      HexFormat.of().parseHex("1603010200010001fc0303" + "5a".repeat(32));

  private UnauthenticatedAttacks() {}

  static List<Attack> all() {
    return List.of(
        new Attack(
            "half-open",
            Attacker.STRANGER,
            "opens connections from many addresses and sends nothing",
            context -> flood(context, context.targets())),
        new Attack(
            "tls-silent",
            Attacker.STRANGER,
            "starts TLS handshakes from many addresses and never completes them",
            attackContext ->
                holdOpen(attackContext, attackContext.targets(), PARTIAL_CLIENT_HELLO)),
        new Attack(
            "handshakes",
            Attacker.STRANGER,
            "repeats TLS handshakes without a key, to consume CPU",
            UnauthenticatedAttacks::repeatHandshakes));
  }

  /**
   * Opens {@link #CONNECTIONS} idle connections to each node's peer port, and reopens those that
   * the node closes, until the context is closed.
   */
  static void flood(AttackContext context, List<NetworkState.Node> nodes) {
    holdOpen(context, nodes, new byte[0]);
  }

  /** Holds connections open after sending the given bytes, and reopens those that a node closes. */
  private static void holdOpen(
      AttackContext context, List<NetworkState.Node> nodes, byte[] prefix) {
    for (NetworkState.Node node : nodes) {
      context.repeat(
          CONNECTIONS,
          RECONNECT_DELAY,
          number -> {
            try (LoopbackConnection connection =
                LoopbackConnection.open(context, number, node.peerPort())) {
              connection.write(prefix);
              connection.awaitEnd();
            }
          });
    }
  }

  private static void repeatHandshakes(AttackContext context) throws IOException {
    SSLContext tls = tlsWithoutKey();
    for (NetworkState.Node node : context.targets()) {
      context.repeat(
          HANDSHAKE_CLIENTS,
          HANDSHAKE_INTERVAL,
          number -> {
            try (LoopbackConnection connection =
                    LoopbackConnection.open(context, number, node.peerPort());
                SSLSocket socket =
                    (SSLSocket)
                        tls.getSocketFactory()
                            .createSocket(
                                connection.socket(), "localhost", node.peerPort(), true)) {
              socket.startHandshake();
              connection.awaitEnd();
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
      throw new IOException("this JVM does not support TLS 1.3", e);
    }
  }
}
