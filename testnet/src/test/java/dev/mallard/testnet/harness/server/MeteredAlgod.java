package dev.mallard.testnet.harness.server;

import com.sun.net.httpserver.HttpExchange;
import com.sun.net.httpserver.HttpServer;
import dev.mallard.chain.http.HttpEndpoint;
import dev.mallard.chain.http.HttpStatusException;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.URI;
import java.nio.charset.StandardCharsets;
import java.util.Map;
import java.util.TreeMap;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** A loopback proxy for a node's algod, which counts requests by route and can hide old blocks. */
public final class MeteredAlgod implements AutoCloseable {
  private static final Pattern BLOCK = Pattern.compile("/v2/blocks/([0-9]+)");

  public volatile long oldestBlock;

  private final Map<String, Integer> counts = new TreeMap<>();
  private final ExecutorService threads = Executors.newVirtualThreadPerTaskExecutor();
  private final HttpEndpoint algod;
  private final HttpServer server;

  public MeteredAlgod(HttpEndpoint algod) throws IOException {
    this.algod = algod;
    server = HttpServer.create(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0), 0);
    server.createContext("/", this::handle);
    server.setExecutor(threads);
    server.start();
  }

  public URI url() {
    return URI.create("http://127.0.0.1:" + server.getAddress().getPort());
  }

  /** Returns the requests since the last call. */
  public synchronized Map<String, Integer> takeCounts() {
    Map<String, Integer> taken = new TreeMap<>(counts);
    counts.clear();
    return taken;
  }

  @Override
  public void close() {
    server.stop(0);
    threads.shutdownNow();
  }

  private synchronized void count(String path) {
    counts.merge(path.replaceAll("/[0-9A-Z]+\\b", "/*"), 1, Integer::sum);
  }

  private void handle(HttpExchange exchange) throws IOException {
    count(exchange.getRequestURI().getPath());
    String request = exchange.getRequestURI().toString();
    Matcher block = BLOCK.matcher(request);
    if (block.lookingAt() && Long.parseLong(block.group(1)) < oldestBlock) {
      // Algod responds alike for a pruned block and a future one.
      request = block.replaceFirst("/v2/blocks/" + Integer.MAX_VALUE);
    }
    byte[] body = exchange.getRequestBody().readAllBytes();
    try {
      FaultyAlgod.respond(
          exchange, 200, body.length == 0 ? algod.getOrThrow(request) : algod.post(request, body));
    } catch (HttpStatusException e) {
      FaultyAlgod.respond(exchange, e.status(), e.body().getBytes(StandardCharsets.UTF_8));
    }
  }
}
