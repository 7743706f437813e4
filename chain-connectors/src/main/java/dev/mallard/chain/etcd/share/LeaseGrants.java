package dev.mallard.chain.etcd.share;

import dev.mallard.chain.etcd.EtcdClient;
import dev.mallard.chain.etcd.EtcdException;
import dev.mallard.chain.etcd.Key;
import dev.mallard.chain.etcd.KeyCursor;
import dev.mallard.chain.etcd.KeyRange;
import dev.mallard.chain.etcd.KeyValue;
import dev.mallard.chain.etcd.Transaction;
import dev.mallard.chain.generated.sharing.SharingProto;
import java.io.IOException;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Set;

/**
 * Creates the etcd leases when a mirror's standby cluster becomes the primary. Until then they were
 * only recorded ({@link Leases}). It grants each with its full TTL, and attaches its keys. After a
 * crash, another instance resumes the work.
 */
final class LeaseGrants {
  private static final int PAGE_KEYS = 64;

  /**
   * The most bytes of keys and values that one transaction attaches to leases. A limit on keys is
   * not enough, because attaching a key stores its value again.
   */
  private static final int PAGE_BYTES = 1 << 18;

  /** The longest TTL that etcd grants. */
  private static final long SECONDS_MAX = 9_000_000_000L;

  private final EtcdClient etcd;
  private final Key prefix;
  private final CopySpaceReclaimer space;
  private final Findings findings;
  private final Set<Long> granted = new HashSet<>();

  LeaseGrants(Sharing sharing) {
    this.etcd = sharing.etcd();
    this.prefix = Leases.prefix(sharing);
    this.space = new CopySpaceReclaimer(sharing.ledger());
    this.findings = new Findings(sharing);
  }

  void grantAll() throws IOException {
    KeyCursor notes = new KeyCursor(etcd, List.of(KeyRange.below(prefix)), EtcdClient.NOW);
    while (notes.hasNext()) {
      List<KeyValue> page = new ArrayList<>();
      FileGrowth growth = FileGrowth.NONE;
      while (page.size() < PAGE_KEYS && growth.entryBytes() < PAGE_BYTES && notes.hasNext()) {
        page.add(notes.take());
        growth =
            growth.plus(page.getLast().key().size() + Leases.read(page.getLast()).getValueBytes());
      }
      space.makeRoomToFinish(growth);
      attach(page);
    }
  }

  private void attach(List<KeyValue> notes) throws IOException {
    List<Key> keys = notes.stream().map(note -> note.key().after(prefix)).toList();
    EtcdClient.Reading current = etcd.read(List.of(), keys, EtcdClient.NOW);
    Set<Long> leases = new HashSet<>();
    Transaction writes = new Transaction();
    for (KeyValue stored : notes) {
      Key key = stored.key().after(prefix);
      SharingProto.LeaseNote note = Leases.read(stored);
      // Skip a key that was written again after its lease was recorded, because the record may
      // describe an earlier grant of that lease.
      if (current.revisionOf(key) == stored.revision()) {
        if (leases.add(note.getLease())) {
          grant(key, note);
        }
        writes.nest(
            new Transaction().ifUnchanged(key, stored.revision()).attach(key, note.getLease()));
      }
      writes.delete(KeyRange.of(stored.key()));
    }
    findings.addTo(writes);
    etcd.commit(writes);
  }

  /**
   * Grants a lease with its recorded id and TTL. If this cluster was once the primary, a lease with
   * that id may still exist, possibly with another TTL.
   */
  private void grant(Key key, SharingProto.LeaseNote note) throws IOException {
    long lease = note.getLease();
    long seconds = Math.clamp(note.getSeconds(), 1, SECONDS_MAX);
    boolean isFirst = granted.add(lease);
    try {
      etcd.grant(lease, seconds);
      if (!isFirst && note.getSeconds() != 0) {
        // The lease was granted earlier in this run, and has expired since. Report that, because
        // its owner can renew the new grant, and so would not notice the deleted keys.
        findings.add(
            key,
            "its lease "
                + Long.toHexString(lease)
                + " expired during the promotion, which deleted that lease's earlier keys");
      }
      return;
    } catch (EtcdException e) {
      if (!e.says("lease already exists")) {
        throw e;
      }
    }
    if (isFirst && etcd.leaseSeconds(lease) != seconds) {
      if (etcd.revokeIfUnused(lease)) {
        etcd.grant(lease, seconds);
      } else if (note.getSeconds() != 0) {
        findings.add(
            key,
            "its lease "
                + Long.toHexString(lease)
                + " had a TTL of "
                + seconds
                + " s, but other keys of this cluster use that id with another TTL");
      }
    }
    etcd.keepAlive(lease);
  }
}
