package dev.mallard.testnet.attack;

import dev.mallard.stake.ReplicaId;
import dev.mallard.stake.StreamId;
import dev.mallard.testnet.localnet.state.NetworkState;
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
 * connection, so concurrent attacks take turns: each has exclusive use of it for one second.
 */
final class AttackChannel {
  private static final long TURN_NANOS = Duration.ofSeconds(1).toNanos();

  /**
   * The longest time that one attack may hold the connection while blocked on a node that does not
   * read, before the connection is closed.
   */
  private static final long TURN_NANOS_MAX = 3 * TURN_NANOS;

  private static final int CONNECT_MILLIS_MAX = 2_000;

  private final AttackContext context;
  private final ByzantineValidator attacker;
  private final ReplicaId victim;
  private final NetworkState.Node node;
  private final MessageForger forger;
  private final ReentrantLock turns = new ReentrantLock(true);
  private volatile @Nullable ByzantineConnection connection;
  private volatile long turnNanos;
  private int counter;

  AttackChannel(
      AttackContext context,
      ByzantineValidator attacker,
      ReplicaId victim,
      NetworkState.Node node) {
    this.context = context;
    this.attacker = attacker;
    this.victim = victim;
    this.node = node;
    this.forger = new MessageForger(31L * attacker.id().hashCode() + victim.hashCode());
  }

  /** One step of an attack, which is repeated for as long as the attack holds the connection. */
  @FunctionalInterface
  interface Step {
    void send(AttackChannel channel, ByzantineConnection connection) throws IOException;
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
    return context.channels().all().stream().map(AttackChannel::victim).distinct().toList();
  }

  /** Returns this channel's generator of forged messages. Use it only inside {@link #takeTurn}. */
  MessageForger forger() {
    return forger;
  }

  /** Increments this channel's counter and returns it modulo the given bound. */
  int next(int bound) {
    counter++;
    return counter % bound;
  }

  /** Returns the number of bundles built so far on the stream, as the nodes last reported it. */
  long builtBundles(StreamId stream) {
    return context.monitor().counts(stream.toString()).count();
  }

  /**
   * Adopts a connection that the victim dialed. Of two peers, the one with the smaller id dials.
   */
  void onAccepted(ByzantineConnection accepted) {
    connection = accepted;
  }

  /** Waits for a turn on the connection, then repeats the step for one second. */
  void takeTurn(Step step, Duration pause) throws IOException {
    turns.lock();
    try {
      turnNanos = System.nanoTime();
      ByzantineConnection open = open();
      while (!context.isOver() && System.nanoTime() - turnNanos < TURN_NANOS) {
        step.send(this, open);
        context.pause(pause);
      }
    } finally {
      turns.unlock();
    }
  }

  private ByzantineConnection open() throws IOException {
    ByzantineConnection current = connection;
    if (current != null && current.isOpen()) {
      return current;
    }
    if (attacker.id().compareTo(victim) > 0) {
      throw new IOException(victim + " has not connected yet");
    }
    Socket socket = new Socket();
    try {
      socket.connect(
          new InetSocketAddress(InetAddress.getLoopbackAddress(), node.peerPort()),
          CONNECT_MILLIS_MAX);
      ByzantineConnection dialed = ByzantineConnection.dial(context, attacker, this, socket);
      connection = dialed;
      return dialed;
    } catch (IOException refused) {
      context.release(socket);
      throw refused;
    }
  }

  /**
   * Closes the connection if one attack has held it for over three seconds, which ends a blocked
   * write.
   */
  void closeIfBlocked() throws IOException {
    ByzantineConnection current = connection;
    if (turns.isLocked() && current != null && System.nanoTime() - turnNanos > TURN_NANOS_MAX) {
      current.close();
    }
  }
}
