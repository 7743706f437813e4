package dev.mallard.chain.etcd.share;

import dev.mallard.chain.etcd.EtcdClient;
import dev.mallard.chain.etcd.Key;
import java.io.IOException;
import java.util.HashMap;
import java.util.List;
import java.util.Map;

/**
 * Looks up the TTLs of the leases that outgoing changes name. Not thread-safe.
 *
 * <p>etcd keeps no history of leases, and a client may grant an id again with another TTL. So a
 * result is used only for changes that were made before it was looked up. It is then right unless
 * the lease has ended, in which case a later change has already deleted or detached the key.
 */
final class LeaseTtls {
  private static final int CACHE_MAX = 10_000;
  private static final int RETRIES_MAX = 3;

  private final EtcdClient etcd;
  private final Map<Long, Lookup> cache = new HashMap<>();

  /** A TTL that was read after the cluster had reached {@code revision}. */
  private record Lookup(long seconds, long revision) {}

  LeaseTtls(EtcdClient etcd) {
    this.etcd = etcd;
  }

  /**
   * Returns the TTL of the lease with which a key was written, or 0 if that lease has ended.
   *
   * @param written the revision of that write
   * @param reached a revision that the cluster has reached, no lower than {@code written}
   */
  long seconds(Key key, long lease, long written, long reached) throws IOException {
    Lookup known = cache.get(lease);
    if (known != null && known.revision() >= written) {
      return known.seconds();
    }
    long seconds = etcd.leaseSeconds(lease);
    // Retry if the lease seems to have ended while its key is unchanged, because a new or deposed
    // Raft leader may not know the lease yet. Reading the key waits for the current leader. If the
    // lease stays unknown, the result is 0, so that replication goes on.
    for (int retry = 0; seconds == 0 && retry < RETRIES_MAX && isUnchanged(key, written); retry++) {
      seconds = etcd.leaseSeconds(lease);
    }
    if (cache.size() >= CACHE_MAX) {
      cache.clear();
    }
    // If the lease was not found, cache that only for writes up to this one. The Raft leader may
    // have lagged, so a later write needs a new look-up.
    cache.put(lease, new Lookup(seconds, seconds == 0 ? written : reached));
    return seconds;
  }

  /**
   * Returns whether the key was last written in the given revision. If so, that write's lease has
   * not ended, because its end would have deleted the key.
   */
  boolean isUnchanged(Key key, long written) throws IOException {
    return etcd.read(List.of(), List.of(key), EtcdClient.NOW).revisionOf(key) == written;
  }
}
