package dev.mallard.certify;

import dev.mallard.c3b.stream.Signature;
import dev.mallard.chain.KeccakAccumulator;
import dev.mallard.stake.BridgeAddress;
import dev.mallard.stake.Hash32;
import java.io.IOException;
import java.net.URI;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.HexFormat;
import java.util.Optional;
import java.util.concurrent.locks.LockSupport;
import java.util.regex.Pattern;
import org.apache.tuweni.bytes.Bytes;

/**
 * A bridge key that an HTTP signer guards, with the interface of Web3Signer. Each answer is checked
 * before anybody sees it. While the signer is away, every call waits a while before it tries again.
 */
public final class RemoteKey implements BridgeSigner {
  /** How long a signature may take, unless something else is asked for. */
  public static final Duration ANSWER_MAX = Duration.ofSeconds(5);

  /** Nothing that a chain or a peer would take for a statement. */
  private static final byte[] TRIAL =
      "Mallard asks whether its signer is there".getBytes(StandardCharsets.US_ASCII);

  private static final int ANSWER_BYTES_MAX = 1024;
  private static final long PAUSE_NANOS_MIN = Duration.ofMillis(100).toNanos();
  private static final long PAUSE_NANOS_MAX = Duration.ofSeconds(5).toNanos();

  /** r, s and v. */
  private static final Pattern SIGNATURE = Pattern.compile("0x[0-9a-fA-F]{130}");

  private static final int S_AT = 32;
  private static final int PARITY_BIT = 0x80;

  private final URI signer;
  private final HttpRequest.Builder request;
  private final BridgeAddress address;
  private final SignatureScheme scheme;
  private final Transport http;
  private volatile Outlook outlook = new Outlook(Optional.empty(), 0, System.nanoTime());

  /** Sends requests to the signer. */
  public interface Transport {
    /** Returns the response, with any status. An interrupt fails it, and stays set. */
    HttpResponse<byte[]> send(HttpRequest request, HttpResponse.BodyHandler<byte[]> body)
        throws IOException;
  }

  /**
   * What the last call has shown.
   *
   * @param pauseNanos before the next one
   */
  private record Outlook(Optional<String> trouble, long pauseNanos, long sinceNanos) {}

  /**
   * Asks nobody yet.
   *
   * @param signer its address, such as {@code http://127.0.0.1:9000}
   * @param publicKey 64 bytes, by which the signer knows the key
   * @param answerMax how long a signature may take
   */
  public RemoteKey(
      URI signer, Bytes publicKey, SignatureScheme scheme, Duration answerMax, Transport http) {
    this.signer = signer;
    this.scheme = scheme;
    this.address = BridgeAddress.of(KeccakAccumulator.keccak(publicKey.toArray()).toBytes(), 12);
    this.http = http;
    String base = signer.toString().replaceFirst("/+$", "");
    this.request =
        HttpRequest.newBuilder(URI.create(base + "/api/v1/eth1/sign/" + publicKey.toHexString()))
            .header("Content-Type", "application/json")
            .timeout(answerMax);
  }

  @Override
  public BridgeAddress address() {
    return address;
  }

  @Override
  public Signature sign(byte[] text) {
    Outlook before = outlook;
    if (before.trouble().isPresent()) {
      LockSupport.parkNanos(before.sinceNanos() + before.pauseNanos() - System.nanoTime());
    }
    try {
      HttpResponse<byte[]> answer = http.send(asking(text), bodies());
      Signature signature = read(answer, KeccakAccumulator.keccak(text));
      outlook = new Outlook(Optional.empty(), 0, System.nanoTime());
      return signature;
    } catch (IOException failed) {
      throw Thread.currentThread().isInterrupted()
          ? new SignerAwayException("nothing is signed any more", failed)
          : onFailed(failed);
    }
  }

  private HttpRequest asking(byte[] text) {
    String body = "{\"data\":\"0x" + HexFormat.of().formatHex(text) + "\"}";
    return request.copy().POST(HttpRequest.BodyPublishers.ofString(body)).build();
  }

  private static HttpResponse.BodyHandler<byte[]> bodies() {
    return HttpResponse.BodyHandlers.limiting(
        HttpResponse.BodyHandlers.ofByteArray(), ANSWER_BYTES_MAX);
  }

  /** Either parity is tried, since signers write v in several ways. */
  private Signature read(HttpResponse<byte[]> answer, Hash32 digest) throws IOException {
    if (answer.statusCode() == 404) {
      throw new IOException(
          "it doesn't know this key: correct identity.signer-key; "
              + "its /api/v1/eth1/publicKeys lists those it has");
    }
    String hex = new String(answer.body(), StandardCharsets.US_ASCII).strip();
    if (answer.statusCode() != 200 || !SIGNATURE.matcher(hex).matches()) {
      throw new IOException(
          "it answers with status " + answer.statusCode() + " and no signature: see its log");
    }
    byte[] compact = HexFormat.of().parseHex(hex, 2, 2 + 2 * Signature.BYTES);
    for (int parity : new int[] {0, PARITY_BIT}) {
      byte[] tried = compact.clone();
      tried[S_AT] |= (byte) parity;
      Signature signature = new Signature(Bytes.wrap(tried));
      if (scheme.recover(digest, signature).equals(Optional.of(address))) {
        return signature;
      }
    }
    throw new IOException(
        "what it signs is not by the key of " + address + ", or not what it was asked to sign");
  }

  private SignerAwayException onFailed(IOException failed) {
    String reason = failed.getMessage() == null ? "it does not answer" : failed.getMessage();
    String port = signer.getPort() < 0 ? "" : ":" + signer.getPort();
    String message = "the signer at " + signer.getHost() + port + ": " + reason;
    long pause = Math.clamp(2 * outlook.pauseNanos(), PAUSE_NANOS_MIN, PAUSE_NANOS_MAX);
    outlook = new Outlook(Optional.of(message), pause, System.nanoTime());
    return new SignerAwayException(message, failed);
  }

  @Override
  public void tryOut() {
    Signature _ = sign(TRIAL);
  }

  @Override
  public Optional<String> trouble() {
    return outlook.trouble();
  }
}
