package dev.mallard.chain.cometbft;

import dev.mallard.chain.ChainHealth;
import dev.mallard.chain.ChainUnavailableException;
import java.io.IOException;
import java.net.URI;
import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicLong;
import java.util.stream.Collectors;

/**
 * Sends requests to a chain's CometBFT RPC endpoints, with failover. One honest endpoint is enough.
 * Thread-safe.
 */
final class CometNodes {
  private static final Duration SLOW_THRESHOLD = Duration.ofSeconds(1);

  /**
   * The length of an endpoint's backoff, as a multiple of the duration of its slow request. The
   * backoff counts from the start of that request. During it, the endpoint is queried only if no
   * other endpoint responds.
   */
  private static final int BACKOFF_FACTOR = 10;

  private final List<Node> nodes;
  private final InstantSource clock;

  /** A request to one endpoint, which throws if the response is missing or invalid. */
  interface Request<T> {
    T send(CometRpc rpc) throws IOException;
  }

  private static final class Node {
    final CometRpc rpc;
    final AtomicLong failures = new AtomicLong();
    volatile String lastError = "";
    volatile Instant backoffUntil = Instant.MIN;

    Node(URI url) {
      rpc = new CometRpc(url);
    }
  }

  CometNodes(List<URI> urls, InstantSource clock) {
    this.nodes = urls.stream().map(Node::new).toList();
    this.clock = clock;
  }

  /** Returns the first valid response. Use it for data that comes with a proof. */
  <T> T any(Request<T> request) throws ChainUnavailableException {
    return query(request, 1).getFirst();
  }

  /**
   * Sends the request to every endpoint and returns the valid responses, or throws if there is
   * none. Endpoints that were recently slow are queried only if no other endpoint responds. Use
   * this method where a Byzantine endpoint could withhold data.
   */
  <T> List<T> all(Request<T> request) throws ChainUnavailableException {
    return query(request, nodes.size());
  }

  private <T> List<T> query(Request<T> request, int responsesMax) throws ChainUnavailableException {
    List<T> responses = new ArrayList<>();
    List<Node> backedOff = new ArrayList<>();
    for (Node node : nodes) {
      if (clock.instant().isBefore(node.backoffUntil)) {
        backedOff.add(node);
      } else if (responses.size() < responsesMax) {
        query(node, request).ifPresent(responses::add);
      }
    }
    for (Node node : backedOff) {
      if (responses.isEmpty()) {
        query(node, request).ifPresent(responses::add);
      }
    }
    if (responses.isEmpty()) {
      throw new ChainUnavailableException(
          "no valid response from chain.abci-urls: "
              + nodes.stream()
                  .map(node -> node.rpc + ": " + node.lastError)
                  .collect(Collectors.joining("; ")));
    }
    return responses;
  }

  private <T> Optional<T> query(Node node, Request<T> request) {
    Instant begin = clock.instant();
    try {
      T response = request.send(node.rpc);
      node.lastError = "";
      return Optional.of(response);
    } catch (IOException e) {
      node.failures.incrementAndGet();
      node.lastError = String.valueOf(e.getMessage());
      return Optional.empty();
    } finally {
      Duration took = Duration.between(begin, clock.instant());
      if (took.compareTo(SLOW_THRESHOLD) > 0) {
        node.backoffUntil = begin.plus(took.multipliedBy(BACKOFF_FACTOR));
      }
    }
  }

  ChainHealth health() {
    return new ChainHealth(
        nodes.stream()
            .map(node ->
                new ChainHealth.Endpoint(
                    node.rpc.toString(),
                    node.lastError.isEmpty(),
                    node.failures.get(),
                    node.lastError))
            .toList(),
        0);
  }
}
