package dev.mallard.chain.etcd;

import dev.mallard.chain.http.HttpEndpoint;
import java.io.IOException;
import java.net.URI;
import java.net.http.HttpClient;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** A member's {@code /metrics} page, for what its gRPC API withholds. It needs no login. */
record MemberMetrics(String page) {
  private static final Duration TIMEOUT = Duration.ofSeconds(3);
  private static final int PAGE_BYTES_MAX = 4 << 20;

  /** Has no metrics if the member serves the page on another port, or not in time. */
  static MemberMetrics fetch(String origin, EtcdAccess access) throws IOException {
    HttpClient.Builder client = HttpEndpoint.client(TIMEOUT).proxy(HttpClient.Builder.NO_PROXY);
    if (origin.startsWith("https:")) {
      client.sslContext(access.tls().context());
    }
    try (HttpClient http = client.build()) {
      HttpEndpoint member = new HttpEndpoint(URI.create(origin), http, TIMEOUT, PAGE_BYTES_MAX);
      return new MemberMetrics(new String(member.get("/metrics"), StandardCharsets.UTF_8));
    } catch (IOException elsewhere) {
      return new MemberMetrics("");
    }
  }

  /** A gauge without labels; 0 if there is none. */
  long gauge(String name) {
    return find(name + " (-?\\d+(\\.\\d+)?(e\\+\\d+)?)$")
        .map(value -> (long) Double.parseDouble(value))
        .orElse(0L);
  }

  /** Empty if there is none. */
  String version() {
    return find("etcd_server_version\\{server_version=\"([\\w.+-]+)\"").orElse("");
  }

  private Optional<String> find(String line) {
    Matcher found = Pattern.compile("^" + line, Pattern.MULTILINE).matcher(page);
    return found.find() ? Optional.of(found.group(1)) : Optional.empty();
  }
}
