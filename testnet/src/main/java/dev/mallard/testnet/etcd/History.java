package dev.mallard.testnet.etcd;

import dev.mallard.chain.etcd.EtcdClient;
import dev.mallard.chain.etcd.EtcdWatch;
import dev.mallard.chain.etcd.Key;
import dev.mallard.chain.etcd.KeyRange;
import dev.mallard.chain.etcd.KeyValue;
import java.io.IOException;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.zip.CRC32C;
import org.apache.tuweni.bytes.Bytes;

/**
 * What has happened below a prefix, by etcd's own records.
 *
 * @param ends after how many writes each revision ends
 */
record History(List<Write> writes, Set<Integer> ends) {
  private static final int PAGE_KEYS = 1_000;

  /** A change of a key without its prefix: a checksum of its value, or -1 for a deletion. */
  record Write(Key key, long checksum) {
    static Write of(Key key, Bytes value, boolean isDeleted) {
      CRC32C checksum = new CRC32C();
      checksum.update(value.toArrayUnsafe());
      return new Write(key, isDeleted ? -1 : checksum.getValue());
    }

    private static Write of(KeyValue pair, Key prefix) {
      return of(pair.key().after(prefix), pair.value(), pair.isDeleted());
    }
  }

  /** Behind a revision, and until now. */
  static History of(EtcdCluster cluster, String below, long after) throws IOException {
    Key prefix = Key.of(below);
    History history = new History(new ArrayList<>(), new HashSet<>(Set.of(0)));
    long until = cluster.revision();
    try (EtcdWatch watch = cluster.client().watch(KeyRange.below(Key.EMPTY), after + 1)) {
      for (long done = after; done < until; ) {
        KeyValue change = watch.take();
        if (change.key().startsWith(prefix)) {
          history.writes.add(Write.of(change, prefix));
        }
        if (!watch.hasMoreOf(change.revision())) {
          done = change.revision();
          history.ends.add(history.writes.size());
        }
      }
    }
    return history;
  }

  /** What has come of it: the keys that are there now. */
  static List<Write> keys(EtcdCluster cluster, String below) throws IOException {
    Key prefix = Key.of(below);
    List<Write> keys = new ArrayList<>();
    KeyRange rest = KeyRange.below(prefix);
    while (true) {
      EtcdClient.Reading page = cluster.client().range(rest, PAGE_KEYS, EtcdClient.NOW);
      page.found().values().forEach(pair -> keys.add(Write.of(pair, prefix)));
      if (page.isAll()) {
        return keys;
      }
      rest = new KeyRange(page.found().lastKey().next(), rest.to());
    }
  }
}
