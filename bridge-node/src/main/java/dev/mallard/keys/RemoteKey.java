package dev.mallard.keys;

import dev.mallard.chain.KeccakAccumulator;
import dev.mallard.picsou.internal.c3b.stream.Signature;
import dev.mallard.picsou.internal.sign.BridgeSigner;
import dev.mallard.picsou.internal.sign.SignatureScheme;
import dev.mallard.picsou.internal.sign.SignerUnavailableException;
import dev.mallard.stake.BridgeAddress;
import dev.mallard.stake.Hash32;
import dev.mallard.stake.internal.Backoff;
import java.io.IOException;
import java.net.URI;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.HexFormat;
import java.util.Optional;
import java.util.concurrent.locks.LockSupport;
import java.util.regex.Pattern;
import org.apache.tuweni.bytes.Bytes;

/**
 * A secp256k1 key held by a remote HTTP signer with the Web3Signer API. Every returned signature is
 * verified before use. After a failure, calls wait with exponential back-off before they contact
 * the signer again.
 */
public final class RemoteKey implements BridgeSigner, ExternalAccount {
  /** The default timeout for one signing request. */
  public static final Duration DEFAULT_TIMEOUT = Duration.ofSeconds(5);

  /**
   * The message signed to check that the signer works. No chain or peer would accept it as a
   * protocol statement.
   */
  private static final byte[] PROBE_MESSAGE =
      "Mallard asks whether its signer is there".getBytes(StandardCharsets.US_ASCII);

  private static final long PAUSE_NANOS_MIN = Duration.ofMillis(100).toNanos();
  private static final long PAUSE_NANOS_MAX = Duration.ofSeconds(5).toNanos();

  /** Matches a 65-byte signature in hex: r, s and v. */
  private static final Pattern SIGNATURE = Pattern.compile("0x[0-9a-fA-F]{130}");

  private static final SignerState WORKING = new SignerState(Optional.empty(), 0, 0);

  private final URI signer;
  private final String keyId;
  private final BridgeAddress address;
  private final SignatureScheme scheme;
  private final Transport http;
  private final Timer timer;
  private volatile SignerState state = WORKING;

  /** Sends requests to the signer. */
  public interface Transport {
    /**
     * Posts JSON to a path below the signer's URL, and returns the body of a successful response.
     * An interrupt fails the call, and the thread's interrupt flag stays set.
     */
    String post(String path, String json) throws IOException;

    /** Fails unless the signer lists the key. */
    void requireListed(String keyId) throws IOException;
  }

  /** Measures and waits out the back-off. The defaults use this machine's clock. */
  public interface Timer {
    default long nanoTime() {
      return System.nanoTime();
    }

    /** Waits for the given time, if it is positive. */
    default void pause(long nanos) {
      LockSupport.parkNanos(nanos);
    }
  }

  /**
   * The outcome of the most recent call to the signer.
   *
   * @param pauseNanos the back-off, counted from {@code sinceNanos}, before the next call
   */
  private record SignerState(Optional<String> failureReason, long pauseNanos, long sinceNanos) {}

  /**
   * Creates a remote key without contacting the signer.
   *
   * @param signer the signer's base URL, such as {@code http://127.0.0.1:9000}
   * @param publicKey the 64-byte public key by which the signer identifies the key
   */
  public RemoteKey(URI signer, Bytes publicKey, SignatureScheme scheme, Transport http) {
    this(
        signer,
        publicKey.toHexString(),
        BridgeAddress.of(KeccakAccumulator.keccak(publicKey.toArray()).toBytes(), 12),
        scheme,
        http,
        new Timer() {});
  }

  /**
   * Creates a remote key for the simulator, which supplies its own clock and the key's address.
   *
   * @param keyId the name by which the signer identifies the key
   */
  public RemoteKey(
      URI signer,
      String keyId,
      BridgeAddress address,
      SignatureScheme scheme,
      Transport http,
      Timer timer) {
    this.timer = timer;
    this.signer = signer;
    this.scheme = scheme;
    this.address = address;
    this.http = http;
    this.keyId = keyId;
  }

  @Override
  public BridgeAddress address() {
    return address;
  }

  @Override
  public BridgeAddress evmAddress() {
    return address;
  }

  @Override
  public BridgeSigner bridgeSigner() {
    return this;
  }

  @Override
  public Signature sign(byte[] text) {
    SignerState before = state;
    if (before.failureReason().isPresent()) {
      timer.pause(before.sinceNanos() + before.pauseNanos() - timer.nanoTime());
    }
    try {
      String response =
          http.post(
              "/api/v1/eth1/sign/" + keyId,
              "{\"data\":\"0x" + HexFormat.of().formatHex(text) + "\"}");
      Signature signature = parseSignature(response, KeccakAccumulator.keccak(text));
      state = WORKING;
      return signature;
    } catch (IOException failed) {
      throw Thread.currentThread().isInterrupted()
          ? new SignerUnavailableException("signing was interrupted", failed)
          : onFailed(failed);
    }
  }

  /** Parses and verifies the signature in a response. */
  private Signature parseSignature(String response, Hash32 digest) throws IOException {
    String hex = response.strip();
    if (!SIGNATURE.matcher(hex).matches()) {
      throw new IOException("responded with status 200 and no signature; check the signer's log");
    }
    byte[] compact = HexFormat.of().parseHex(hex, 2, 2 + 2 * Signature.BYTES);
    return scheme
        .withParity(digest, compact, address)
        .orElseThrow(() ->
            new IOException(
                "the returned signature is not by the key of "
                    + address
                    + ", or is for a different message"));
  }

  /** Fails unless the signer responds and lists this key. It is not asked to sign. */
  public void requireListed() throws IOException {
    try {
      http.requireListed(keyId);
    } catch (IOException failed) {
      throw new IOException(describe(failed), failed);
    }
  }

  private String describe(IOException failed) {
    String reason = failed.getMessage() == null ? "no response" : failed.getMessage();
    String port = signer.getPort() < 0 ? "" : ":" + signer.getPort();
    return "the signer at " + signer.getHost() + port + ": " + reason;
  }

  private SignerUnavailableException onFailed(IOException failed) {
    String message = describe(failed);
    long pause = Backoff.next(state.pauseNanos(), PAUSE_NANOS_MIN, PAUSE_NANOS_MAX);
    state = new SignerState(Optional.of(message), pause, timer.nanoTime());
    return new SignerUnavailableException(message, failed);
  }

  @Override
  public void probe() {
    Signature _ = sign(PROBE_MESSAGE);
  }

  @Override
  public Optional<String> failureReason() {
    return state.failureReason();
  }
}
