package dev.mallard.testnet.attack;

import dev.mallard.stake.ReplicaId;
import dev.mallard.stake.StreamId;
import dev.mallard.testnet.localnet.NetworkState;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.Socket;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.locks.ReentrantLock;
import org.jspecify.annotations.Nullable;

/**
 * What one Byzantine validator tells one node. There is one connection between two validators, so
 * attacks take turns at it.
 */
final class Lane {
  private static final long TURN_NANOS = Duration.ofSeconds(1).toNanos();

  /** A turn that waits so long for the node to read has said enough. */
  private static final long TURN_NANOS_MAX = 3 * TURN_NANOS;

  private static final int CONNECT_MILLIS_MAX = 2_000;

  private final Scene scene;
  private final ByzantineValidator attacker;
  private final ReplicaId victim;
  private final NetworkState.Node node;
  private final Falsehoods falsehoods;
  private final ReentrantLock turns = new ReentrantLock(true);
  private volatile @Nullable PeerLine line;
  private volatile long turnNanos;
  private int told;

  Lane(Scene scene, ByzantineValidator attacker, ReplicaId victim, NetworkState.Node node) {
    this.scene = scene;
    this.attacker = attacker;
    this.victim = victim;
    this.node = node;
    this.falsehoods = new Falsehoods(31L * attacker.id().hashCode() + victim.hashCode());
  }

  /** A part of an attack, said again and again. */
  @FunctionalInterface
  interface Step {
    void tell(Lane lane, PeerLine line) throws IOException;
  }

  ByzantineValidator attacker() {
    return attacker;
  }

  ReplicaId victim() {
    return victim;
  }

  /** Whether both validate the same chain. */
  boolean isLocal() {
    return victim.rsm().equals(attacker.id().rsm());
  }

  /** All honest nodes. */
  List<ReplicaId> peers() {
    return scene.lanes().all().stream().map(Lane::victim).distinct().toList();
  }

  /** For whoever has the turn. */
  Falsehoods falsehoods() {
    return falsehoods;
  }

  /** 0, 1, 2 … up to a number, and again. */
  int next(int below) {
    told++;
    return told % below;
  }

  /** Bundles that a stream has so far, as nodes say. */
  long built(StreamId stream) {
    return scene.watch().counts(stream.toString()).count();
  }

  /** The node has called, as it does when its id is the smaller one. */
  void onCall(PeerLine called) {
    line = called;
  }

  /** Repeats a step for a while, as soon as it is its turn. */
  void take(Step step, Duration pause) throws IOException {
    turns.lock();
    try {
      turnNanos = System.nanoTime();
      PeerLine open = open();
      while (!scene.isOver() && System.nanoTime() - turnNanos < TURN_NANOS) {
        step.tell(this, open);
        scene.pause(pause);
      }
    } finally {
      turns.unlock();
    }
  }

  private PeerLine open() throws IOException {
    PeerLine current = line;
    if (current != null && current.isOpen()) {
      return current;
    }
    if (attacker.id().compareTo(victim) > 0) {
      throw new IOException(victim + " has not called yet");
    }
    Socket socket = new Socket();
    try {
      socket.connect(
          new InetSocketAddress(InetAddress.getLoopbackAddress(), node.peerPort()),
          CONNECT_MILLIS_MAX);
      PeerLine dialed = PeerLine.dial(scene, attacker, this, socket);
      line = dialed;
      return dialed;
    } catch (IOException refused) {
      scene.end(socket);
      throw refused;
    }
  }

  /** Ends a turn whose writing waits for ever. */
  void onSweep() throws IOException {
    PeerLine current = line;
    if (turns.isLocked() && current != null && System.nanoTime() - turnNanos > TURN_NANOS_MAX) {
      current.close();
    }
  }
}
