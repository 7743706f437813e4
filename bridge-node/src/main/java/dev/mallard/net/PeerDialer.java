package dev.mallard.net;

import dev.mallard.stake.registry.Endpoint;
import io.vertx.core.Context;
import java.util.Optional;
import java.util.SplittableRandom;
import java.util.concurrent.TimeUnit;

/**
 * Keeps one peer connected by redialing it whenever the connection is down. Attempts use back-off,
 * but a dial starts immediately when the peer changes its address or pays a discovery visit.
 * Confined to one event loop.
 */
final class PeerDialer {
  /**
   * The delay after the wrong node answered. The peer's advertised address is then wrong, and
   * rarely changes.
   */
  private static final long SOMEBODY_ELSE_MILLIS = TimeUnit.MINUTES.toMillis(2);

  /**
   * The delay between dials of an unreachable former validator, whose node may have been stopped
   * permanently. A validator that returns visits this node, and is then dialed immediately.
   */
  private static final long FORMER_MILLIS = TimeUnit.MINUTES.toMillis(2);

  private static final long NO_TIMER = -1;

  private final PeerLink link;
  private final PeerCaller caller;
  private final Context context;
  private final Backoff backoff;
  private final int stableMillis;
  private boolean isCalling;
  private boolean closed;
  private long timer = NO_TIMER;

  PeerDialer(PeerLink link, PeerCaller caller, Context context, NetLimits.Retry retry) {
    this.link = link;
    this.caller = caller;
    this.context = context;
    this.backoff = new Backoff(retry.millisMin(), retry.millisMax(), new SplittableRandom());
    this.stableMillis = retry.stableMillis();
  }

  /**
   * Dials without waiting for the back-off, unless a dial is in progress or the peer is banned. May
   * be called on any thread.
   */
  void callNow() {
    context.runOnContext(ignored -> {
      if (!isCalling && link.penaltyMillis() == 0) {
        context.owner().cancelTimer(timer);
        dial();
      }
    });
  }

  void close() {
    context.runOnContext(ignored -> closed = true);
  }

  /**
   * Dials the peer if its endpoint is known. Otherwise {@link #callNow} starts the dial once the
   * endpoint arrives.
   */
  private void dial() {
    Optional<Endpoint> endpoint = link.endpoint();
    if (!closed && endpoint.isPresent()) {
      isCalling = true;
      caller.call(
          new PeerCaller.Call(endpoint.get(), Optional.of(link), link.hello()), this::onEnded);
    }
  }

  private void onEnded(String error, long ageNanos, boolean isSomebodyElse) {
    isCalling = false;
    if (!error.isEmpty()) {
      link.onError(error);
    } else if (TimeUnit.NANOSECONDS.toMillis(ageNanos) >= stableMillis) {
      backoff.reset();
    }
    if (!closed) {
      boolean isGone = !error.isEmpty() && !link.isPresent();
      long millisMin =
          isSomebodyElse ? SOMEBODY_ELSE_MILLIS : isGone ? FORMER_MILLIS : link.penaltyMillis();
      timer =
          VertxInternals.setTimer(
              context, Math.max(millisMin, backoff.nextMillis()), ignored -> dial());
    }
  }
}
