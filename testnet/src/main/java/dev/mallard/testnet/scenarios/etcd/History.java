package dev.mallard.testnet.scenarios.etcd;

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
 * The writes under a key prefix, read from etcd's revision history.
 *
 * @param revisionEnds the positions in {@code writes} at which a revision, and thus a transaction,
 *     ends
 */
record History(List<Write> writes, Set<Integer> revisionEnds) {
  private static final int PAGE_KEYS = 1_000;

  /**
   * One change to a key.
   *
   * @param key the key without its prefix
   * @param checksum the CRC32C of the value, or -1 for a deletion
   */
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

  /**
   * Reads the writes under a prefix from the revision that follows {@code after} up to the current
   * revision.
   */
  static History of(EtcdCluster cluster, String prefixText, long after) throws IOException {
    Key prefix = Key.of(prefixText);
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
          history.revisionEnds.add(history.writes.size());
        }
      }
    }
    return history;
  }

  /** Returns the keys that currently exist under a prefix, with the checksums of their values. */
  static List<Write> keys(EtcdCluster cluster, String prefixText) throws IOException {
    Key prefix = Key.of(prefixText);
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
