package dev.mallard.testnet.bench.cluster;

import dev.mallard.keys.BridgeKey;
import dev.mallard.picsou.internal.net.PeerNetwork;
import dev.mallard.picsou.internal.net.connection.PeerListener;
import dev.mallard.picsou.internal.wire.PeerMessage;
import dev.mallard.stake.ReplicaId;
import java.util.List;
import java.util.Objects;
import java.util.concurrent.atomic.AtomicReference;
import java.util.concurrent.atomic.LongAdder;
import org.jspecify.annotations.Nullable;

/**
 * One replica of a benchmark cluster: its key, its peer network, and the listener for incoming
 * messages.
 */
public final class Replica implements PeerListener {
  /** A listener that ignores connection events. */
  public interface Receiver extends PeerListener {
    @Override
    default void onConnected(ReplicaId peer) {}

    @Override
    default void onDisconnected(ReplicaId peer) {}
  }

  private static final Receiver DISCARDING = (from, messages, processed) -> processed.run();

  private final ReplicaId id;
  private final int index;
  private final BridgeKey key;
  private final Sink sink;
  private final LongAdder crossings = new LongAdder();
  private final AtomicReference<PeerListener> listener = new AtomicReference<>(DISCARDING);
  private final AtomicReference<@Nullable PeerNetwork> network = new AtomicReference<>();

  private volatile boolean isAlive = true;

  Replica(ReplicaId id, int index, BridgeKey key, Sink sink) {
    this.id = id;
    this.index = index;
    this.key = key;
    this.sink = sink;
  }

  public ReplicaId id() {
    return id;
  }

  /** Returns this replica's index in its cluster's validator set. */
  public int index() {
    return index;
  }

  public BridgeKey key() {
    return key;
  }

  /**
   * Returns the {@link Sink} that records and verifies this replica's received batches. Only
   * destination replicas use it.
   */
  public Sink sink() {
    return sink;
  }

  /** Returns the number of bundles received from the other cluster, including duplicates. */
  public long crossings() {
    return crossings.sum();
  }

  public PeerNetwork network() {
    return Objects.requireNonNull(network.get());
  }

  boolean isAlive() {
    return isAlive;
  }

  /** Closes all of this replica's connections permanently. */
  public void crash() {
    isAlive = false;
    PeerNetwork ended = network.getAndSet(null);
    if (ended != null) {
      ended.close();
    }
  }

  void bind(PeerNetwork peerNetwork) {
    network.set(peerNetwork);
  }

  /** Replaces the listener for incoming messages and connection events. */
  public void listen(PeerListener newListener) {
    listener.set(newListener);
  }

  @Override
  public void onMessages(ReplicaId from, List<PeerMessage> messages, Runnable processed) {
    if (!from.rsm().equals(id.rsm())) {
      crossings.add(messages.stream().filter(PeerMessage.BundleMessage.class::isInstance).count());
    }
    listener.get().onMessages(from, messages, processed);
  }

  @Override
  public void onConnected(ReplicaId peer) {
    listener.get().onConnected(peer);
  }

  @Override
  public void onDisconnected(ReplicaId peer) {
    listener.get().onDisconnected(peer);
  }
}
