package dev.mallard.testnet.signer;

import com.sun.net.httpserver.HttpExchange;
import com.sun.net.httpserver.HttpServer;
import io.vertx.core.json.JsonObject;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.URI;
import java.nio.charset.StandardCharsets;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Semaphore;
import java.util.concurrent.atomic.AtomicInteger;
import org.web3j.crypto.ECKeyPair;
import org.web3j.crypto.Sign;
import org.web3j.utils.Numeric;

/**
 * A Web3Signer stand-in, with a real HTTP server and a real key. It hashes the request's data,
 * signs the hash, and responds with r, s and v in hex.
 */
public final class FakeSigner implements AutoCloseable {
  private static final String PATH = "/api/v1/eth1/sign/";
  private static final int PUBLIC_KEY_BYTES = 64;
  private static final int PRIVATE_KEY_BYTES = 32;

  private final HttpServer server;
  private final URI url;
  private final ExecutorService threads = Executors.newVirtualThreadPerTaskExecutor();
  private final ECKeyPair key;
  private final Semaphore responsePermits = new Semaphore(Integer.MAX_VALUE);
  private final AtomicInteger signatures = new AtomicInteger();
  private volatile ECKeyPair signingKey;
  private volatile boolean isBodyWithheld;

  /**
   * Starts the server.
   *
   * @param port the port to listen on, or 0 for any free port
   */
  public FakeSigner(byte[] privateKey, int port) throws IOException {
    key = ECKeyPair.create(privateKey);
    signingKey = key;
    server = HttpServer.create(new InetSocketAddress(InetAddress.getLoopbackAddress(), port), 0);
    server.setExecutor(threads);
    server.createContext(PATH, this::handle);
    server.createContext("/api/v1/eth1/publicKeys", this::list);
    server.start();
    url = URI.create("http://127.0.0.1:" + server.getAddress().getPort());
  }

  /** Starts a new signer with the same key and port. This signer must have been closed. */
  public FakeSigner restart() throws IOException {
    return new FakeSigner(
        Numeric.toBytesPadded(key.getPrivateKey(), PRIVATE_KEY_BYTES), url.getPort());
  }

  public URI url() {
    return url;
  }

  /** Returns the public key in hex, which identifies the key in requests. */
  public String publicKey() {
    return Numeric.toHexStringWithPrefixZeroPadded(key.getPublicKey(), 2 * PUBLIC_KEY_BYTES);
  }

  /** Returns the number of signatures made so far. */
  public int signatures() {
    return signatures.get();
  }

  /** Makes the server sign with the given key instead of the requested one. */
  void signWith(byte[] privateKey) {
    signingKey = ECKeyPair.create(privateKey);
  }

  /** Makes the server accept requests without responding to them. */
  void stall() {
    responsePermits.drainPermits();
  }

  /** Sets whether new responses go silent, permanently, between their headers and their body. */
  public void withholdBodies(boolean isWithheld) {
    isBodyWithheld = isWithheld;
  }

  private void list(HttpExchange exchange) throws IOException {
    try (exchange) {
      byte[] keys = ("[\"" + publicKey() + "\"]").getBytes(StandardCharsets.US_ASCII);
      exchange.sendResponseHeaders(200, keys.length);
      exchange.getResponseBody().write(keys);
    }
  }

  private void handle(HttpExchange exchange) throws IOException {
    try (exchange) {
      String body = new String(exchange.getRequestBody().readAllBytes(), StandardCharsets.UTF_8);
      responsePermits.acquire();
      if (!exchange.getRequestURI().getPath().equals(PATH + publicKey())) {
        exchange.sendResponseHeaders(404, -1);
        return;
      }
      byte[] data = Numeric.hexStringToByteArray(new JsonObject(body).getString("data"));
      Sign.SignatureData signed = Sign.signMessage(data, signingKey, true);
      String hex =
          Numeric.toHexString(signed.getR())
              + Numeric.toHexStringNoPrefix(signed.getS())
              + Numeric.toHexStringNoPrefix(signed.getV());
      signatures.incrementAndGet();
      exchange.getResponseHeaders().add("Content-Type", "text/plain; charset=utf-8");
      exchange.sendResponseHeaders(200, hex.length());
      if (isBodyWithheld) {
        exchange.getResponseBody().flush();
        new CountDownLatch(1).await();
      }
      exchange.getResponseBody().write(hex.getBytes(StandardCharsets.US_ASCII));
    } catch (InterruptedException closed) {
      Thread.currentThread().interrupt();
    }
  }

  @Override
  public void close() {
    threads.shutdownNow();
    server.stop(0);
  }
}
