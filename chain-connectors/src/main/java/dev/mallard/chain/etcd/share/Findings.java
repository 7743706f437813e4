package dev.mallard.chain.etcd.share;

import dev.mallard.chain.etcd.EtcdClient;
import dev.mallard.chain.etcd.Key;
import dev.mallard.chain.etcd.KeyRange;
import dev.mallard.chain.etcd.Transaction;
import dev.mallard.stake.RsmId;
import java.io.IOException;
import java.time.Instant;
import java.util.Map;
import java.util.NavigableMap;
import java.util.Objects;
import java.util.Optional;
import java.util.TreeMap;
import org.apache.tuweni.bytes.Bytes;

/**
 * Records findings: problems with shared keys that need an operator's attention, such as a rejected
 * change or a write conflict. Each key's latest finding is stored as text under {@code findings/}
 * until an operator dismisses it. Not thread-safe.
 */
final class Findings {
  private static final int KEY_BYTES_MAX = 512;
  private static final int VALUE_BYTES_SHOWN = 200;

  /**
   * The number of bytes to reserve in an etcd transaction for one problem report, including the key
   * under which it is stored.
   */
  static final int BYTES_MAX = 2_048;

  /** The maximum number of problem reports that {@link #commit} writes in one etcd transaction. */
  private static final int PER_TRANSACTION_MAX = 500;

  private final Sharing sharing;
  private final NavigableMap<Key, String> unwritten = new TreeMap<>();

  Findings(Sharing sharing) {
    this.sharing = sharing;
  }

  static Key prefix(Sharing sharing) {
    return sharing.key("findings/");
  }

  static long count(Sharing sharing) throws IOException {
    return sharing.etcd().range(KeyRange.below(prefix(sharing)), 1, EtcdClient.NOW).count();
  }

  void add(Key key, String description) {
    unwritten.put(
        prefix(sharing).plus(key.cut(KEY_BYTES_MAX)),
        Instant.ofEpochSecond(sharing.desk().clock().instant().getEpochSecond())
            + " "
            + description);
  }

  void addTooLong(Rules rules, Change change) {
    String limit =
        rules.kind() == Rules.Kind.CONTRACT
            ? "with its value " + ContractCodec.BYTES_MAX
            : "a value " + Change.VALUE_BYTES_MAX;
    add(
        rules.keysOf(change).from(),
        "too long to cross in revision "
            + change.revision()
            + ": a key has at most "
            + Change.KEY_BYTES_MAX
            + " bytes, and "
            + limit);
  }

  /**
   * Records a write conflict, in which the change that chain {@code loser} made in {@code revision}
   * was discarded. {@code lost} is the discarded value, or empty for a deletion.
   */
  void addConflict(Key key, RsmId loser, long revision, Optional<Bytes> lost) {
    String description =
        lost.map(value ->
                '"'
                    + Key.of(value).cut(VALUE_BYTES_SHOWN).toString()
                    + (value.size() > VALUE_BYTES_SHOWN ? "\"..." : "\""))
            .orElse("its deletion");
    add(
        key,
        "both sides changed it; revision "
            + revision
            + " of chain "
            + loser
            + " has lost: "
            + description);
  }

  void addTo(Transaction writes) {
    unwritten.forEach(writes::put);
    unwritten.clear();
  }

  void commit() throws IOException {
    while (!unwritten.isEmpty()) {
      Transaction writes = new Transaction();
      for (int i = 0; i < PER_TRANSACTION_MAX && !unwritten.isEmpty(); i++) {
        Map.Entry<Key, String> finding = Objects.requireNonNull(unwritten.pollFirstEntry());
        writes.put(finding.getKey(), finding.getValue());
      }
      sharing.etcd().commit(writes);
    }
  }
}
