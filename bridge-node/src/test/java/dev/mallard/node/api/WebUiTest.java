package dev.mallard.node.api;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.mallard.config.MobileWallet;
import dev.mallard.config.NodeConfig;
import dev.mallard.config.TrustedProxies;
import dev.mallard.node.api.http.ApiLimits;
import dev.mallard.node.api.http.Client;
import dev.mallard.node.api.http.Request;
import dev.mallard.node.api.http.Response;
import dev.mallard.node.api.http.WebUi;
import io.vertx.core.MultiMap;
import io.vertx.core.http.HttpMethod;
import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.net.InetAddress;
import java.net.URI;
import java.net.http.HttpResponse;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.zip.GZIPInputStream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

final class WebUiTest {
  @SuppressWarnings("NullAway.Init")
  private RestFixture rest;

  @BeforeEach
  void start() throws IOException {
    rest = new RestFixture();
  }

  @AfterEach
  void stop() throws IOException {
    rest.close();
  }

  @Test
  void theRootServesTheWebUiWithSecurityHeaders() throws Exception {
    HttpResponse<String> index = rest.get("/", "Accept", "text/html");
    assertEquals(200, index.statusCode());
    assertTrue(index.body().contains("<title>Test page</title>"), index.body());
    assertEquals("text/html; charset=utf-8", header(index, "Content-Type"));
    assertTrue(header(index, "Content-Security-Policy").contains("connect-src 'self'"));
    assertTrue(header(index, "Content-Security-Policy").contains("frame-ancestors 'none'"));
    assertEquals("nosniff", header(index, "X-Content-Type-Options"));
    assertEquals("same-origin-allow-popups", header(index, "Cross-Origin-Opener-Policy"));
  }

  private static String header(HttpResponse<String> response, String name) {
    return response.headers().firstValue(name).orElseThrow();
  }

  @Test
  void aMatchingEtagReturnsNotModified() throws Exception {
    HttpResponse<String> first = rest.get("/assets/app.js");
    assertEquals("text/javascript; charset=utf-8", header(first, "Content-Type"));
    HttpResponse<String> again = rest.get("/assets/app.js", "If-None-Match", header(first, "ETag"));
    assertEquals(304, again.statusCode());
    assertEquals("", again.body());
    assertEquals(200, rest.get("/assets/app.js", "If-None-Match", "\"other\"").statusCode());
  }

  @Test
  void aClientThatAcceptsGzipGetsTheCompressedFile() throws Exception {
    String plain = rest.get("/assets/app.js").body();
    String response =
        rest.raw(
            "GET /assets/app.js HTTP/1.1\r\nHost: localhost\r\nAccept-Encoding: br, gzip\r\n\r\n");
    int body = response.indexOf("\r\n\r\n") + 4;
    assertTrue(response.substring(0, body).contains("Content-Encoding: gzip"), response);
    byte[] gzipped = response.substring(body).getBytes(StandardCharsets.ISO_8859_1);
    try (GZIPInputStream in = new GZIPInputStream(new ByteArrayInputStream(gzipped))) {
      assertEquals(plain, new String(in.readAllBytes(), StandardCharsets.UTF_8));
    }
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "/index.html",
        "/assets",
        "/assets/",
        "/assets/../index.html",
        "/assets/..%2findex.html",
        "/assets/app.js.gz",
        "/ApiServer.class"
      })
  void onlyTheWebUiFilesAreServed(String path) throws Exception {
    String response = rest.raw("GET " + path + " HTTP/1.1\r\nHost: localhost\r\n\r\n");
    assertTrue(response.startsWith("HTTP/1.1 404"), response);
  }

  @Test
  void aNodeWithoutTheWebUiReturnsNotFoundWithARemedy() throws IOException {
    WebUi none = WebUi.read("dev/mallard/nowhere/", List.of(), List.of());
    Response response = none.response(rootRequest());
    assertEquals(404, response.status());
    assertTrue(response.body().toString().contains("/openapi.yaml"));
    assertFalse(none.has("/assets/app.js"));
  }

  @Test
  void theWebUiMayConnectToTheOriginsOfItsRpcs() {
    List<URI> rpcs =
        List.of(
            URI.create("https://algod.example/a;script-src?b"),
            URI.create("http://127.0.0.1:4001"));
    assertEquals(
        "default-src 'self'; connect-src 'self' https://algod.example http://127.0.0.1:4001;"
            + " img-src 'self' data:; style-src 'self'; frame-ancestors 'none'",
        WebUi.read(RestFixture.WEB_UI_FOLDER, rpcs, List.of())
            .response(rootRequest())
            .headers()
            .get("Content-Security-Policy"));
  }

  @Test
  void onlyTheConfiguredWalletsAreOfferedAndAllowed() throws Exception {
    assertEquals("{}", rest.get("/wallets.json").body());
    List<MobileWallet> wallets =
        List.of(
            new MobileWallet(MobileWallet.Vendor.PERA, Optional.empty()),
            new MobileWallet(
                MobileWallet.Vendor.DEFLY, Optional.of(URI.create("https://a.example"))));
    var config =
        new NodeConfig.Api(
            "127.0.0.1",
            0,
            Optional.empty(),
            false,
            List.of(),
            List.of(),
            wallets,
            TrustedProxies.LOOPBACK);
    try (RestFixture allowing = new RestFixture(ApiLimits.defaults(), config)) {
      assertEquals(
          "{\"pera\":{},\"defly\":{\"relay\":\"https://a.example\"}}",
          allowing.get("/wallets.json").body());
      assertEquals(
          "default-src 'self'; connect-src 'self' https://wc.perawallet.app wss://*.perawallet.app"
              + " wss://a.example data:; img-src 'self' data:; style-src 'self' 'unsafe-inline';"
              + " form-action 'self'; base-uri 'none'; media-src"
              + " https://s3.amazonaws.com/wc.perawallet.app/audio.mp3; frame-ancestors 'none'",
          header(allowing.get("/"), "Content-Security-Policy"));
    }
  }

  private static Request rootRequest() {
    return new Request(
        Client.of(InetAddress.getLoopbackAddress()),
        /* isForwarded= */ false,
        HttpMethod.GET,
        "/",
        Map.of(),
        MultiMap.caseInsensitiveMultiMap());
  }
}
