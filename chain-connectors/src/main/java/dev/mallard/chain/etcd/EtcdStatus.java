package dev.mallard.chain.etcd;

import java.util.List;

/**
 * How full a member is.
 *
 * @param version of etcd, such as {@code 3.6.16}
 * @param revision the newest that the member has applied
 * @param dbBytes the size of its database file, which the quota limits
 * @param inUseBytes what would be left of the file after defragmentation
 * @param quotaBytes 0 if unknown, {@link Long#MAX_VALUE} if the quota is disabled
 * @param alarms those of the whole cluster, each named once, such as {@code NOSPACE}
 */
public record EtcdStatus(
    String version,
    long memberId,
    long revision,
    long dbBytes,
    long inUseBytes,
    long quotaBytes,
    List<String> alarms) {
  /** Copies the list. */
  public EtcdStatus {
    alarms = List.copyOf(alarms);
  }
}
