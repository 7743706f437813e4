package dev.mallard.chain.etcd;

import java.util.List;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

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

  /**
   * Returns a warning if this etcd version has the bug by which a watch can omit a deletion at the
   * revision that is being compacted.
   */
  public Optional<String> versionWarning() {
    Matcher parts = Pattern.compile("3\\.([45])\\.(\\d{1,4})").matcher(version);
    if (!parts.lookingAt()) {
      return Optional.empty();
    }
    int fixed = parts.group(1).equals("4") ? 36 : 18;
    return Integer.parseInt(parts.group(2)) >= fixed
        ? Optional.empty()
        : Optional.of(
            "etcd "
                + parts.group()
                + " can omit a deletion from a watch during a compaction, and the other side then keeps"
                + " the key: upgrade to 3."
                + parts.group(1)
                + "."
                + fixed
                + " or later");
  }
}
