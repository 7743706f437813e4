package dev.mallard.testnet.web;

import static dev.mallard.testnet.harness.Cli.mallard;
import static dev.mallard.testnet.harness.Result.assertContains;

import dev.mallard.fixture.InstalledPrograms;
import dev.mallard.fixture.TestPorts;
import dev.mallard.fixture.Waiter;
import dev.mallard.rest.ApiClient;
import dev.mallard.rest.follow.MessageFollower;
import dev.mallard.rest.model.MessageStatus;
import dev.mallard.testnet.app.MallardTestnet;
import dev.mallard.testnet.harness.node.JavaCommand;
import dev.mallard.testnet.harness.process.Checkout;
import dev.mallard.testnet.harness.process.ChildProcess;
import dev.mallard.testnet.harness.state.NetworkFolder;
import dev.mallard.testnet.mirror.CertificateAuthority;
import dev.mallard.testnet.scenarios.demo.forgery.WatcherProcess;
import io.vertx.core.json.JsonArray;
import java.io.IOException;
import java.net.http.HttpClient;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import javax.net.ssl.SSLContext;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.json.JsonMapper;

/**
 * Runs a public node and a watcher behind nginx, with the package's {@code nginx.conf}. Most
 * scenarios are in {@code bridge-node/web/test/nginx.test.mjs}.
 */
@Tag("system")
@Tag("daily")
final class NginxTest {
  private static final String TOKEN = "0123456789abcdef0123456789abcdef";
  private static final Duration TIMEOUT = Duration.ofMinutes(3);

  /** Keeps nginx in one process, and its files in the test's folder. */
  private static final String MAIN_CONFIG =
      """
      daemon off;
      master_process off;
      pid nginx.pid;
      error_log stderr;
      events {}
      http {
        access_log off;
        client_body_temp_path body;
        proxy_temp_path proxy;
        fastcgi_temp_path fastcgi;
        scgi_temp_path scgi;
        uwsgi_temp_path uwsgi;
        include mallard.conf;
      }
      """;

  @TempDir private Path temp;

  @Test
  void everyClientWorksWithTlsUnderASubPath() throws Exception {
    List<String> command =
        List.of(
            InstalledPrograms.find("nginx").toString(),
            "-e",
            "stderr",
            "-p",
            temp + "/",
            "-c",
            "nginx.conf");
    BrowserTests tests = new BrowserTests(temp);
    var ca = new CertificateAuthority(temp.resolve("ca"));
    var identity = ca.issue("nginx", "CN=nginx");
    Path token = Files.writeString(temp.resolve("api.token"), TOKEN);
    try {
      mallard("testnet up --stakes 1/1", "--dir", network()).succeeds();
      int nodePort = publishNode(token);
      try (WatcherProcess watcher = startWatcher(token)) {
        Waiter.waitForProcess(watcher.process()::logTail, TIMEOUT, watcher.api()::isLive);
        String origin = configureNginx(identity, nodePort, watcher.api().url());
        try (var nginx = ChildProcess.start("nginx", command, temp, temp.resolve("nginx.log"))) {
          // nginx writes this file after it has bound its port.
          Waiter.waitForProcess(
              nginx::logTail, TIMEOUT, () -> Files.exists(temp.resolve("nginx.pid")));
          tests.run(
              environment(origin, ca.file()),
              "node",
              "--test",
              "--test-reporter=spec",
              "test/nginx.test.mjs");
          followWithJavaClient(origin + "/bridge", ca.context(identity));
          String url = origin + "/bridge";
          mallard("message 31337-31338-1", "--node=" + url, "--rpc-ca-file=" + ca.file())
              .succeeds("executed", url);
        }
      }
    } finally {
      mallard("testnet down", "--dir", network()).succeeds();
    }
  }

  private String network() {
    return temp.resolve("network").toString();
  }

  /** Restarts the first node with a token and without allowed origins, and returns its port. */
  private int publishNode(Path token) throws IOException {
    Path state = new NetworkFolder(Path.of(network())).stateFile();
    JsonNode node = JsonMapper.shared().readTree(state).at("/sides/0/nodes/0");
    Path config = Path.of(node.path("config").asString());
    String settings =
        "public = true\ntrusted-proxies = ['127.0.0.1']\ntoken-file = '" + token + "'";
    copyReplacing(config, config, Map.of("allowed-origins = [\"*\"]", settings));
    String name = node.at("/process/name").asString();
    mallard("testnet kill", name, "--dir", network()).succeeds();
    mallard("testnet restart", name, "--dir", network()).succeeds();
    return node.path("restPort").asInt();
  }

  private WatcherProcess startWatcher(Path token) throws IOException {
    return WatcherProcess.start(
        temp.resolve("watcher"),
        Stream.of(31_337, 31_338).map(new NetworkFolder(Path.of(network()))::chainFile).toList(),
        List.of(
            "--dir=" + network(), "--api-token-file=" + token, "--api-trusted-proxies=127.0.0.1"),
        command -> ChildProcess.start("watcher", command, temp, temp.resolve("watcher.log")));
  }

  /** Changes only addresses and the certificate in the shipped file. Returns nginx's origin. */
  private String configureNginx(
      CertificateAuthority.Identity identity, int nodePort, String watcher) throws IOException {
    String address = "127.0.0.1:" + TestPorts.free();
    Files.writeString(temp.resolve("nginx.conf"), MAIN_CONFIG);
    copyReplacing(
        Checkout.find("bridge-node/src/main/package/nginx.conf").orElseThrow(),
        temp.resolve("mallard.conf"),
        Map.of(
            "listen 443",
            "listen " + address,
            "/etc/ssl/mallard/fullchain.pem",
            identity.certificateFile().toString(),
            "/etc/ssl/mallard/privkey.pem",
            identity.keyFile().toString(),
            ":8001/",
            ":" + nodePort + "/",
            "http://127.0.0.1:8002/",
            watcher + "/",
            "192.0.2.0/24",
            "127.0.0.1"));
    return "https://" + address;
  }

  private static void copyReplacing(Path from, Path to, Map<String, String> changes)
      throws IOException {
    String text = Files.readString(from);
    for (var change : changes.entrySet()) {
      assertContains(text, change.getKey());
      text = text.replace(change.getKey(), change.getValue());
    }
    Files.writeString(to, text);
  }

  private Map<String, String> environment(String origin, Path caFile) {
    List<String> mallard = JavaCommand.shippedJvm(temp);
    mallard.addAll(List.of("-XX:TieredStopAtLevel=1", MallardTestnet.class.getName()));
    return Map.of(
        "MALLARD_NETWORK", network(),
        "MALLARD_COMMAND", new JsonArray(mallard).encode(),
        "NGINX_ORIGIN", origin,
        "API_TOKEN", TOKEN,
        "NODE_EXTRA_CA_CERTS", caFile.toString());
  }

  private void followWithJavaClient(String url, SSLContext tls) throws Exception {
    ApiClient node =
        new ApiClient()
            .setHttpClientBuilder(HttpClient.newBuilder().sslContext(tls))
            .setReadTimeout(TIMEOUT);
    node.updateBaseUri(url);
    String id = Files.readString(temp.resolve("message-id"));
    var follower = new MessageFollower(List.of(node));
    Waiter.waitFor(
        "the delivery", TIMEOUT, () -> follower.now(id).getStatus() == MessageStatus.DELIVERED);
  }
}
