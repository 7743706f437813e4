package dev.mallard.chain.etcd.share;

import dev.mallard.chain.etcd.EtcdClient;
import dev.mallard.chain.etcd.EtcdException;
import dev.mallard.chain.etcd.Key;
import dev.mallard.chain.etcd.KeyRange;
import dev.mallard.chain.etcd.KeyValue;
import dev.mallard.chain.etcd.Transaction;
import dev.mallard.chain.proto.ProtoMessage;
import dev.mallard.chain.proto.ProtoWriter;
import java.io.IOException;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;
import org.apache.tuweni.bytes.Bytes;

/**
 * On a copy no key ends by itself: when a lease ends on the primary, the deletions cross. The copy
 * notes which keys have a lease, and grants these when it is promoted. They keep their ids, so that
 * clients who switch over go on renewing them.
 */
final class Leases {
  private static final int PAGE_KEYS = 64;

  /** etcd grants no longer ones. */
  private static final long SECONDS_MAX = 9_000_000_000L;

  private Leases() {}

  static Key prefix(Sharing sharing) {
    return sharing.key("leases/");
  }

  /** It is written with its key, and counts until that changes again. */
  static Bytes note(Change change) {
    return new ProtoWriter().number(1, change.lease()).number(2, change.leaseSeconds()).toBytes();
  }

  /** Lets each begin, with its whole time. After a crash it goes on where it was. */
  static void grant(Sharing sharing) throws IOException {
    Key prefix = prefix(sharing);
    EtcdClient etcd = sharing.etcd();
    EtcdClient.Reading notes;
    do {
      notes = etcd.range(KeyRange.below(prefix), PAGE_KEYS, EtcdClient.NOW);
      Map<Long, List<KeyValue>> byLease =
          notes.found().values().stream()
              .collect(Collectors.groupingBy(note -> new ProtoMessage(note.value()).number(1)));
      for (Map.Entry<Long, List<KeyValue>> lease : byLease.entrySet()) {
        grant(
            etcd, lease.getKey(), new ProtoMessage(lease.getValue().getFirst().value()).number(2));
        Transaction writes = new Transaction();
        for (KeyValue note : lease.getValue()) {
          Key key = note.key().after(prefix);
          writes
              .nest(new Transaction().ifUnchanged(key, note.revision()).attach(key, lease.getKey()))
              .delete(KeyRange.of(note.key()));
        }
        etcd.commit(writes);
      }
    } while (!notes.isAll());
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
