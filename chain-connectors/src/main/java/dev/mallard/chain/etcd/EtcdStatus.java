package dev.mallard.chain.etcd;

import java.util.List;

/**
 * An etcd member's version, storage usage and alarms.
 *
 * @param version the etcd version, such as {@code 3.6.16}
 * @param revision the latest revision that the member has applied
 * @param dbBytes the size of the database file, which the quota limits
 * @param inUseBytes the size that the file would have after defragmentation
 * @param quotaBytes the quota; 0 if unknown, {@link Long#MAX_VALUE} if disabled
 * @param alarms the distinct alarms of the whole cluster, such as {@code NOSPACE}
 */
public record EtcdStatus(
    String version,
    long memberId,
    long revision,
    long dbBytes,
    long inUseBytes,
    long quotaBytes,
    List<String> alarms) {
  public EtcdStatus {
    alarms = List.copyOf(alarms);
  }
}
