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
 * The channel from one Byzantine validator to one honest node. Two validators share a single
 * connection, so concurrent attacks take turns using it.
 */
final class Lane {
  private static final long TURN_NANOS = Duration.ofSeconds(1).toNanos();

  /**
   * The longest time that a turn may block on a node that does not read, before the connection is
   * closed.
   */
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

  /** One step of an attack, which is repeated throughout a turn. */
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

  /** Returns whether the attacker and the victim validate the same chain. */
  boolean isLocal() {
    return victim.rsm().equals(attacker.id().rsm());
  }

  /** Returns the ids of all honest nodes. */
  List<ReplicaId> peers() {
    return scene.lanes().all().stream().map(Lane::victim).distinct().toList();
  }

  /** Returns this channel's forger. Only the attack that holds the turn may use it. */
  Falsehoods falsehoods() {
    return falsehoods;
  }

  /** Increments this channel's counter and returns it modulo the given bound. */
  int next(int below) {
    told++;
    return told % below;
  }

  /** Returns the number of bundles built so far on the stream, as the nodes last reported it. */
  long built(StreamId stream) {
    return scene.watch().counts(stream.toString()).count();
  }

  /**
   * Adopts a connection that the victim dialed. Of two peers, the one with the smaller id dials.
   */
  void onCall(PeerLine called) {
    line = called;
  }

  /** Waits for a turn on the connection, then repeats the step for one second. */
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

  /** Closes the connection if the current turn has lasted too long, which ends a blocked write. */
  void onSweep() throws IOException {
    PeerLine current = line;
    if (turns.isLocked() && current != null && System.nanoTime() - turnNanos > TURN_NANOS_MAX) {
      current.close();
    }
  }
}
