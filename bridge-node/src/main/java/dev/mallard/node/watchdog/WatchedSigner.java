package dev.mallard.node.watchdog;

import dev.mallard.chain.ChainUnavailableException;
import dev.mallard.picsou.internal.c3b.stream.Signature;
import dev.mallard.picsou.internal.sign.BridgeSigner;
import dev.mallard.picsou.internal.sign.SignerUnavailableException;
import dev.mallard.stake.BridgeAddress;
import java.io.IOException;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicLong;

/**
 * A remote signer under watch. A rebuild replaces its client. Double-signing protection is not
 * affected, because the journal decides what is signed.
 */
final class WatchedSigner implements BridgeSigner, WatchedPart.Subject {
  private static final String WHAT = "a signature";

  private final WatchedPart part;
  private final Watchdog.KeyOpener opener;
  private final BridgeAddress address;
  private final AtomicLong attempts = new AtomicLong();
  private final AtomicLong successes = new AtomicLong();
  private volatile BridgeSigner client;

  /**
   * Why the last call failed, if it did. It is stored here and not in the signer's client, so that
   * a rebuilt client does not look healthy before a call has succeeded.
   */
  private volatile Optional<String> failure = Optional.empty();

  WatchedSigner(WatchedPart part, BridgeSigner client, Watchdog.KeyOpener opener) {
    this.part = part;
    this.client = client;
    this.opener = opener;
    this.address = client.address();
  }

  @Override
  public BridgeAddress address() {
    return address;
  }

  @Override
  public Signature sign(byte[] text) {
    return call(() -> client.sign(text));
  }

  @Override
  public void probe() {
    var _ =
        call(() -> {
          client.probe();
          return true;
        });
  }

  private <T> T call(WatchedPart.Work<T> work) {
    try {
      T result = part.call(WHAT, work);
      failure = Optional.empty();
      successes.incrementAndGet();
      return result;
    } catch (ChainUnavailableException abandoned) {
      throw onFailed(
          new SignerUnavailableException(String.valueOf(abandoned.getMessage()), abandoned));
    } catch (SignerUnavailableException e) {
      throw onFailed(e);
    } finally {
      attempts.incrementAndGet();
    }
  }

  private SignerUnavailableException onFailed(SignerUnavailableException e) {
    if (!Thread.currentThread().isInterrupted()) {
      failure = Optional.of(String.valueOf(e.getMessage()));
    }
    return e;
  }

  @Override
  public Optional<String> failureReason() {
    return failure;
  }

  @Override
  public Map<String, Long> waits() {
    return failure.isPresent() ? Map.of(WHAT, successes.get()) : Map.of();
  }

  @Override
  public long attempts() {
    return attempts.get();
  }

  /**
   * Replaces the remote signer's client with a new one, or keeps the old client if no new one can
   * be opened.
   */
  @Override
  public void rebuild() {
    try {
      client = opener.open();
    } catch (IOException e) {
      failure = Optional.of(String.valueOf(e.getMessage()));
    }
  }
}
