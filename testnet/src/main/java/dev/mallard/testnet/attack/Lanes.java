package dev.mallard.testnet.attack;

import dev.mallard.stake.BridgeAddress;
import dev.mallard.stake.ReplicaId;
import dev.mallard.stake.RsmId;
import dev.mallard.testnet.localnet.NetworkState;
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
final class Lanes {
  private static final int BACKLOG = 64;

  private final Scene scene;
  private final List<Lane> lanes = new ArrayList<>();

  Lanes(Scene scene) {
    this.scene = scene;
    for (ByzantineValidator attacker : scene.attackers()) {
      for (NetworkState.Side side : scene.network().state().sides()) {
        for (NetworkState.Node node : side.nodes()) {
          if (scene.isHonest(node)) {
            ReplicaId victim =
                new ReplicaId(new RsmId(side.chainId()), BridgeAddress.fromHex(node.key()));
            lanes.add(new Lane(scene, attacker, victim, node));
          }
        }
      }
    }
  }

  List<Lane> all() {
    return lanes;
  }

  /** Starts accepting connections from the nodes that dial the Byzantine validators. */
  void open() throws IOException {
    for (ByzantineValidator attacker : scene.attackers()) {
      ServerSocket door =
          scene.keep(
              new ServerSocket(
                  attacker.node().peerPort(), BACKLOG, InetAddress.getLoopbackAddress()));
      scene.repeat(1, Duration.ZERO, number -> answer(attacker, door.accept()));
    }
  }

  private void answer(ByzantineValidator attacker, Socket accepted) {
    scene.start(() -> {
      try {
        onCall(attacker, PeerLine.answer(scene, attacker, accepted));
      } catch (IOException gone) {
        // The node will dial again.
      }
    });
  }

  private void onCall(ByzantineValidator attacker, PeerLine line) {
    lanes.stream()
        .filter(lane -> lane.attacker() == attacker && lane.victim().key().equals(line.caller()))
        .forEach(lane -> lane.onCall(line));
  }

  void onSweep() throws IOException {
    for (Lane lane : lanes) {
      lane.onSweep();
    }
  }
}
