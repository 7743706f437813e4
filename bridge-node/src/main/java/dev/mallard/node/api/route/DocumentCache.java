package dev.mallard.node.api.route;

import dev.mallard.node.api.http.Exchange;
import dev.mallard.node.api.http.Operation;
import dev.mallard.node.api.http.Problem;
import dev.mallard.node.api.http.Response;
import dev.mallard.node.api.json.Json;
import dev.mallard.node.api.query.ChainQueries;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.Callable;
import org.jspecify.annotations.Nullable;

/**
 * Serves a JSON response that is built from chain reads, such as {@code /v1/deployment}. The
 * response is cached briefly, so that all clients share one read.
 */
final class DocumentCache {
  /**
   * How long a response is cached if all of its chain reads succeeded. A newly registered token can
   * take this long to appear in the API.
   */
  private static final long COMPLETE_TTL_NANOS = Duration.ofSeconds(15).toNanos();

  /** How long a response is cached if it may lack data because a chain could not be read. */
  private static final long INCOMPLETE_TTL_NANOS = Duration.ofSeconds(5).toNanos();

  private static final int WAITING_MAX = 256;

  private final Callable<Document> reader;
  private final ChainQueries queries;
  private final List<Exchange> waiting = new ArrayList<>();
  private @Nullable Response cached;
  private long expiresAtNanos;

  /**
   * The number of configuration reloads when the latest read began. A further reload invalidates
   * that read's result.
   */
  private long reloads;

  /**
   * A document read from the chains.
   *
   * @param body the value to serialize as JSON
   * @param isComplete false if a part may be missing
   */
  record Document(Object body, boolean isComplete) {}

  DocumentCache(Callable<Document> reader, ChainQueries queries) {
    this.reader = reader;
    this.queries = queries;
  }

  void send(Exchange exchange) {
    Response response = cached;
    if (!queries.checkChains(exchange)) {
      return;
    }
    if (response != null
        && reloads == queries.reloads()
        && System.nanoTime() - expiresAtNanos < 0) {
      exchange.writer().send(response);
    } else if (waiting.size() >= WAITING_MAX) {
      exchange.sendProblem(Problem.BUSY);
    } else {
      waiting.add(exchange);
      if (waiting.size() == 1) {
        read();
      }
    }
  }

  private void read() {
    cached = null;
    reloads = queries.reloads();
    queries.read(reader, this::onRead, problem -> respondToAll(Response.of(problem)));
  }

  private void onRead(Document document) {
    if (reloads != queries.reloads()) {
      read(); // Some of the waiting requests may have followed the reload.
      return;
    }
    Response response = Response.shared(Operation.JSON, Json.write(document.body()));
    cached = response;
    expiresAtNanos =
        System.nanoTime() + (document.isComplete() ? COMPLETE_TTL_NANOS : INCOMPLETE_TTL_NANOS);
    respondToAll(response);
  }

  private void respondToAll(Response response) {
    List<Exchange> all = List.copyOf(waiting);
    waiting.clear();
    all.forEach(exchange -> exchange.writer().send(response));
  }
}
