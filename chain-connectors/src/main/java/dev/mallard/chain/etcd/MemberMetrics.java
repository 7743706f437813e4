package dev.mallard.chain.etcd;

import dev.mallard.chain.http.HttpEndpoint;
import dev.mallard.chain.http.HttpTransport;
import java.io.IOException;
import java.net.URI;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import javax.net.ssl.SSLContext;

/**
 * An etcd member's {@code /metrics} page, which supplies values that the gRPC API does not expose.
 * Reading it needs no authentication.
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
