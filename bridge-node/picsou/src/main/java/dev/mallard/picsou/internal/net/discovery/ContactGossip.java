package dev.mallard.picsou.internal.net.discovery;

import dev.mallard.picsou.internal.limit.TokenBucket;
import dev.mallard.picsou.internal.wire.PeerMessage;
import dev.mallard.stake.ReplicaId;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.concurrent.TimeUnit;
import java.util.function.BiConsumer;
import java.util.random.RandomGenerator;

/**
 * Decides which peers receive which contacts, the validators' signed network addresses ([EPOCH-6]).
 * Sending every contact to every peer would transmit n³ contacts in total when n nodes start.
 * Updates therefore go to a few random peers, and the whole address book goes to a limited number
 * of new connections. The remaining peers receive the address book later, one at a time.
 * Thread-safe.
 */
public final class ContactGossip {
  /**
   * The number of random peers to which a changed contact is forwarded immediately. It is also the
   * burst size of the rate limit on sending the whole address book to new connections.
   */
  static final int FAN_OUT = 8;

  /** Peers that have not received all contacts get them later, one peer per interval. */
  static final long CATCH_UP_NANOS = TimeUnit.SECONDS.toNanos(10);

  private static final int BOOKS_PER_SECOND = 1;

  private final ReplicaId self;
  private final AddressBook book;
  private final BiConsumer<ReplicaId, PeerMessage> send;
  private final RandomGenerator random;
  private final TokenBucket fullBookRate;

  /**
   * The peers that have not been sent every contact. Disconnected peers are removed every {@link
   * #CATCH_UP_NANOS}.
   */
  private final Set<ReplicaId> peersMissingContacts = new HashSet<>();

  private long caughtUpNanos;

  public ContactGossip(
      ReplicaId self,
      AddressBook book,
      BiConsumer<ReplicaId, PeerMessage> send,
      RandomGenerator random,
      long nowNanos) {
    this.self = self;
    this.book = book;
    this.send = send;
    this.random = random;
    this.fullBookRate = new TokenBucket(BOOKS_PER_SECOND, FAN_OUT, nowNanos);
    this.caughtUpNanos = nowNanos;
  }

  /**
   * Sends a newly connected peer the whole address book if the rate limit allows, and otherwise
   * only this node's contact.
   */
  public synchronized void onConnected(ReplicaId peer, long nowNanos) {
    if (fullBookRate.tryAcquire(1, nowNanos)) {
      peersMissingContacts.remove(peer);
      sendAll(peer, book.allMessages());
    } else {
      peersMissingContacts.add(peer);
      sendAll(peer, book.messages(List.of(self)));
    }
  }

  /**
   * Sends the contacts of the {@code moved} validators, whose address changed, to a few random
   * peers. If this node has moved, its contact goes to all connected peers. Every {@link
   * #CATCH_UP_NANOS}, also sends the whole address book to one peer that has not been sent every
   * contact.
   */
  public synchronized void onSweep(
      List<ReplicaId> moved, List<ReplicaId> connected, long nowNanos) {
    if (!moved.isEmpty()) {
      List<PeerMessage> updates = book.messages(moved);
      List<PeerMessage> own = moved.contains(self) ? book.messages(List.of(self)) : List.of();
      List<ReplicaId> peers = new ArrayList<>(connected);
      Collections.shuffle(peers, random);
      for (int i = 0; i < peers.size(); i++) {
        sendAll(peers.get(i), i < FAN_OUT ? updates : own);
      }
      peersMissingContacts.addAll(peers.subList(Math.min(FAN_OUT, peers.size()), peers.size()));
    }
    if (nowNanos - caughtUpNanos >= CATCH_UP_NANOS) {
      caughtUpNanos = nowNanos;
      peersMissingContacts.retainAll(new HashSet<>(connected));
      if (!peersMissingContacts.isEmpty()) {
        ReplicaId peer =
            List.copyOf(peersMissingContacts).get(random.nextInt(peersMissingContacts.size()));
        peersMissingContacts.remove(peer);
        sendAll(peer, book.allMessages());
      }
    }
  }

  private void sendAll(ReplicaId peer, List<PeerMessage> messages) {
    messages.forEach(message -> send.accept(peer, message));
  }
}
