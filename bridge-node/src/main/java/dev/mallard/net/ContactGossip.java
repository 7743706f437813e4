package dev.mallard.net;

import dev.mallard.limit.TokenBucket;
import dev.mallard.stake.ReplicaId;
import dev.mallard.wire.PeerMessage;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.concurrent.TimeUnit;
import java.util.function.BiConsumer;
import java.util.random.RandomGenerator;

/**
 * Decides which peers are told contacts ([EPOCH-6]). Telling every peer everything would cost a
 * starting network n³ contacts. So news go to a few random peers, and the whole book to a limited
 * number of new connections; the other peers get the book later, one at a time. Any thread.
 */
final class ContactGossip {
  /** Peers that hear news at once, and new connections that get the book at once. */
  static final int FAN_OUT = 8;

  static final long CATCH_UP_NANOS = TimeUnit.SECONDS.toNanos(10);
  private static final int BOOKS_PER_SECOND = 1;

  private final ReplicaId self;
  private final ContactBook book;
  private final BiConsumer<ReplicaId, PeerMessage> send;
  private final RandomGenerator random;
  private final TokenBucket books;

  /** Connected peers that were not told everything. */
  private final Set<ReplicaId> behind = new HashSet<>();

  private long caughtUpNanos;

  ContactGossip(
      ReplicaId self,
      ContactBook book,
      BiConsumer<ReplicaId, PeerMessage> send,
      RandomGenerator random,
      long nowNanos) {
    this.self = self;
    this.book = book;
    this.send = send;
    this.random = random;
    this.books = new TokenBucket(BOOKS_PER_SECOND, FAN_OUT, nowNanos);
    this.caughtUpNanos = nowNanos;
  }

  /** A peer always learns where this node is. */
  synchronized void onConnected(ReplicaId peer, long nowNanos) {
    if (books.isWithin(1, nowNanos)) {
      behind.remove(peer);
      tell(peer, book.all());
    } else {
      behind.add(peer);
      tell(peer, book.messages(List.of(self)));
    }
  }

  /** Passes on the contacts of validators that moved; this node's own goes to all peers. */
  synchronized void onSweep(List<ReplicaId> moved, List<ReplicaId> connected, long nowNanos) {
    if (!moved.isEmpty()) {
      List<PeerMessage> news = book.messages(moved);
      List<PeerMessage> own = moved.contains(self) ? book.messages(List.of(self)) : List.of();
      List<ReplicaId> peers = new ArrayList<>(connected);
      Collections.shuffle(peers, random);
      for (int i = 0; i < peers.size(); i++) {
        tell(peers.get(i), i < FAN_OUT ? news : own);
      }
      behind.addAll(peers.subList(Math.min(FAN_OUT, peers.size()), peers.size()));
    }
    if (nowNanos - caughtUpNanos >= CATCH_UP_NANOS) {
      caughtUpNanos = nowNanos;
      behind.retainAll(new HashSet<>(connected));
      if (!behind.isEmpty()) {
        ReplicaId peer = List.copyOf(behind).get(random.nextInt(behind.size()));
        behind.remove(peer);
        tell(peer, book.all());
      }
    }
  }

  private void tell(ReplicaId peer, List<PeerMessage> messages) {
    messages.forEach(message -> send.accept(peer, message));
  }
}
