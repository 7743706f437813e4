package dev.mallard.picsou.internal.net.connection;

import dev.mallard.picsou.internal.net.discovery.JitteredBackoff;
import dev.mallard.picsou.internal.net.flow.NetLimits;
import dev.mallard.picsou.internal.net.vertx.VertxInternals;
import dev.mallard.stake.registry.Endpoint;
import io.vertx.core.Context;
import java.util.Optional;
import java.util.SplittableRandom;
import java.util.concurrent.TimeUnit;

/**
 * Keeps one peer connected by redialing it whenever the connection is down. Attempts use back-off,
 * but a dial starts immediately when the peer changes its address or connects to this node for peer
 * discovery. Confined to one event loop.
 */
public final class PeerReconnector {
  /**
   * The delay before redialing after a node other than the expected peer answered. The peer's
   * advertised address is then wrong, and rarely changes.
   */
  private static final long WRONG_PEER_RETRY_MILLIS = TimeUnit.MINUTES.toMillis(2);

  /**
   * The delay between dials of an unreachable former validator, whose node may have been stopped
   * permanently. A validator that returns opens a discovery connection to this node, and is then
   * dialed immediately.
   */
  private static final long FORMER_VALIDATOR_RETRY_MILLIS = TimeUnit.MINUTES.toMillis(2);

  private static final long NO_TIMER = -1;

  private final KnownPeer peer;
  private final EndpointDialer dialer;
  private final Context context;
  private final JitteredBackoff backoff;
  private final int stableMillis;
  private boolean isDialing;
  private boolean closed;
  private long timer = NO_TIMER;

  public PeerReconnector(
      KnownPeer peer, EndpointDialer dialer, Context context, NetLimits.Retry retry) {
    this.peer = peer;
    this.dialer = dialer;
    this.context = context;
    this.backoff =
        new JitteredBackoff(retry.millisMin(), retry.millisMax(), new SplittableRandom());
    this.stableMillis = retry.stableMillis();
  }

  /**
   * Dials without waiting for the back-off, unless a dial is in progress or the peer is banned. May
   * be called on any thread.
   */
  public void dialNow() {
    VertxInternals.runUnlessStopped(
        context,
        () -> {
          if (!isDialing && peer.banRemainingMillis() == 0) {
            context.owner().cancelTimer(timer);
            dial();
          }
        });
  }

  public void close() {
    VertxInternals.runUnlessStopped(context, () -> closed = true);
  }

  /**
   * Dials the peer if its endpoint is known. Otherwise {@link #dialNow} starts the dial once the
   * endpoint arrives.
   */
  private void dial() {
    Optional<Endpoint> endpoint = peer.endpoint();
    if (!closed && endpoint.isPresent()) {
      isDialing = true;
      dialer.dial(
          new EndpointDialer.DialRequest(endpoint.get(), Optional.of(peer), peer.hello()),
          this::onEnded);
    }
  }

  private void onEnded(String error, long ageNanos, boolean isWrongPeer) {
    isDialing = false;
    if (!error.isEmpty()) {
      peer.onError(error);
    } else if (TimeUnit.NANOSECONDS.toMillis(ageNanos) >= stableMillis) {
      backoff.reset();
    }
    if (!closed) {
      boolean isGone = !error.isEmpty() && !peer.isCurrentValidator();
      long millisMin =
          isWrongPeer
              ? WRONG_PEER_RETRY_MILLIS
              : isGone ? FORMER_VALIDATOR_RETRY_MILLIS : peer.banRemainingMillis();
      timer =
          VertxInternals.setTimer(
              context, Math.max(millisMin, backoff.nextMillis()), ignored -> dial());
    }
  }
}
