package dev.mallard.picsou.internal.net;

import dev.mallard.picsou.internal.net.connection.PeerListener;
import dev.mallard.picsou.internal.wire.PeerMessage;
import dev.mallard.stake.ReplicaId;
import java.util.ArrayList;
import java.util.List;

/**
 * A listener that records messages and connection events. It marks messages as processed
 * immediately, unless {@link #hold} was called.
 */
public final class FakeListener implements PeerListener {
  record Arrived(ReplicaId from, PeerMessage message) {}

  private final List<Arrived> arrived = new ArrayList<>();
  private final List<String> events = new ArrayList<>();
  private final List<Runnable> held = new ArrayList<>();
  private boolean holding;

  @Override
  public synchronized void onMessages(
      ReplicaId from, List<PeerMessage> messages, Runnable processed) {
    messages.forEach(message -> arrived.add(new Arrived(from, message)));
    if (holding) {
      held.add(processed);
    } else {
      processed.run();
    }
  }

  @Override
  public synchronized void onConnected(ReplicaId peer) {
    events.add("up " + peer);
  }

  @Override
  public synchronized void onDisconnected(ReplicaId peer) {
    events.add("down " + peer);
  }

  /** Stops marking messages as processed, which causes backpressure. */
  public synchronized void hold() {
    holding = true;
  }

  /** Marks the held messages as processed, and stops holding further messages. */
  public void release() {
    List<Runnable> all;
    synchronized (this) {
      holding = false;
      all = List.copyOf(held);
      held.clear();
    }
    all.forEach(Runnable::run);
  }

  public synchronized List<PeerMessage> messages(ReplicaId from) {
    return arrived.stream().filter(a -> a.from.equals(from)).map(Arrived::message).toList();
  }

  public synchronized int count() {
    return arrived.size();
  }

  public synchronized List<String> events() {
    return List.copyOf(events);
  }
}
