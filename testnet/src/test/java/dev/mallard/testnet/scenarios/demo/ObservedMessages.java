package dev.mallard.testnet.scenarios.demo;

import dev.mallard.picsou.internal.c3b.ack.PhiList;
import dev.mallard.picsou.internal.c3b.stream.Attestation;
import dev.mallard.picsou.internal.c3b.stream.BundleHeader;
import dev.mallard.picsou.internal.net.connection.PeerListener;
import dev.mallard.picsou.internal.wire.PeerMessage;
import dev.mallard.stake.ReplicaId;
import dev.mallard.stake.RsmId;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.NavigableSet;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.concurrent.locks.Condition;
import java.util.concurrent.locks.ReentrantLock;

/**
 * Records the statements (attestations, acks and bundles) that nodes have sent to the {@link
 * ObserverPeers}, across node restarts. This class is thread-safe.
 */
public final class ObservedMessages {
  private final ReentrantLock lock = new ReentrantLock();
  private final Condition updated = lock.newCondition();
  private final Map<ReplicaId, NodeRecord> records = new HashMap<>();

  /** The kinds of new statement that a test can wait for. */
  public enum StatementKind {
    /** The node attests an outgoing bundle for the first time ([CERT-1]). */
    ATTESTED,
    /**
     * The node acknowledges or broadcasts an incoming bundle for the first time ([ACK-1],
     * [RECV-2]).
     */
    HELD
  }

  /**
   * A snapshot of all statements that one node has sent.
   *
   * @param acknowledged the highest cumulative ack
   * @param held the numbers of the bundles that its phi-lists and broadcasts showed as held
   * @param broadcast the headers of the incoming bundles that it broadcast, by number
   * @param attested its attestations of outgoing bundles, by number
   * @param sent the number of the highest outgoing bundle that it sent to the other chain
   * @param contradictions descriptions of conflicting statements about the same bundle
   */
  public record Statements(
      long acknowledged,
      NavigableSet<Long> held,
      NavigableMap<Long, BundleHeader> broadcast,
      NavigableMap<Long, Attestation> attested,
      long sent,
      List<String> contradictions) {}

  private static final class NodeRecord {
    private long acknowledged;
    private long sent;
    private final NavigableSet<Long> held = new TreeSet<>();
    private final NavigableMap<Long, BundleHeader> broadcast = new TreeMap<>();
    private final NavigableMap<Long, Attestation> attested = new TreeMap<>();
    private final List<String> contradictions = new ArrayList<>();

    /**
     * Returns the highest bundle number in the node's statements of the given kind, or 0 if there
     * are none.
     */
    private long newest(StatementKind kind) {
      return switch (kind) {
        case ATTESTED -> attested.isEmpty() ? 0 : attested.lastKey();
        case HELD -> Math.max(acknowledged, held.isEmpty() ? 0 : held.last());
      };
    }

    private void onMessage(ReplicaId sender, PeerMessage message) {
      switch (message) {
        case PeerMessage.AttestationMessage received ->
            onAttestation(received.signed().attestation());
        case PeerMessage.AckMessage reported -> onAck(reported.ack().cumulative(), reported.phi());
        case PeerMessage.BundleMessage sentBundle -> onBundle(sender, sentBundle.bundle().header());
        default -> {
          // Other messages are not recorded: tests check only a node's attestations, acks and
          // bundles.
        }
      }
    }

    private void onAttestation(Attestation statement) {
      keep(attested, statement.sequence(), statement);
    }

    private void onAck(long cumulative, PhiList phi) {
      acknowledged = Math.max(acknowledged, cumulative);
      for (int offset = 0; offset < phi.length(); offset++) {
        if (phi.isHeld(offset)) {
          held.add(cumulative + 1 + offset);
        }
      }
    }

    private void onBundle(ReplicaId sender, BundleHeader header) {
      if (header.stream().destination().equals(sender.rsm())) {
        held.add(header.sequence());
        keep(broadcast, header.sequence(), header);
      } else {
        sent = Math.max(sent, header.sequence());
      }
    }

    private <T> void keep(Map<Long, T> statements, long sequence, T statement) {
      T before = statements.putIfAbsent(sequence, statement);
      if (before != null && !before.equals(statement)) {
        contradictions.add("first " + before + ", then " + statement);
      }
    }
  }

  /** Returns a listener that records the messages that an observing peer receives. */
  PeerListener listener() {
    return new PeerListener() {
      @Override
      public void onMessages(ReplicaId from, List<PeerMessage> messages, Runnable processed) {
        recordMessages(from, messages);
        processed.run();
      }

      @Override
      public void onConnected(ReplicaId peer) {
        // A new connection needs no record, since only the peer's messages are checked.
      }

      @Override
      public void onDisconnected(ReplicaId peer) {
        // A peer's recorded statements remain after it disconnects.
      }
    };
  }

  private void recordMessages(ReplicaId from, List<PeerMessage> messages) {
    lock.lock();
    try {
      NodeRecord sender = records.computeIfAbsent(from, unknown -> new NodeRecord());
      messages.forEach(message -> sender.onMessage(from, message));
      updated.signalAll();
    } finally {
      lock.unlock();
    }
  }

  /**
   * Blocks until a node makes a statement of the given kind about a newer bundle than before, and
   * returns false on a timeout.
   *
   * @param beyond a bundle number that the new statement must also exceed
   */
  public boolean awaitNewStatement(
      ReplicaId sender, StatementKind kind, long beyond, Duration timeout)
      throws InterruptedException {
    lock.lock();
    try {
      long known = Math.max(beyond, newest(sender, kind));
      long left = timeout.toNanos();
      while (newest(sender, kind) <= known) {
        if (left <= 0) {
          return false;
        }
        left = updated.awaitNanos(left);
      }
      return true;
    } finally {
      lock.unlock();
    }
  }

  private long newest(ReplicaId sender, StatementKind kind) {
    NodeRecord statements = records.get(sender);
    return statements == null ? 0 : statements.newest(kind);
  }

  /** Returns the highest bundle number that any replica of the given source has attested. */
  public long highestAttested(RsmId source) {
    lock.lock();
    try {
      return records.keySet().stream()
          .filter(sender -> sender.rsm().equals(source))
          .mapToLong(replica -> newest(replica, StatementKind.ATTESTED))
          .max()
          .orElse(0);
    } finally {
      lock.unlock();
    }
  }

  /** Returns a snapshot of the statements that a node has sent so far. */
  public Statements statementsOf(ReplicaId sender) {
    lock.lock();
    try {
      NodeRecord all = records.computeIfAbsent(sender, unknown -> new NodeRecord());
      return new Statements(
          all.acknowledged,
          new TreeSet<>(all.held),
          new TreeMap<>(all.broadcast),
          new TreeMap<>(all.attested),
          all.sent,
          List.copyOf(all.contradictions));
    } finally {
      lock.unlock();
    }
  }
}
