package dev.mallard.testnet.scenarios.attack;

import dev.mallard.stake.ReplicaId;
import dev.mallard.stake.StreamId;
import dev.mallard.testnet.harness.state.NetworkState;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.Socket;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.locks.ReentrantLock;
import org.jspecify.annotations.Nullable;

/**
 * The channel from one Byzantine validator to one honest node. The protocol allows only one
 * connection between two nodes, so concurrent attacks share it: each in turn has exclusive use of
 * it for one second.
 */
final class AttackChannel {
  private static final long TURN_NANOS = Duration.ofSeconds(1).toNanos();

  /**
   * The longest time that one attack may have exclusive use of the connection. An attack that takes
   * longer is blocked writing to a node that does not read, so the connection is then closed.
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

  /**
   * One step of an attack, which is repeated for as long as the attack has exclusive use of the
   * connection.
   */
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

  /**
   * Returns the next value of a counter, modulo {@code bound}. Attacks use it to vary their
   * messages.
   */
  int next(int bound) {
    counter++;
    return counter % bound;
  }

  /** Returns the number of bundles built so far on the stream, as the nodes last reported it. */
  long builtBundles(StreamId stream) {
    return context.monitor().counts(stream.toString()).count();
  }

  /**
   * Makes this channel use a connection that the victim opened. The victim is the dialing peer
   * whenever its id is smaller than the attacker's.
   */
  void onAccepted(ByzantineConnection accepted) {
    connection = accepted;
  }

  /**
   * Waits for exclusive use of the connection, then repeats the step for one second, with the given
   * pause after each repetition.
   */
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
   * Closes the connection if one attack has had exclusive use of it for over three seconds. Closing
   * aborts the write in which that attack is blocked.
   */
  void closeIfBlocked() throws IOException {
    ByzantineConnection current = connection;
    if (turns.isLocked() && current != null && System.nanoTime() - turnNanos > TURN_NANOS_MAX) {
      current.close();
    }
  }
}
