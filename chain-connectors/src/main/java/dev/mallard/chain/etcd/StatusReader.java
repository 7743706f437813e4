package dev.mallard.chain.etcd;

import dev.mallard.chain.generated.etcd.AlarmRequest;
import dev.mallard.chain.generated.etcd.MemberListRequest;
import dev.mallard.chain.generated.etcd.StatusRequest;
import dev.mallard.chain.generated.etcd.StatusResponse;
import java.io.IOException;
import java.util.List;
import java.util.regex.Pattern;

/**
 * Assembles an {@link EtcdStatus} from the gRPC API or the metrics page, depending on what the
 * member's etcd version exposes. Thread-safe.
 */
final class StatusReader {
  /**
   * Extracts an alarm's name from an error string in etcd's status response. This avoids etcd's
   * call for listing alarms, which writes to the cluster's Raft log.
   */
  private static final Pattern ALARM = Pattern.compile("alarm:(\\w+)");

  private static final String QUOTA = "etcd_server_quota_backend_bytes";

  private final GrpcChannel channel;
  private final EtcdAccess access;
  private volatile Quota cachedQuota = new Quota(0, 0);

  /**
   * A quota that is cached for one connection. The quota changes only when etcd restarts, which
   * closes the connection.
   */
  private record Quota(long connection, long bytes) {}

  StatusReader(GrpcChannel channel, EtcdAccess access) {
    this.channel = channel;
    this.access = access;
  }

  EtcdStatus read(EtcdClient etcd) throws IOException {
    StatusResponse status;
    try {
      status = etcd.call(EtcdMethod.STATUS, StatusRequest.getDefaultInstance());
    } catch (EtcdException e) {
      if (!e.says(EtcdException.DENIED)) {
        throw e;
      }
      return readWithoutRoot(etcd, e);
    }
    return new EtcdStatus(
        status.getVersion(),
        status.getHeader().getMemberId(),
        status.getHeader().getRevision(),
        status.getDbSize(),
        status.getDbSizeInUse(),
        limit(status.getDbSizeQuota() == 0 ? quotaFromMetrics() : status.getDbSizeQuota()),
        status.getErrorsList().stream()
            .flatMap(error -> ALARM.matcher(error).results())
            .map(alarm -> alarm.group(1))
            .distinct()
            .toList());
  }

  /**
   * Reads the status from the metrics page and unprivileged calls. Early releases of etcd 3.6 allow
   * the status call only for role root.
   */
  private EtcdStatus readWithoutRoot(EtcdClient etcd, EtcdException denied) throws IOException {
    MemberMetrics metrics = MemberMetrics.fetch(channel.name(), access);
    if (metrics.version().isEmpty()) {
      throw denied;
    }
    List<String> alarms =
        etcd.call(EtcdMethod.ALARM, AlarmRequest.getDefaultInstance()).getAlarmsList().stream()
            .map(alarm -> alarm.getAlarm().name())
            .distinct()
            .toList();
    return new EtcdStatus(
        metrics.version(),
        etcd.call(EtcdMethod.MEMBER_LIST, MemberListRequest.getDefaultInstance())
            .getHeader()
            .getMemberId(),
        etcd.read().revision(),
        metrics.gauge("etcd_mvcc_db_total_size_in_bytes"),
        metrics.gauge("etcd_mvcc_db_total_size_in_use_in_bytes"),
        limit(metrics.gauge(QUOTA)),
        alarms);
  }

  private long quotaFromMetrics() throws IOException {
    Quota quota = cachedQuota;
    long connection = channel.connectionsMade();
    if (quota.bytes() == 0 || quota.connection() != connection) {
      quota = new Quota(connection, MemberMetrics.fetch(channel.name(), access).gauge(QUOTA));
      cachedQuota = quota;
    }
    return quota.bytes();
  }

  private static long limit(long quota) {
    return quota < 0 ? Long.MAX_VALUE : quota;
  }
}
