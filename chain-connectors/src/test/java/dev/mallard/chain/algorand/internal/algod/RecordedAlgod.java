package dev.mallard.chain.algorand.internal.algod;

import static org.junit.jupiter.api.Assertions.assertEquals;

import com.sun.net.httpserver.HttpExchange;
import com.sun.net.httpserver.HttpServer;
import dev.mallard.chain.algorand.internal.algod.Recording.Exchange;
import dev.mallard.chain.algorand.internal.algod.Recording.Request;
import dev.mallard.chain.algorand.internal.codec.Sha512t256;
import dev.mallard.chain.http.HttpEndpoint;
import dev.mallard.chain.http.HttpStatusException;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.URI;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.function.BiFunction;
import org.apache.tuweni.bytes.Bytes;
import org.jspecify.annotations.Nullable;

/**
 * A loopback server that records a real algod's responses, or replays them without algod.
 *
 * <p>Write a scenario once, against {@link #url()}. One test runs it after {@link #replay}. Another
 * one has the tag "clients", runs it after {@link #record}, and then calls {@link #save()}. {@code
 * AlgodRecordingTest} is an example. To record again, put algod and goal on the PATH and run:
 *
 * <pre>
 * ./mvnw test -Pclients -pl chain-connectors -am -Dmallard.record=true \
 *   -Dtest=AlgodRecordingTest -Dsurefire.failIfNoSpecifiedTests=false
 * </pre>
 *
 * <p>A request is matched by its step, method, path and body, so a replay fails if a transaction or
 * a program has changed. Equal requests get their responses in the recorded order, and then the
 * last one again. A scenario that polls should start a new {@link #step} whenever the chain
 * changes.
 */
public final class RecordedAlgod implements AutoCloseable {
  private static final String RECORD_PROPERTY = "mallard.record";

  private final String name;
  private final @Nullable HttpEndpoint upstream;
  private final Map<String, String> values;
  private final List<Exchange> exchanges;
  private final Map<Request, Integer> served = new HashMap<>();
  private final Set<Request> unknown = new LinkedHashSet<>();
  private final ExecutorService threads = Executors.newVirtualThreadPerTaskExecutor();
  private final HttpServer server;
  private volatile String step = "";
  private volatile BiFunction<String, Bytes, Bytes> tampering = (path, body) -> body;

  /** Computes a value with the help of the real algod. */
  public interface Source {
    String get() throws IOException;
  }

  private RecordedAlgod(String name, @Nullable HttpEndpoint upstream, Recording recording)
      throws IOException {
    this.name = name;
    this.upstream = upstream;
    this.values = new HashMap<>(recording.values());
    this.exchanges = new ArrayList<>(recording.exchanges());
    server = HttpServer.create(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0), 0);
    server.createContext("/", this::handle);
    server.setExecutor(threads);
    server.start();
  }

  /** Passes requests to an algod, such as {@link DevAlgod#http()}. The token is not recorded. */
  public static RecordedAlgod record(String name, HttpEndpoint algod) throws IOException {
    return new RecordedAlgod(name, algod, new Recording(Map.of(), List.of()));
  }

  public static RecordedAlgod replay(String name) throws IOException {
    return new RecordedAlgod(name, null, Recording.load(name));
  }

  /** Returns the server's URL, which needs no API token. */
  public URI url() {
    return URI.create("http://127.0.0.1:" + server.getAddress().getPort());
  }

  public Algod client() {
    return new Algod(url(), "", Duration.ofMinutes(2));
  }

  /**
   * Starts a part of the scenario that has its own responses. Steps can be replayed in any order.
   */
  public void step(String next) {
    step = next;
  }

  /**
   * Returns a value that the recording stores. Only a recording run calls the source, so it may
   * also prepare the chain directly.
   */
  public String value(String key, Source source) throws IOException {
    String fresh = upstream == null ? null : source.get();
    synchronized (this) {
      if (fresh != null) {
        values.put(key, fresh);
      }
      return Objects.requireNonNull(values.get(key), () -> name + " has no value " + key);
    }
  }

  /** Changes the bodies of later responses, given the path. The recording keeps the originals. */
  public void tamper(BiFunction<String, Bytes, Bytes> change) {
    tampering = change;
  }

  /** Replaces the recording's file, if the system property {@code mallard.record} is true. */
  public synchronized void save() throws IOException {
    if (upstream != null && Boolean.getBoolean(RECORD_PROPERTY)) {
      new Recording(values, exchanges).save(name);
    }
  }

  /** Stops the server, and fails if a request was not in the recording. */
  @Override
  public void close() {
    server.stop(0);
    threads.shutdownNow();
    synchronized (this) {
      assertEquals(
          Set.of(), unknown, name + " lacks requests: RecordedAlgod says how to record again");
    }
  }

  private void handle(HttpExchange http) throws IOException {
    try (http) {
      byte[] body = http.getRequestBody().readAllBytes();
      String hash = body.length == 0 ? "" : Sha512t256.hash("", Bytes.wrap(body)).toHexString();
      Request request =
          new Request(step, http.getRequestMethod(), http.getRequestURI().toString(), hash);
      Exchange exchange =
          upstream == null
              ? find(request)
              : add(forward(request, http.getRequestHeaders().getFirst("content-type"), body));
      Bytes response = tampering.apply(request.path(), exchange.bytes());
      http.sendResponseHeaders(exchange.status(), response.isEmpty() ? -1 : response.size());
      http.getResponseBody().write(response.toArrayUnsafe());
    }
  }

  private Exchange forward(Request request, String contentType, byte[] body) throws IOException {
    try {
      byte[] response =
          request.method().equals("POST")
              ? upstream.post(request.path(), contentType, body)
              : upstream.getOrThrow(request.path());
      return new Exchange(request, 200, Bytes.wrap(response).toBase64String());
    } catch (HttpStatusException e) {
      return failure(request, e.status(), e.body());
    }
  }

  private synchronized Exchange add(Exchange exchange) {
    exchanges.add(exchange);
    return exchange;
  }

  private synchronized Exchange find(Request request) {
    List<Exchange> matches =
        exchanges.stream().filter(each -> each.request().equals(request)).toList();
    if (matches.isEmpty()) {
      unknown.add(request);
      return failure(
          request, 501, name + " lacks this request: RecordedAlgod says how to record again");
    }
    return matches.get(Math.min(served.merge(request, 1, Integer::sum), matches.size()) - 1);
  }

  private static Exchange failure(Request request, int status, String body) {
    return new Exchange(
        request, status, Bytes.wrap(body.getBytes(StandardCharsets.UTF_8)).toBase64String());
  }
}
