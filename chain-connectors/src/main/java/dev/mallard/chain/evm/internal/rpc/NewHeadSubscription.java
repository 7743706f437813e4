package dev.mallard.chain.evm.internal.rpc;

import dev.mallard.chain.evm.RpcLimits;
import dev.mallard.chain.http.AddressFailover;
import dev.mallard.chain.http.ConnectionFailure;
import dev.mallard.chain.http.HostRoute;
import dev.mallard.chain.http.HttpEndpoint;
import dev.mallard.stake.Hash32;
import java.io.IOException;
import java.io.InterruptedIOException;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.WebSocket;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.Semaphore;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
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

  /**
   * The maximum length of a message, summed over its fragments. A longer message closes the
   * connection.
   */
  private static final int MESSAGE_CHARS_MAX = 1 << 18;

  private final URI url;
  private final AddressFailover addresses;
  private final RpcLimits limits;
  private final Consumer<Optional<Hash32>> onNewHead;
  private final Thread thread;
  private volatile boolean closed;

  NewHeadSubscription(
      URI url, HttpClient http, RpcLimits limits, Consumer<Optional<Hash32>> onNewHead) {
    this.url = url;
    this.addresses = new AddressFailover(url, http, limits.requestTimeout());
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
    int failuresInARow = 0;
    boolean hasWarned = false;
    while (!closed) {
      boolean wasSubscribed = false;
      try {
        Connection connection = addresses.call(this::connect);
        hasWarned = false;
        wasSubscribed = listen(connection.socket(), connection.session());
      } catch (InterruptedException | InterruptedIOException e) {
        return;
      } catch (IOException e) {
        Optional<String> misconfiguration =
            ConnectionFailure.misconfiguration(e, ConnectionFailure.RPC_CA_SETTING);
        LOG.atLevel(misconfiguration.isPresent() && !hasWarned ? Level.WARN : Level.DEBUG)
            .log(
                "no new-head notifications from {}: {}",
                HttpEndpoint.name(url),
                misconfiguration.orElse(e.getMessage()));
        hasWarned |= misconfiguration.isPresent();
      }
      failuresInARow = wasSubscribed ? 0 : failuresInARow + 1;
      Duration pause = RpcBackoff.delay(limits, failuresInARow);
      LOG.debug(
          "the new-head subscription at {} ended; reconnecting in {} ms, polling continues",
          HttpEndpoint.name(url),
          pause.toMillis());
      try {
        Thread.sleep(pause);
      } catch (InterruptedException e) {
        return;
      }
    }
  }

  private record Connection(WebSocket socket, Session session) {}

  private Connection connect(HostRoute route) throws IOException {
    WebSocket.Builder opening = route.webSocket(url).connectTimeout(limits.connectTimeout());
    HttpEndpoint.authorization(url)
        .ifPresent(value -> opening.header(HttpEndpoint.AUTHORIZATION, value));
    Session session = new Session();
    try {
      return new Connection(await(opening.buildAsync(route.uri(url), session)), session);
    } catch (ExecutionException | TimeoutException e) {
      throw new IOException(e);
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
      throw new InterruptedIOException("interrupted");
    }
  }

  /**
   * Subscribes and listens until the connection ends. Returns whether the server accepted the
   * subscription request.
   */
  private boolean listen(WebSocket socket, Session session) throws InterruptedException {
    try {
      RpcCall subscribe = new RpcCall("eth_subscribe", List.of("newHeads"));
      byte[] text = new JsonRpcWire().encode(List.of(subscribe));
      await(socket.sendText(new String(text, StandardCharsets.UTF_8), true));
      while (!closed && session.isAlive(socket)) {
        LOG.trace("the connection to {} is alive", HttpEndpoint.name(url));
      }
    } catch (ExecutionException | TimeoutException e) {
      LOG.debug("no new-head notifications from {}: {}", HttpEndpoint.name(url), String.valueOf(e));
    } finally {
      socket.abort();
    }
    return session.subscribed;
  }

  private <T> T await(CompletableFuture<T> sending)
      throws InterruptedException, ExecutionException, TimeoutException {
    return sending.get(limits.requestTimeout().toMillis(), TimeUnit.MILLISECONDS);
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

  /**
   * The listener of one connection. Its callbacks record activity and forward notifications, and
   * never block.
   */
  private final class Session implements WebSocket.Listener {
    private final Semaphore activity = new Semaphore(0);
    private volatile boolean ended;
    private volatile boolean subscribed;
    private final StringBuilder message = new StringBuilder();

    /**
     * Waits for activity on the connection, and pings it after a long silence. Returns whether the
     * connection is still alive.
     */
    private boolean isAlive(WebSocket socket)
        throws InterruptedException, ExecutionException, TimeoutException {
      Duration responseTimeout = limits.requestTimeout();
      if (awaitActivity(responseTimeout.multipliedBy(SILENCE_FACTOR))) {
        return !ended;
      }
      await(socket.sendPing(ByteBuffer.allocate(0)));
      return awaitActivity(responseTimeout) && !ended;
    }

    private boolean awaitActivity(Duration limit) throws InterruptedException {
      boolean isActive = activity.tryAcquire(limit.toMillis(), TimeUnit.MILLISECONDS);
      activity.drainPermits();
      return isActive;
    }

    private void signalActivity() {
      if (activity.availablePermits() == 0) {
        activity.release();
      }
    }

    @Override
    public CompletionStage<?> onText(WebSocket socket, CharSequence data, boolean last) {
      if (message.length() + data.length() > MESSAGE_CHARS_MAX) {
        end(socket);
        return CompletableFuture.completedStage(null);
      }
      message.append(data);
      if (last) {
        String text = message.toString();
        message.setLength(0);
        signalActivity();
        if (subscribed) {
          onNewHead.accept(parseBlockHash(text));
        } else if (isRefusal(text)) {
          LOG.debug("{} refused the new-head subscription", HttpEndpoint.name(url));
          end(socket);
          return CompletableFuture.completedStage(null);
        } else {
          subscribed = true;
        }
      }
      socket.request(1);
      return CompletableFuture.completedStage(null);
    }

    @Override
    public CompletionStage<?> onPong(WebSocket socket, ByteBuffer message) {
      signalActivity();
      socket.request(1);
      return CompletableFuture.completedStage(null);
    }

    @Override
    public CompletionStage<?> onClose(WebSocket socket, int status, String reason) {
      end(socket);
      return CompletableFuture.completedStage(null);
    }

    @Override
    public void onError(WebSocket socket, Throwable error) {
      LOG.debug(
          "the new-head subscription at {} failed: {}",
          HttpEndpoint.name(url),
          String.valueOf(error));
      end(socket);
    }

    private void end(WebSocket socket) {
      ended = true;
      socket.abort();
      signalActivity();
    }
  }
}
