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
 * etcd's locks and elections belong to the contender whose key was created first. A copy merges
 * revisions, and writes a snapshot in the order of the keys. So before the leases begin, contenders
 * that are out of order are created again. After a crash it goes on where it was.
 */
final class LockOrder {
  private LockOrder() {}

  /** A key {@code NAME/LEASE}, and when the primary created it. */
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
      long last = 0;
      for (int i = 0; queue.size() > 1 && i < queue.size(); i++) {
        last = createAfter(sharing.etcd(), queue.get(i).key(), prefix, last);
      }
    }
  }

  /** etcd's own client ends the key with the lease in hexadecimal; some others write decimal. */
  private static Optional<String> lockOf(Key key, long lease) {
    return Stream.of(Long.toString(lease, 16), Long.toString(lease))
        .filter(key.chars()::endsWith)
        .map(id -> key.chars().substring(0, key.size() - id.length()))
        .findFirst();
  }

  /** Returns the latest creation of the queue so far. */
  private static long createAfter(EtcdClient etcd, Key key, Key prefix, long last)
      throws IOException {
    Key noteKey = prefix.plus(key);
    EtcdClient.Reading read = etcd.read(key, noteKey);
    Optional<KeyValue> pair = read.get(key);
    if (read.get(noteKey).isEmpty()) {
      return last;
    }
    SharingProto.LeaseNote note = Leases.read(read.get(noteKey).get());
    long noteAt = read.revisionOf(noteKey);
    if (!note.hasMovedValue()) {
      if (pair.isEmpty() || pair.get().revision() != noteAt) {
        return last; // the note has ended
      }
      if (pair.get().createRevision() > last) {
        return pair.get().createRevision();
      }
      SharingProto.LeaseNote.Builder moved =
          note.toBuilder().setMovedValue(Protos.of(pair.get().value()));
      note = moved.build();
      noteAt =
          commit(
              etcd,
              new Transaction()
                  .ifUnchanged(key, noteAt)
                  .put(noteKey, Protos.bytes(moved))
                  .delete(KeyRange.of(key)));
    }
    return commit(
        etcd,
        new Transaction()
            .ifUnchanged(noteKey, noteAt)
            .put(noteKey, Protos.bytes(note.toBuilder().clearMovedValue()))
            .put(key, Protos.bytes(note.getMovedValue())));
  }

  private static long commit(EtcdClient etcd, Transaction writes) throws IOException {
    return etcd.commit(writes)
        .orElseThrow(() -> new IOException("a lock has changed just now: run this again"));
  }
}
