package dev.mallard.net;

import dev.mallard.wire.PeerMessage;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.function.IntSupplier;
import org.jspecify.annotations.Nullable;

/**
 * Messages that wait for one peer, bounded in number and bytes, and with all other queues by a
 * {@link SendBudget}. Takes none while closed. Any thread.
 */
final class OutboundQueue {
  private record Waiting(PeerMessage message, int sizeBytes) {}

  private final ArrayDeque<Waiting> waiting = new ArrayDeque<>();

  /** Of the frame that is being written; they still take memory. */
  private final List<Waiting> writing = new ArrayList<>();

  private final int messagesMax;
  private final IntSupplier bytesMax;
  private final SendBudget budget;
  private long queuedBytes;
  private long writingSinceNanos;
  private long evicted;

  /** Null while closed. */
  private @Nullable Runnable onStalled;

  /** {@code bytesMax} may change with the number of peers. */
  OutboundQueue(int messagesMax, IntSupplier bytesMax, SendBudget budget) {
    this.messagesMax = messagesMax;
    this.bytesMax = bytesMax;
    this.budget = budget;
  }

  /** False if there is no room or nobody to send to. */
  boolean offer(PeerMessage message, int sizeBytes) {
    synchronized (budget) {
      if (onStalled == null
          || waiting.size() >= messagesMax
          || queuedBytes + sizeBytes > bytesMax.getAsInt()
          || !budget.take(this, message, sizeBytes)) {
        return false;
      }
      waiting.add(new Waiting(message, sizeBytes));
      queuedBytes += sizeBytes;
      return true;
    }
  }

  /**
   * The next messages that fit a frame together, at least one if any waits. The previous frame has
   * been written.
   */
  List<PeerMessage> takeFrame(int frameBytes, int frameMessagesMax) {
    synchronized (budget) {
      release(writing);
      List<PeerMessage> frame = new ArrayList<>();
      int bytes = 0;
      Waiting next = waiting.peek();
      while (next != null
          && frame.size() < frameMessagesMax
          && (frame.isEmpty() || bytes + next.sizeBytes <= frameBytes)) {
        writing.add(waiting.remove());
        frame.add(next.message);
        bytes += next.sizeBytes;
        next = waiting.peek();
      }
      queuedBytes -= bytes;
      writingSinceNanos = System.nanoTime();
      return frame;
    }
  }

  private void release(Collection<Waiting> messages) {
    messages.forEach(one -> budget.release(one.message, one.sizeBytes));
    messages.clear();
  }

  /** Makes room for another queue; under the budget's monitor. */
  void dropNewest() {
    Waiting newest = waiting.removeLast();
    queuedBytes -= newest.sizeBytes;
    evicted++;
    budget.release(newest.message, newest.sizeBytes);
  }

  /** Ends the connection if its frame began by then; under the budget's monitor. */
  void giveWayIfStalled(long sinceNanos) {
    if (onStalled != null && !writing.isEmpty() && writingSinceNanos - sinceNanos <= 0) {
      writingSinceNanos = System.nanoTime();
      onStalled.run();
    }
  }

  /** Takes messages from now on; {@code endConnection} must return at once. */
  void open(Runnable endConnection) {
    synchronized (budget) {
      onStalled = endConnection;
      budget.join(this);
    }
  }

  /** Forgets what waits; returns how many messages that were. */
  int close() {
    synchronized (budget) {
      int forgotten = waiting.size();
      release(waiting);
      release(writing);
      queuedBytes = 0;
      onStalled = null;
      budget.leave(this);
      return forgotten;
    }
  }

  long queuedBytes() {
    synchronized (budget) {
      return queuedBytes;
    }
  }

  /** Messages that it lost to other queues. */
  long evicted() {
    synchronized (budget) {
      return evicted;
    }
  }
}
