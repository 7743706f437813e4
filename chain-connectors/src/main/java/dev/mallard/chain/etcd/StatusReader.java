package dev.mallard.chain.etcd;

import dev.mallard.chain.generated.etcd.AlarmRequest;
import dev.mallard.chain.generated.etcd.MemberListRequest;
import dev.mallard.chain.generated.etcd.StatusRequest;
import dev.mallard.chain.generated.etcd.StatusResponse;
import dev.mallard.chain.http.HttpEndpoint;
import dev.mallard.chain.http.HttpTransport;
import java.io.IOException;
import java.net.URI;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import javax.net.ssl.SSLContext;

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

  /**
   * An etcd member's {@code /metrics} page, which supplies values that the gRPC API does not
   * expose. Reading it needs no authentication.
   */
  record MemberMetrics(String page) {
    private static final Duration TIMEOUT = Duration.ofSeconds(3);
    private static final int PAGE_BYTES_MAX = 4 << 20;

    /**
     * Fetches the page. Returns an empty page if the request fails, for example because the member
     * serves its metrics on another port or does not respond in time.
     */
    static MemberMetrics fetch(String origin, EtcdAccess access) throws IOException {
      Optional<SSLContext> tls =
          origin.startsWith("https:") ? Optional.of(access.tls().context()) : Optional.empty();
      // The gRPC connections to the same member do not use a proxy either.
      try (HttpTransport http = HttpTransport.trusting(tls::orElseThrow, "cacert").withoutProxy()) {
        HttpEndpoint member = new HttpEndpoint(URI.create(origin), http, TIMEOUT, PAGE_BYTES_MAX);
        return new MemberMetrics(new String(member.get("/metrics"), StandardCharsets.UTF_8));
      } catch (IOException unavailable) {
        return new MemberMetrics("");
      }
    }

    /** Returns the value of a gauge without labels, or 0 if the page lacks it. */
    long gauge(String name) {
      return find(name + " (-?\\d+(\\.\\d+)?(e\\+\\d+)?)$")
          .map(value -> (long) Double.parseDouble(value))
          .orElse(0L);
    }

    /** Returns the etcd version, or an empty string if the page lacks it. */
    String version() {
      return find("etcd_server_version\\{server_version=\"([\\w.+-]+)\"").orElse("");
    }

    private Optional<String> find(String line) {
      Matcher found = Pattern.compile("^" + line, Pattern.MULTILINE).matcher(page);
      return found.find() ? Optional.of(found.group(1)) : Optional.empty();
    }
  }
}
