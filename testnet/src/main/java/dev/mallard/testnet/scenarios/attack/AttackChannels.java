package dev.mallard.testnet.scenarios.attack;

import dev.mallard.stake.BridgeAddress;
import dev.mallard.stake.ReplicaId;
import dev.mallard.stake.RsmId;
import dev.mallard.testnet.harness.state.NetworkState;
import java.io.IOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;

/**
 * The channels from each Byzantine validator to each honest node. Also accepts connections on the
 * Byzantine validators' peer ports.
 */
final class AttackChannels {
  private static final int BACKLOG = 64;

  private final AttackContext context;
  private final List<AttackChannel> channels = new ArrayList<>();

  AttackChannels(AttackContext context) {
    this.context = context;
    for (ByzantineValidator attacker : context.attackers()) {
      for (NetworkState.Side side : context.network().state().sides()) {
        for (NetworkState.Node node : side.nodes()) {
          if (context.isHonest(node)) {
            ReplicaId victim =
                new ReplicaId(new RsmId(side.chainId()), BridgeAddress.fromHex(node.key()));
            channels.add(new AttackChannel(context, attacker, victim, node));
          }
        }
      }
    }
  }

  List<AttackChannel> all() {
    return channels;
  }

  /** Starts accepting connections from the nodes that dial the Byzantine validators. */
  void open() throws IOException {
    for (ByzantineValidator attacker : context.attackers()) {
      ServerSocket server =
          context.track(
              new ServerSocket(
                  attacker.node().peerPort(), BACKLOG, InetAddress.getLoopbackAddress()));
      context.repeat(1, Duration.ZERO, number -> accept(attacker, server.accept()));
    }
  }

  private void accept(ByzantineValidator attacker, Socket accepted) {
    context.start(() -> {
      try {
        onAccepted(attacker, ByzantineConnection.accept(context, attacker, accepted));
      } catch (IOException gone) {
        // The handshake failed. The honest node reconnects by itself.
      }
    });
  }

  private void onAccepted(ByzantineValidator attacker, ByzantineConnection connection) {
    channels.stream()
        .filter(channel ->
            channel.attacker() == attacker && channel.victim().key().equals(connection.caller()))
        .forEach(matching -> matching.onAccepted(connection));
  }

  void closeBlocked() throws IOException {
    for (AttackChannel channel : channels) {
      channel.closeIfBlocked();
    }
  }
}
