package dev.mallard.chain.etcd.share;

import dev.mallard.chain.etcd.EtcdClient;
import dev.mallard.chain.etcd.Key;
import dev.mallard.chain.etcd.KeyCursor;
import dev.mallard.chain.etcd.KeyRange;
import dev.mallard.chain.etcd.KeyValue;
import dev.mallard.chain.etcd.Transaction;
import dev.mallard.chain.generated.sharing.SharingProto;
import java.io.IOException;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * Restores the order of lock contenders when a mirror's standby cluster, the copy, becomes the
 * primary. An etcd lock or election is held by the contender whose key was created first. A copy
 * loses that order, because it applies several of the primary's revisions in one transaction, and
 * writes snapshots in key order. So before the leases are granted, the keys of contenders that are
 * out of order are deleted and recreated. After a crash, another call resumes the work.
 */
final class LockOrder {
  private LockOrder() {}

  /** A key of the form {@code NAME/LEASE}, and the revision in which the primary created it. */
  private record Contender(Key key, long createRevision) {}

  static void restore(Sharing sharing) throws IOException {
    Key prefix = Leases.prefix(sharing);
    Map<String, List<Contender>> locks = new HashMap<>();
    KeyCursor notes =
        new KeyCursor(sharing.etcd(), List.of(KeyRange.below(prefix)), EtcdClient.NOW);
    while (notes.hasNext()) {
      KeyValue stored = notes.take();
      SharingProto.LeaseNote note = Leases.read(stored);
      Key key = stored.key().after(prefix);
      lockOf(key, note.getLease())
          .filter(lock -> note.getCreateRevision() != 0)
          .ifPresent(lock ->
              locks
                  .computeIfAbsent(lock, first -> new ArrayList<>())
                  .add(new Contender(key, note.getCreateRevision())));
    }
    for (List<Contender> queue : locks.values()) {
      queue.sort(Comparator.comparingLong(Contender::createRevision));
      long lastCreateRevision = 0;
      for (int i = 0; queue.size() > 1 && i < queue.size(); i++) {
        lastCreateRevision =
            createAfter(sharing.etcd(), queue.get(i).key(), prefix, lastCreateRevision);
      }
    }
  }

  /**
   * Returns the lock's name if the key ends with its lease id. etcd's own client writes the id in
   * hexadecimal; some other clients use decimal.
   */
  private static Optional<String> lockOf(Key key, long lease) {
    return Stream.of(Long.toString(lease, 16), Long.toString(lease))
        .filter(key.chars()::endsWith)
        .map(id -> key.chars().substring(0, key.size() - id.length()))
        .findFirst();
  }

  /**
   * Recreates a contender's key unless it was created after revision {@code lastCreateRevision}.
   * Returns the key's resulting creation revision, or {@code lastCreateRevision} if the key no
   * longer contends for the lock.
   */
  private static long createAfter(EtcdClient etcd, Key key, Key prefix, long lastCreateRevision)
      throws IOException {
    Key noteKey = prefix.plus(key);
    EtcdClient.Reading read = etcd.read(key, noteKey);
    Optional<KeyValue> pair = read.get(key);
    if (read.get(noteKey).isEmpty()) {
      return lastCreateRevision;
    }
    SharingProto.LeaseNote note = Leases.read(read.get(noteKey).get());
    long noteRevision = read.revisionOf(noteKey);
    if (!note.hasMovedValue()) {
      if (pair.isEmpty() || pair.get().revision() != noteRevision) {
        return lastCreateRevision; // The key changed after its lease was recorded.
      }
      if (pair.get().createRevision() > lastCreateRevision) {
        return pair.get().createRevision();
      }
      SharingProto.LeaseNote.Builder moved =
          note.toBuilder().setMovedValue(Protos.of(pair.get().value()));
      note = moved.build();
      noteRevision =
          commit(
              etcd,
              new Transaction()
                  .ifUnchanged(key, noteRevision)
                  .put(noteKey, Protos.bytes(moved))
                  .delete(KeyRange.of(key)));
    }
    return commit(
        etcd,
        new Transaction()
            .ifUnchanged(noteKey, noteRevision)
            .put(noteKey, Protos.bytes(note.toBuilder().clearMovedValue()))
            .put(key, Protos.bytes(note.getMovedValue())));
  }

  private static long commit(EtcdClient etcd, Transaction writes) throws IOException {
    return etcd.commit(writes)
        .orElseThrow(
            () -> new IOException("a lock was modified concurrently: run this command again"));
  }
}
