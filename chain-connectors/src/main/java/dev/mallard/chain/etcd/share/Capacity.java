package dev.mallard.chain.etcd.share;

import dev.mallard.chain.etcd.EtcdStatus;
import dev.mallard.chain.ledger.LedgerMessage;
import java.util.Locale;
import java.util.Optional;

/** Compares an etcd member's storage usage with its quota. */
public record Capacity(EtcdStatus status) {
  /** etcd's default quota, which is assumed if a member does not report its quota. */
  private static final long DEFAULT_QUOTA_BYTES = 2L << 30;

  private static final int USE_PERCENT_HEALTHY = 80;
  private static final int USE_PERCENT_MAX = 85;
  private static final int FILE_PERCENT_MAX = 97;

  /**
   * The free space to keep for the next outgoing payload, and for a few earlier ones, because the
   * file size that etcd reports lags behind its writes. With a small quota, this is more than the
   * margin that {@link #FILE_PERCENT_MAX} leaves.
   */
  private static final long HEADROOM_BYTES = 4L * LedgerMessage.PAYLOAD_BYTES_MAX;

  long quota() {
    return status.quotaBytes() == 0 ? DEFAULT_QUOTA_BYTES : status.quotaBytes();
  }

  long inUse() {
    return status.inUseBytes();
  }

  boolean hasNoSpaceAlarm() {
    return status.alarms().contains("NOSPACE");
  }

  /**
   * Returns whether the database file can grow by {@code moreBytes} and stay within the given
   * percentage of the quota. The quota limits the file, which only defragmentation shrinks.
   */
  boolean isFileWithin(int percent, long moreBytes) {
    return status.dbBytes() + moreBytes <= quota() / 100 * percent;
  }

  boolean isUseWithin(int percent, long moreBytes) {
    return inUse() + moreBytes <= quota() / 100 * percent;
  }

  /**
   * Returns whether the member is so close to its quota that the bridge must not store further
   * outgoing payloads in it.
   */
  boolean isNearlyFull() {
    return !isUseWithin(USE_PERCENT_MAX, 0) || !isFileWithin(FILE_PERCENT_MAX, HEADROOM_BYTES);
  }

  /**
   * Returns the member's alarm or shortage of space, if any.
   *
   * @param isSending whether the cluster sends changes. If so, space for outgoing payloads is
   *     required, even if the stream keeps only their digests in etcd
   */
  Optional<SharingStatus.Trouble> trouble(boolean isSending) {
    if (!status.alarms().isEmpty()) {
      return Optional.of(
          new SharingStatus.Trouble(
              "etcd has raised the alarm " + String.join(", ", status.alarms()) + "; " + this,
              hasNoSpaceAlarm()
                  ? "compact and defragment it or raise --quota-backend-bytes, then run `etcdctl"
                      + " alarm disarm`"
                  : "see `etcdctl alarm list`"));
    }
    return !isFileWithin(FILE_PERCENT_MAX, isSending ? HEADROOM_BYTES : 0)
            || !isUseWithin(USE_PERCENT_HEALTHY, 0)
        ? Optional.of(
            new SharingStatus.Trouble(
                "etcd is close to its quota: " + this,
                "compact and defragment it, or raise --quota-backend-bytes. A copy's nodes compact"
                    + " it if their user has role root"))
        : Optional.empty();
  }

  /** Returns the usage, file size and quota in human-readable form. */
  @Override
  public String toString() {
    return String.format(
        Locale.ROOT,
        "%,d MiB in use, a file of %,d MiB, %s",
        inUse() >> 20,
        status.dbBytes() >> 20,
        quota() == Long.MAX_VALUE
            ? "no quota"
            : String.format(Locale.ROOT, "a quota of %,d MiB", quota() >> 20));
  }
}
