package dev.mallard.picsou.internal.net.flow;

import dev.mallard.picsou.internal.buffer.Hold;
import dev.mallard.picsou.internal.buffer.PooledBytes;
import dev.mallard.picsou.internal.wire.PeerMessage;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.function.IntSupplier;
import org.jspecify.annotations.Nullable;

/**
 * The send queue of one peer. It is bounded in messages and bytes, and shares a {@link SendBudget}
 * with all other queues. It rejects messages while closed. Thread-safe.
 */
public final class OutboundQueue {
  private record Waiting(PeerMessage message, int sizeBytes, Hold body) {}

  /**
   * The messages of one frame.
   *
   * @param bodies the holds on their bundle bodies, which the writer of the frame takes over
   */
  public record Frame(List<PeerMessage> messages, List<Hold> bodies) {}

  private final ArrayDeque<Waiting> waiting = new ArrayDeque<>();

  /**
   * The messages of the frame that is being written, which still count against the {@link
   * SendBudget}.
   */
  private final List<Waiting> writing = new ArrayList<>();

  private final int messagesMax;
  private final IntSupplier bytesMax;
  private final SendBudget budget;
  private long queuedBytes;
  private long writingSinceNanos;
  private long evicted;

  /** The callback that closes a stalled connection, or null while the queue is closed. */
  private @Nullable Runnable onStalled;

  /**
   * Creates a closed queue.
   *
   * @param bytesMax supplies the queue's capacity, which changes with the number of peers
   */
  public OutboundQueue(int messagesMax, IntSupplier bytesMax, SendBudget budget) {
    this.messagesMax = messagesMax;
    this.bytesMax = bytesMax;
    this.budget = budget;
  }

  /**
   * Queues a message. Returns false if the queue is closed or full, or if the shared budget is
   * exhausted.
   */
  public boolean offer(PeerMessage message, int sizeBytes) {
    Hold body =
        message instanceof PeerMessage.BundleMessage sent
            ? PooledBytes.hold(sent.bundle().body().encoded())
            : Hold.NONE;
    synchronized (budget) {
      if (onStalled == null
          || waiting.size() >= messagesMax
          || queuedBytes + sizeBytes > bytesMax.getAsInt()
          || !budget.take(this, message, sizeBytes)) {
        body.release();
        return false;
      }
      waiting.add(new Waiting(message, sizeBytes, body));
      queuedBytes += sizeBytes;
      return true;
    }
  }

  /**
   * Removes and returns the next messages that fit into one frame, and at least one if the queue is
   * not empty. Call it only after the previous frame has been written, because it releases that
   * frame's memory.
   */
  public Frame takeFrame(int frameBytes, int frameMessagesMax) {
    synchronized (budget) {
      release(writing);
      List<PeerMessage> frame = new ArrayList<>();
      List<Hold> bodies = new ArrayList<>();
      int bytes = 0;
      Waiting next = waiting.peek();
      while (next != null
          && frame.size() < frameMessagesMax
          && (frame.isEmpty() || bytes + next.sizeBytes <= frameBytes)) {
        writing.add(waiting.remove());
        frame.add(next.message);
        bodies.add(next.body);
        bytes += next.sizeBytes;
        next = waiting.peek();
      }
      queuedBytes -= bytes;
      writingSinceNanos = System.nanoTime();
      return new Frame(frame, bodies);
    }
  }

  private void release(Collection<Waiting> messages) {
    messages.forEach(queued -> budget.release(queued.message, queued.sizeBytes));
    messages.clear();
  }

  /**
   * Drops the newest message to free memory for another queue. The caller must hold the {@link
   * SendBudget}'s lock.
   */
  void dropNewest() {
    Waiting newest = waiting.removeLast();
    queuedBytes -= newest.sizeBytes;
    evicted++;
    budget.release(newest.message, newest.sizeBytes);
  }

  /**
   * Closes the connection if it is still writing a frame that it started at or before {@code
   * sinceNanos}. The caller must hold the {@link SendBudget}'s lock.
   */
  void disconnectIfStalled(long sinceNanos) {
    if (onStalled != null && !writing.isEmpty() && writingSinceNanos - sinceNanos <= 0) {
      writingSinceNanos = System.nanoTime();
      onStalled.run();
    }
  }

  /**
   * Starts accepting messages.
   *
   * @param endConnection closes the connection if the peer stops reading while the {@link
   *     SendBudget} is exhausted; must not block
   */
  public void open(Runnable endConnection) {
    synchronized (budget) {
      onStalled = endConnection;
      budget.join(this);
    }
  }

  /**
   * Closes the queue and discards its messages. Returns the number of messages that were still
   * waiting.
   */
  public int close() {
    synchronized (budget) {
      int discarded = waiting.size();
      release(waiting);
      release(writing);
      queuedBytes = 0;
      onStalled = null;
      budget.leave(this);
      return discarded;
    }
  }

  public long queuedBytes() {
    synchronized (budget) {
      return queuedBytes;
    }
  }

  /** Returns the number of messages that were dropped to free memory for other queues. */
  public long evicted() {
    synchronized (budget) {
      return evicted;
    }
  }
}
