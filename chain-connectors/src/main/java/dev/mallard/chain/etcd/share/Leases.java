package dev.mallard.chain.etcd.share;

import dev.mallard.chain.etcd.EtcdClient;
import dev.mallard.chain.etcd.Key;
import dev.mallard.chain.etcd.KeyRange;
import dev.mallard.chain.etcd.KeyValue;
import dev.mallard.chain.generated.sharing.SharingProto;
import java.io.IOException;
import org.apache.tuweni.bytes.Bytes;

/**
 * Defers etcd leases on a mirror's standby cluster, the copy. Keys never expire on the copy: when a
 * lease expires on the primary, the deletions are replicated. For each leased key, the copy stores
 * a note with the lease's id and TTL, and it grants the leases when it becomes the primary. The
 * leases keep their ids, so that clients can keep renewing them after a failover.
 */
final class Leases {
  private Leases() {}

  static Key prefix(Sharing sharing) {
    return sharing.key("leases/");
  }

  /**
   * Encodes the record that a mirror's standby cluster stores in place of a key's lease: the
   * lease's id and TTL, and the key's creation revision. The record is written in the same revision
   * as its key, and is valid until the key changes again.
   */
  static Bytes note(Change change) {
    return Protos.bytes(
        SharingProto.LeaseNote.newBuilder()
            .setLease(change.lease())
            .setSeconds(change.leaseSeconds())
            .setCreateRevision(change.createRevision())
            .setValueBytes(change.value().size()));
  }

  static SharingProto.LeaseNote read(KeyValue note) {
    return Protos.parse(SharingProto.LeaseNote.parser(), note.value());
  }

  static boolean hasNotes(Sharing sharing) throws IOException {
    return sharing.etcd().range(KeyRange.below(prefix(sharing)), 1, EtcdClient.NOW).count() > 0;
  }
}
