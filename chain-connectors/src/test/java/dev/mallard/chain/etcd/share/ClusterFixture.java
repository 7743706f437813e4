package dev.mallard.chain.etcd.share;

import static org.junit.jupiter.api.Assertions.assertInstanceOf;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.mallard.chain.Delivery;
import dev.mallard.chain.OutboxCursor;
import dev.mallard.chain.OutboxRead;
import dev.mallard.chain.Submission;
import dev.mallard.chain.etcd.EtcdClient;
import dev.mallard.chain.etcd.EtcdLedger;
import dev.mallard.chain.etcd.EtcdMember;
import dev.mallard.chain.etcd.EtcdMembers;
import dev.mallard.chain.etcd.Key;
import dev.mallard.chain.etcd.KeyRange;
import dev.mallard.chain.etcd.KeyValue;
import dev.mallard.chain.etcd.Transaction;
import dev.mallard.chain.ledger.LedgerConnector;
import dev.mallard.chain.ledger.LedgerDesk;
import dev.mallard.chain.ledger.PayloadStore;
import dev.mallard.stake.BridgeAddress;
import dev.mallard.stake.Epoch;
import dev.mallard.stake.Hash32;
import dev.mallard.stake.RsmId;
import dev.mallard.stake.StreamId;
import dev.mallard.stake.registry.Endpoint;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import org.apache.tuweni.bytes.Bytes;

/**
 * A test fixture for one etcd cluster and the components of its bridge nodes, which tests drive
 * step by step.
 */
final class ClusterFixture implements AutoCloseable {
  private static final Duration NO_HEARTBEAT = Duration.ofDays(1_000);

  final EtcdMember member;
  final Sharing sharing;
  final EtcdClient etcd;
  final LedgerDesk ledgerClient;
  final LedgerConnector connector;
  final ChangeCapture capture;
  final StreamId outgoing;
  final Path payloads;
  Instant now;
  OutboxCursor cursor;
  long bundles;

  /** Creates the fixture, and deletes all existing keys of the cluster. */
  ClusterFixture(EtcdMember member, long id, long other, Path payloads) throws IOException {
    this(member, id, other, payloads, /* isNew= */ true, Instant.now());
  }

  /** Opens a cluster that already has a ledger, with the clock at the given time. */
  static ClusterFixture resume(EtcdMember member, long id, long other, Path payloads, Instant time)
      throws IOException {
    return new ClusterFixture(member, id, other, payloads, /* isNew= */ false, time);
  }

  private ClusterFixture(
      EtcdMember member, long id, long other, Path payloads, boolean isNew, Instant time)
      throws IOException {
    this.member = member;
    now = time;
    EtcdLedger ledger = new EtcdLedger(member.url());
    etcd = ledger.member();
    if (isNew) {
      etcd.commit(new Transaction().delete(KeyRange.below(Key.EMPTY)));
    }
    BridgeAddress node = new RsmId(1_000_000 + id).asAddress();
    this.payloads = payloads;
    ledgerClient =
        new LedgerDesk(
            new RsmId(id),
            ledger,
            () -> now,
            Optional.of(new PayloadStore(payloads, node, id % 2 == 0)));
    if (isNew) {
      ledgerClient.name(Map.of(node, "host:1"));
    }
    sharing = new Sharing(ledger, ledgerClient, new RsmId(other));
    connector =
        new LedgerConnector(
            ledgerClient,
            Optional.of(new Applier(ledger, ledgerClient)),
            node,
            NO_HEARTBEAT,
            NO_HEARTBEAT);
    capture = new ChangeCapture(sharing);
    outgoing = new StreamId(ledgerClient.rsm(), sharing.other());
    cursor = connector.start(outgoing);
    upgrade();
  }

  /**
   * Registers this cluster's bridge node as able to read ledger blocks of format version 2, which
   * may hold a payload's digest instead of the payload.
   */
  void upgrade() throws IOException {
    new EtcdMembers(sharing.ledger(), ledgerClient)
        .register(
            new RsmId(1_000_000 + ledgerClient.rsm().value()).asAddress(), new Endpoint("host", 1));
  }

  /**
   * Makes the node's registration look like that of an older release, which cannot read ledger
   * blocks that hold a payload's digest instead of the payload.
   */
  void downgrade() throws IOException {
    delete("mallard/formats/");
  }

  /**
   * Returns a delivery for the next ledger block that has outgoing entries, or empty if there is
   * none.
   */
  Optional<Delivery> nextDelivery() throws IOException {
    while (cursor.count() < ledgerClient.link(sharing.other()).sent().count()) {
      OutboxCursor before = cursor;
      OutboxRead.Progress read =
          (OutboxRead.Progress)
              connector.readOutbox(outgoing, cursor, connector.heads().finalized(), 1);
      cursor = read.next();
      if (!read.blocks().isEmpty()) {
        bundles++;
        return Optional.of(
            new Delivery(
                outgoing,
                bundles - 1,
                before.acc(),
                read.blocks().getFirst().entries(),
                Epoch.FIRST,
                bundles,
                Hash32.ZERO,
                Bytes.EMPTY,
                Bytes.EMPTY));
      }
    }
    return Optional.empty();
  }

  /**
   * Delivers the next block with outgoing entries to the other cluster. Returns false if there is
   * none.
   */
  boolean relayTo(ClusterFixture other) throws IOException {
    Optional<Delivery> next = nextDelivery();
    if (next.isPresent()) {
      assertInstanceOf(Submission.Sent.class, other.submit(next.get()));
    }
    return next.isPresent();
  }

  /** Skips the blocks that the other cluster has accepted, as a restarted node does. */
  void skipAcceptedBy(ClusterFixture other) throws IOException {
    while (bundles < other.ledgerClient.link(ledgerClient.rsm()).accepted().bundles()) {
      assertTrue(nextDelivery().isPresent());
    }
  }

  /** Advances the clocks and relays messages until neither cluster has anything to send. */
  void settleWith(ClusterFixture other) throws IOException {
    for (int i = 0; i < 2; i++) {
      // Snapshots are rate-limited, so one that is requested in the first pass may be sent only
      // in the second, after the clocks have advanced.
      now = now.plus(Duration.ofHours(1));
      other.now = now;
      exchangeWith(other);
    }
  }

  void exchangeWith(ClusterFixture other) throws IOException {
    for (int round = 0; round < 1_000; round++) {
      List<Boolean> moved =
          List.of(
              capture.step() == ChangeCapture.StepResult.MORE,
              other.capture.step() == ChangeCapture.StepResult.MORE,
              relayTo(other),
              other.relayTo(this));
      if (!moved.contains(true)) {
        return;
      }
    }
    throw new AssertionError("messages go back and forth forever");
  }

  Submission submit(Delivery delivery) throws IOException {
    return connector.submitter(delivery.stream()).submit(delivery);
  }

  void put(String key, String value) throws IOException {
    etcd.commit(new Transaction().put(Key.of(key), value));
  }

  void delete(String prefix) throws IOException {
    etcd.commit(new Transaction().delete(KeyRange.below(Key.of(prefix))));
  }

  KeyValue get(String key) throws IOException {
    return etcd.get(Key.of(key)).orElseThrow();
  }

  /**
   * Returns the values under a prefix, by their keys without the prefix. The bridge's own keys are
   * excluded.
   */
  Map<String, String> keys(String prefix) throws IOException {
    Map<String, String> keys = new TreeMap<>();
    for (KeyRange range : sharing.shareable(KeyRange.below(Key.of(prefix)))) {
      EtcdClient.Reading all = etcd.range(range, 100_000, EtcdClient.NOW);
      assertTrue(all.isAll());
      all.found()
          .forEach((key, pair) -> keys.put(key.after(Key.of(prefix)).toString(), pair.text()));
    }
    return keys;
  }

  /**
   * Stops watching etcd for changes and compacts its whole history, to simulate a compaction while
   * no bridge node is running.
   */
  void compact() throws IOException {
    capture.close();
    long revision = etcd.commit(new Transaction().put(Key.of("mallard/tick"), "")).orElseThrow();
    etcd.compact(revision);
  }

  SharingStatus status() throws IOException {
    return SharingStatus.of(sharing, 1_000);
  }

  @Override
  public void close() {
    capture.close();
    connector.close();
  }
}
