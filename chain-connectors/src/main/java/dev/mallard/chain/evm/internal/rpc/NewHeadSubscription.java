package dev.mallard.chain.evm.internal.rpc;

import dev.mallard.chain.evm.RpcLimits;
import dev.mallard.chain.http.HttpEndpoint;
import dev.mallard.chain.http.HttpTransport;
import dev.mallard.chain.http.NoResponseException;
import dev.mallard.chain.http.WebSocketConnection;
import dev.mallard.stake.Hash32;
import java.io.IOException;
import java.io.InterruptedIOException;
import java.net.URI;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.function.Consumer;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import org.slf4j.event.Level;
import tools.jackson.core.JacksonException;
import tools.jackson.databind.json.JsonMapper;

/**
 * Subscribes to new-head notifications over a WebSocket. A notification is untrusted: it only
 * triggers a poll and suggests a block hash to query. A lost connection is reopened indefinitely,
 * with back-off, and so is one whose subscription the server refuses. A silent connection is
 * pinged, and closed if it does not respond. Runs on one virtual thread.
 */
final class NewHeadSubscription implements AutoCloseable {
  private static final Logger LOG = LoggerFactory.getLogger(NewHeadSubscription.class);

  /** The connection is pinged after it has been silent for this multiple of the request timeout. */
  private static final int SILENCE_FACTOR = 3;

  /** The maximum size of a message, summed over its fragments. A longer one ends the connection. */
  private static final int MESSAGE_BYTES_MAX = 1 << 18;

  private final HttpEndpoint endpoint;
  private final RpcLimits limits;
  private final Consumer<Optional<Hash32>> onNewHead;
  private final Thread thread;
  private volatile boolean closed;

  /** The number of connections since the server last accepted a subscription. */
  private int failuresInARow;

  private boolean hasWarned;

  NewHeadSubscription(
      URI url, HttpTransport http, RpcLimits limits, Consumer<Optional<Hash32>> onNewHead) {
    this.endpoint =
        new HttpEndpoint(url, http, limits.requestTimeout(), MESSAGE_BYTES_MAX)
            .throttled(limits.requestTimeout());
    this.limits = limits;
    this.onNewHead = onNewHead;
    this.thread = Thread.ofVirtual().name("new-heads").unstarted(this::run);
  }

  void start() {
    thread.start();
  }

  @Override
  public void close() {
    closed = true;
    thread.interrupt();
  }

  private void run() {
    while (!closed) {
      failuresInARow++;
      try (WebSocketConnection socket = connect()) {
        hasWarned = false;
        listen(socket);
      } catch (InterruptedIOException e) {
        return;
      } catch (IOException e) {
        log(e);
      } catch (RuntimeException e) {
        log(new IOException(endpoint.redact(e.toString())));
      }
      Duration pause = RpcBackoff.delay(limits, failuresInARow);
      LOG.debug(
          "the new-head subscription at {} ended; reconnecting in {} ms, polling continues",
          endpoint.name(),
          pause.toMillis());
      try {
        Thread.sleep(pause);
      } catch (InterruptedException e) {
        return;
      }
    }
  }

  /**
   * Logs a failed connection. A configuration error, which an operator must correct, is logged once
   * as a warning. All other failures are logged at debug level.
   */
  private void log(IOException failure) {
    boolean needsOperator =
        failure instanceof NoResponseException none
            && none.reason() == NoResponseException.Reason.MISCONFIGURED;
    LOG.atLevel(needsOperator && !hasWarned ? Level.WARN : Level.DEBUG)
        .log("no new-head notifications from {}: {}", endpoint.name(), failure.getMessage());
    hasWarned |= needsOperator;
  }

  WebSocketConnection connect() throws IOException {
    return endpoint.openWebSocket();
  }

  /** Requests notifications, and waits until the server accepts that. */
  void subscribe(WebSocketConnection socket) throws IOException {
    RpcCall subscribe = new RpcCall("eth_subscribe", List.of("newHeads"));
    socket.send(new String(new JsonRpcWire().encode(List.of(subscribe)), StandardCharsets.UTF_8));
    if (isRefusal(receive(socket))) {
      throw new IOException("it refused the subscription");
    }
  }

  String receive(WebSocketConnection socket) throws IOException {
    return socket.receive(limits.requestTimeout().multipliedBy(SILENCE_FACTOR));
  }

  /** Subscribes, and listens until the connection ends. */
  private void listen(WebSocketConnection socket) throws IOException {
    subscribe(socket);
    failuresInARow = 0;
    while (!closed) {
      onNewHead.accept(parseBlockHash(receive(socket)));
    }
  }

  /**
   * Returns the block hash in a new-head notification, or empty if the message has none. The hash
   * is untrusted.
   */
  static Optional<Hash32> parseBlockHash(String message) {
    try {
      RpcObject notification = new RpcObject(JsonMapper.shared().readTree(message));
      return Optional.of(notification.field("params").field("result").hash("hash"));
    } catch (JacksonException | EndpointFaultException noHead) {
      return Optional.empty();
    }
  }

  /** Returns whether the response to the subscription request is an error or is not JSON. */
  private static boolean isRefusal(String response) {
    try {
      return JsonMapper.shared().readTree(response).hasNonNull("error");
    } catch (JacksonException notJson) {
      return true;
    }
  }
}
