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
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import org.apache.tuweni.bytes.Bytes;

/**
 * Defers leases on a mirror's copy. Keys never expire on the copy: when a lease expires on the
 * primary, the deletions are replicated. For each leased key, the copy stores a note with the
 * lease's id and TTL, and it grants the leases when it is promoted. The leases keep their ids, so
 * that clients can keep renewing them after a failover.
 */
final class Leases {
  private static final int PAGE_KEYS = 64;

  /** The longest TTL that etcd grants. */
  private static final long SECONDS_MAX = 9_000_000_000L;

  private Leases() {}

  static Key prefix(Sharing sharing) {
    return sharing.key("leases/");
  }

  /**
   * Encodes the note that a copy stores in place of a key's lease: the lease's id and TTL, and the
   * key's creation revision. The note is written in the same revision as its key, and is valid
   * until the key changes again.
   */
  static Bytes note(Change change) {
    return Protos.bytes(
        SharingProto.LeaseNote.newBuilder()
            .setLease(change.lease())
            .setSeconds(change.leaseSeconds())
            .setCreateRevision(change.createRevision()));
  }

  static SharingProto.LeaseNote read(KeyValue note) {
    return Protos.parse(SharingProto.LeaseNote.parser(), note.value());
  }

  /**
   * Grants, each with its full TTL, the leases that the cluster only recorded while it was a copy,
   * and attaches their keys. After a crash, another call resumes the work.
   */
  static void grant(Sharing sharing) throws IOException {
    Key prefix = prefix(sharing);
    EtcdClient etcd = sharing.etcd();
    KeyCursor notes = new KeyCursor(etcd, List.of(KeyRange.below(prefix)), EtcdClient.NOW);
    while (notes.hasNext()) {
      Map<Long, Long> seconds = new HashMap<>();
      Transaction writes = new Transaction();
      for (int i = 0; i < PAGE_KEYS && notes.hasNext(); i++) {
        KeyValue note = notes.take();
        Key key = note.key().after(prefix);
        long lease = read(note).getLease();
        seconds.put(lease, read(note).getSeconds());
        writes
            .nest(new Transaction().ifUnchanged(key, note.revision()).attach(key, lease))
            .delete(KeyRange.of(note.key()));
      }
      for (Map.Entry<Long, Long> lease : seconds.entrySet()) {
        grant(etcd, lease.getKey(), lease.getValue());
      }
      etcd.commit(writes);
    }
  }

  private static void grant(EtcdClient etcd, long lease, long seconds) throws IOException {
    try {
      etcd.grant(lease, Math.clamp(seconds, 1, SECONDS_MAX));
    } catch (EtcdException e) {
      if (!e.says("lease already exists")) {
        throw e;
      }
      etcd.keepAlive(lease);
    }
  }
}
