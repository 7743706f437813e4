package dev.mallard.testnet.http;

import static dev.mallard.fixture.Waiter.waitFor;
import static java.nio.charset.StandardCharsets.US_ASCII;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.mallard.chain.http.CaFile;
import dev.mallard.chain.http.HeadersFile;
import dev.mallard.chain.http.ProxySetting;
import dev.mallard.chain.http.ServerTrust;
import dev.mallard.cli.client.NodeApi;
import dev.mallard.fixture.ScriptedServer;
import dev.mallard.fixture.ScriptedServer.Exchange;
import dev.mallard.fixture.ScriptedServer.Script;
import dev.mallard.fixture.TestPorts;
import dev.mallard.picsou.internal.sign.SignerUnavailableException;
import dev.mallard.testnet.mirror.CertificateAuthority;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.OutputStream;
import java.io.PrintWriter;
import java.io.StringWriter;
import java.net.InetAddress;
import java.net.URI;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Base64;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicReference;
import java.util.zip.GZIPOutputStream;
import javax.net.ServerSocketFactory;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/** Runs every HTTP client against real sockets, with a fault at each stage of an exchange. */
@Tag("system")
@Tag("G-4")
@Timeout(value = 3, unit = TimeUnit.MINUTES)
final class HttpConformanceTest {
  private static final Duration TIMEOUT = Duration.ofSeconds(30);
  private static final String PASSWORD = "pw-4f9a71c2";
  private static final String URL_KEY = "key-8b3e55d0";
  private static final String HEADER_KEY = "hdr-c61d07aa";
  private static final String PROXY_PASSWORD = "prx-2e90b7f4";
  private static final String LONG_HEAD = "HTTP/1.1 200 OK\r\nContent-Length: 500\r\n\r\n";
  private static final String CHUNKED_HEAD =
      "HTTP/1.1 200 OK\r\nTransfer-Encoding: chunked\r\n\r\n";

  /** What a server has written when it fails: nothing, or a part of the headers or the body. */
  private static final List<String> STAGES =
      List.of(
          "",
          "HTTP/1.1 200 OK\r\nContent-Le",
          LONG_HEAD,
          LONG_HEAD + "{",
          CHUNKED_HEAD + "1\r\n{\r\n");

  @TempDir private static Path folder = Path.of("");
  private static ServerSocketFactory trusted = ServerSocketFactory.getDefault();
  private static ServerSocketFactory untrusted = ServerSocketFactory.getDefault();
  private static Optional<CaFile> ca = Optional.empty();

  @BeforeAll
  static void trustAPrivateCa() throws Exception {
    CertificateAuthority own = new CertificateAuthority(folder.resolve("own"));
    CertificateAuthority other = new CertificateAuthority(folder.resolve("other"));
    trusted = own.context(own.issue("rpc", "CN=rpc", "rpc.test")).getServerSocketFactory();
    untrusted = other.context(other.issue("rpc", "CN=rpc")).getServerSocketFactory();
    ca = Optional.of(CaFile.read(own.file()));
    ServerTrust.addRpcCas(ca.get());
    // Loading the TLS classes could otherwise exceed the shortest deadline.
    try (ScriptedServer server = tls(trusted, Client.ALGOD::serve)) {
      call(Client.ALGOD, "https://127.0.0.1:" + server.port());
    }
  }

  @AfterEach
  void resetSettings() {
    HeadersFile.NONE.apply();
    ProxySetting.unset(System.getenv()).apply();
  }

  private static ScriptedServer tls(ServerSocketFactory sockets, Script script) throws IOException {
    return new ScriptedServer(sockets, InetAddress.getLoopbackAddress(), script);
  }

  private static String url(ScriptedServer server) {
    return "http://127.0.0.1:" + server.port();
  }

  private static void call(Client client, String url) throws IOException {
    client.call(URI.create(url), TIMEOUT, ca);
  }

  private static Exception failure(Client client, String url, Duration timeout) {
    Exception failure =
        assertThrows(Exception.class, () -> client.call(URI.create(url), timeout, ca), url);
    assertTrue(
        failure instanceof IOException || failure instanceof SignerUnavailableException,
        failure::toString);
    return failure;
  }

  private static void assertFails(Client client, String url, String reason) {
    String message = String.valueOf(failure(client, url, TIMEOUT).getMessage());
    assertTrue(message.contains(reason), message);
  }

  @ParameterizedTest
  @EnumSource
  void aRefusedConnectionIsNamed(Client client) {
    assertFails(client, "http://127.0.0.1:" + TestPorts.free(), "connection refused");
  }

  /** All cases run at once, because downloads have a fixed deadline of 20 seconds. */
  @Test
  void silenceAtAnyStageEndsTheExchangeAndClosesItsConnection() throws Exception {
    List<Future<?>> cases = new ArrayList<>();
    try (ExecutorService threads = Executors.newVirtualThreadPerTaskExecutor()) {
      for (Client client : Client.values()) {
        for (String written : STAGES) {
          Script silent =
              request -> {
                request.write(written);
                request.stall();
              };
          cases.add(threads.submit(() -> assertTimesOut(client, "http", silent)));
        }
        cases.add(threads.submit(() -> assertTimesOut(client, "http", HttpConformanceTest::drip)));
        // A server without TLS takes the client's greeting for an unfinished request.
        cases.add(threads.submit(() -> assertTimesOut(client, "https", Exchange::stall)));
      }
      for (Future<?> one : cases) {
        one.get();
      }
    }
  }

  private static void drip(Exchange request) throws IOException {
    request.write(CHUNKED_HEAD);
    while (true) {
      request.write("1\r\n \r\n");
      CompletableFuture.runAsync(
              () -> {}, CompletableFuture.delayedExecutor(100, TimeUnit.MILLISECONDS))
          .join();
    }
  }

  private static boolean assertTimesOut(Client client, String scheme, Script script)
      throws IOException {
    try (ScriptedServer server = new ScriptedServer(script)) {
      String url = scheme + "://127.0.0.1:" + server.port();
      String message = String.valueOf(failure(client, url, Duration.ofSeconds(3)).getMessage());
      assertTrue(message.matches(".*(no complete response within|timed out).*"), client + message);
      waitFor(client + " closes its connection", () -> server.openConnections() == 0);
      return true;
    }
  }

  @ParameterizedTest
  @EnumSource
  void aConnectionThatDropsAtAnyStageIsReplaced(Client client) throws IOException {
    for (String written : STAGES) {
      try (ScriptedServer server =
          new ScriptedServer(request -> {
            if (request.number() > 1) {
              client.serve(request);
            } else {
              request.write(written);
              request.socket().close();
            }
          })) {
        call(client, url(server));
        assertEquals(2, server.requests().size(), written);
      }
    }
  }

  @ParameterizedTest
  @EnumSource
  void anEndlessBodyIsCutOff(Client client) throws IOException {
    String chunk = "10000\r\n" + " ".repeat(0x10000) + "\r\n";
    try (ScriptedServer server =
        new ScriptedServer(request -> {
          request.write(CHUNKED_HEAD);
          while (true) {
            request.write(chunk);
          }
        })) {
      assertFails(client, url(server), "is longer than");
      waitFor("the client closes its connection", () -> server.openConnections() == 0);
    }
  }

  private static byte[] gzip(String text, int paddingBytes) throws IOException {
    ByteArrayOutputStream compressed = new ByteArrayOutputStream();
    try (OutputStream out = new GZIPOutputStream(compressed)) {
      out.write(text.getBytes(US_ASCII));
      out.write(new byte[paddingBytes]);
    }
    return compressed.toByteArray();
  }

  @ParameterizedTest
  @EnumSource(names = "WEB_SOCKET", mode = EnumSource.Mode.EXCLUDE)
  void gzipIsDecodedAndLimitedAfterwards(Client client) throws IOException {
    // The compressed data must be shorter than the client's limit, and the signer's is 1 KiB.
    byte[] bomb = gzip("", client == Client.SIGNER ? 100_000 : 33 << 20);
    try (ScriptedServer server =
        new ScriptedServer(request ->
            request.respond(
                200,
                request.number() == 1 ? gzip(client.validBody(request), 0) : bomb,
                "Content-Encoding: gzip"))) {
      call(client, url(server));
      assertFails(client, url(server), "is longer than");
    }
  }

  @ParameterizedTest
  @EnumSource
  void aShortRateLimitIsWaitedOut(Client client) throws IOException {
    try (ScriptedServer server =
        new ScriptedServer(request -> {
          if (request.number() > 1) {
            client.serve(request);
          } else {
            request.respond(429, "slow down");
          }
        })) {
      call(client, url(server));
      assertEquals(2, server.requests().size());
    }
  }

  @ParameterizedTest
  @EnumSource
  void nothingIsSentBeforeALongRetryAfter(Client client) throws IOException {
    try (ScriptedServer server =
        new ScriptedServer(request -> request.respond(429, "slow down", "Retry-After: 3000"))) {
      assertFails(client, url(server), client == Client.REST ? "rate limiting" : "429");
      assertEquals(1, server.requests().size());
    }
  }

  private static void sendHeaderKeyTo(String url) throws IOException {
    HeadersFile.read(
            Files.writeString(folder.resolve("headers"), url + " X-API-Key: " + HEADER_KEY))
        .apply();
  }

  private static String basic(String login) {
    return "Basic " + Base64.getEncoder().encodeToString(login.getBytes(US_ASCII));
  }

  @ParameterizedTest
  @EnumSource
  void credentialsAndHeadersGoOnlyToTheirServer(Client client) throws IOException {
    try (ScriptedServer own = new ScriptedServer(client::serve);
        ScriptedServer other = new ScriptedServer(client::serve)) {
      sendHeaderKeyTo(url(own));
      call(client, url(own).replace("//", "//ann:" + PASSWORD + "@"));
      call(client, url(other));
      assertEquals(HEADER_KEY, own.requests().getFirst().header("x-api-key"));
      assertEquals(basic("ann:" + PASSWORD), own.requests().getFirst().header("authorization"));
      assertEquals("", other.requests().getFirst().header("x-api-key"));
    }
  }

  @ParameterizedTest
  @EnumSource
  void anEchoedSecretIsNeverShownWhateverTheStatus(Client client) throws IOException {
    String login = basic("ann:" + PASSWORD).substring("Basic ".length());
    List<String> secrets = List.of(PASSWORD, URL_KEY, HEADER_KEY, login);
    AtomicReference<Script> script = new AtomicReference<>(Exchange::stall);
    try (ScriptedServer server = new ScriptedServer(request -> script.get().respond(request))) {
      sendHeaderKeyTo(url(server));
      String url = url(server).replace("//", "//ann:" + PASSWORD + "@") + "/?key=" + URL_KEY;
      for (Script echo : echoes(secrets)) {
        script.set(echo);
        StringWriter trace = new StringWriter();
        // A short timeout ends the retries of a node's client early.
        failure(client, url, Duration.ofMillis(client == Client.EVM_NODE ? 500 : 30_000))
            .printStackTrace(new PrintWriter(trace));
        String shown = trace.toString().toLowerCase(Locale.ROOT);
        for (String secret : secrets) {
          assertFalse(shown.contains(secret.substring(0, 6).toLowerCase(Locale.ROOT)), shown);
        }
      }
    }
  }

  /** Returns responses that quote the secrets in each form that a client might show. */
  private static List<Script> echoes(List<String> secrets) {
    // Repeat the secrets, so that a client that truncates the text at any length cuts through a
    // secret.
    String text = (String.join(" ", secrets) + " ").repeat(9);
    List<String> bodies =
        List.of(
            text,
            "{\"message\":\"" + text + "\"}",
            "{\"error\":{\"code\":-32000,\"message\":\"" + text + "\"}}",
            "{\"result\":\"" + text + "\"}");
    List<Script> scripts = new ArrayList<>();
    for (String body : bodies) {
      for (int status : List.of(200, 400, 401, 403, 404, 500)) {
        scripts.add(request -> request.respond(status, body));
      }
      scripts.add(request -> request.respond(429, body, "Retry-After: 3000"));
    }
    for (String body :
        List.of(
            "{\"error\":{\"message\":\"execution reverted: " + text + "\"}}",
            "{\"result\":\"" + text.replace(' ', ':') + "\"}")) {
      scripts.add(request -> request.respond(200, body));
    }
    scripts.add(request -> request.write(text + "\r\n\r\n"));
    scripts.add(
        request -> request.write("HTTP/1.1 200 OK\r\nContent-Length: " + text + "\r\n\r\n"));
    scripts.add(request -> request.write(CHUNKED_HEAD + text + "\r\n"));
    return scripts;
  }

  @ParameterizedTest
  @EnumSource
  void onlyThePrivateCaIsTrustedAndOnlyForItsHosts(Client client) throws IOException {
    try (ScriptedServer good = tls(trusted, client::serve);
        ScriptedServer bad = tls(untrusted, client::serve)) {
      call(client, "https://127.0.0.1:" + good.port());
      assertFails(client, "https://localhost:" + good.port(), "is for another host");
      assertFails(client, "https://127.0.0.1:" + bad.port(), "is not trusted");
      assertEquals(1, good.requests().size() + bad.requests().size());
    }
  }

  @ParameterizedTest
  @EnumSource
  void anIpv6AddressIsReached(Client client) throws IOException {
    InetAddress loopback = InetAddress.ofLiteral("::1");
    try (ScriptedServer server =
        new ScriptedServer(ServerSocketFactory.getDefault(), loopback, client::serve)) {
      call(client, "http://[::1]:" + server.port());
      assertEquals("[::1]:" + server.port(), server.requests().getFirst().header("host"));
    }
  }

  /** Starts a proxy with a password. It tunnels to the given port, and serves other requests. */
  private static ScriptedServer proxy(Client client, int port) throws IOException {
    return new ScriptedServer(request -> {
      if (!request.header("proxy-authorization").equals(basic("bob:" + PROXY_PASSWORD))) {
        request.respond(407, "", "Proxy-Authenticate: Basic");
      } else if (request.line().startsWith("CONNECT ")) {
        request.write("HTTP/1.1 200 OK\r\n\r\n");
        request.tunnelTo(port);
      } else {
        client.serve(request);
      }
    });
  }

  private static String login(ScriptedServer proxy, String password) {
    return url(proxy).replace("//", "//bob:" + password + "@");
  }

  @ParameterizedTest
  @EnumSource
  void httpsIsTunnelledThroughAProxyWithAPassword(Client client) throws IOException {
    try (ScriptedServer server = tls(trusted, client::serve);
        ScriptedServer proxy = proxy(client, server.port())) {
      ProxySetting.parse("env", Map.of("HTTPS_PROXY", login(proxy, PROXY_PASSWORD))).apply();
      call(client, "https://rpc.test");
      assertEquals("CONNECT rpc.test:443 HTTP/1.1", proxy.requests().getFirst().line());
      Exchange arrived = server.requests().getFirst();
      assertEquals("rpc.test", arrived.header("host"));
      assertEquals("gzip", arrived.header("accept-encoding"));
      assertEquals("", arrived.header("proxy-authorization"));

      assertFails(client, "https://other.test", "is for another host");
      ProxySetting.parse(login(proxy, "wrong"), Map.of()).apply();
      assertFails(client, "https://rpc.test", "the proxy needs a valid user and password");
      ProxySetting.parse("http://127.0.0.1:" + TestPorts.free(), Map.of()).apply();
      assertFails(client, "https://rpc.test", "connection refused (through the proxy");
    }
  }

  /** Downloads are left out, because they refuse plain HTTP beyond loopback. */
  @ParameterizedTest
  @EnumSource(names = "DOWNLOAD", mode = EnumSource.Mode.EXCLUDE)
  void plainHttpIsForwardedByAProxy(Client client) throws IOException {
    try (ScriptedServer server = new ScriptedServer(client::serve);
        ScriptedServer proxy = proxy(client, server.port())) {
      ProxySetting.parse(login(proxy, PROXY_PASSWORD), Map.of()).apply();
      call(client, "http://rpc.test:8545");
      String line = proxy.requests().getFirst().line();
      String target =
          client == Client.WEB_SOCKET ? "CONNECT rpc.test:8545 " : " http://rpc.test:8545/";
      assertTrue(line.contains(target), line);
      ProxySetting.parse(login(proxy, "wrong"), Map.of()).apply();
      assertFails(client, "http://rpc.test:8545", "the proxy needs a valid user and password");
    }
  }

  @ParameterizedTest
  @EnumSource
  void aFailureMentionsTheEnvironmentsUnusedProxy(Client client) {
    ProxySetting.unset(Map.of("https_proxy", "http://127.0.0.1:1")).apply();
    // The wildcard address reaches this machine, but does not count as loopback.
    assertFails(client, "https://0.0.0.0:" + TestPorts.free(), "HTTPS_PROXY is set");
  }

  @ParameterizedTest
  @EnumSource(names = {"EVM_COMMAND", "EVM_NODE", "ALGOD", "COMETBFT", "REST"})
  void anErrorIsParsedBeforeItsSecretsAreMasked(Client client) throws IOException {
    // The JSON escapes the slash. A client shows it unescaped only if it has parsed the body.
    String text = "\"no read\\/write for 2000\"";
    String body =
        "{\"error\":{\"code\":-32000,\"message\":"
            + text
            + "},\"message\":"
            + text
            + ",\"detail\":"
            + text
            + "}";
    try (ScriptedServer server = new ScriptedServer(request -> request.respond(500, body))) {
      HeadersFile.read(
              Files.writeString(folder.resolve("headers"), url(server) + " X-Tenant: 2000"))
          .apply();
      if (client == Client.REST) {
        assertEquals("no read/write for …", new NodeApi(url(server), TIMEOUT).notReadyReason());
      } else {
        assertFails(client, url(server), "no read/write for …");
      }
    }
  }
}
