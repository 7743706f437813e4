package dev.mallard.picsou.internal.c3b;

import dev.mallard.picsou.internal.c3b.base.C3bParameters;
import dev.mallard.picsou.internal.c3b.base.StepClock;
import dev.mallard.picsou.internal.c3b.receive.ServeBudget;
import dev.mallard.stake.StakeTable;
import java.util.OptionalInt;
import java.util.function.Consumer;

/** Answers the fetch and re-signing requests of destination replicas, within rate limits. */
final class DestinationRequests {
  /**
   * The interval at which each destination replica earns one more re-signing request ([EPOCH-8]).
   *
   * <p>Algorand's shortest production window of 110 rounds relies on this rate: it is long enough
   * to re-sign all bundles that can be pending after a change of validators.
   */
  private static final long RENEWAL_MILLIS = 250;

  private final C3bParameters parameters;
  private final StakeTable destination;
  private final StepClock clock;
  private final ServeBudget serves;
  private final ServeBudget renewals;

  DestinationRequests(C3bParameters parameters, StakeTable destination, StepClock clock) {
    this.parameters = parameters;
    this.destination = destination;
    this.clock = clock;
    this.serves =
        new ServeBudget(
            destination.size(), parameters.ackIntervalMillis(), parameters.windowBundles());
    this.renewals = new ServeBudget(destination.size(), RENEWAL_MILLIS, 0);
  }

  /**
   * Serves quacked bundles to a destination replica, within that replica's rate limit. A quack
   * proves that a correct replica holds a bundle, not that it always will: it may lose its disk, or
   * too much stake may be Byzantine. So the source keeps serving the bundle for a while
   * ([EPOCH-4]).
   */
  void onFetchRequested(Input.FetchRequested request, long quacked, Consumer<Effect.Sender> out) {
    OptionalInt receiver = destination.indexOf(request.peer());
    long last = Math.min(quacked, request.from() + request.count() - 1L);
    if (receiver.isPresent()
        && request.from() >= 1
        && request.from() <= last
        && request.count() <= parameters.fetchBatchBundles()
        && serves.tryAcquireRequest(receiver.getAsInt(), clock.now())) {
      int count = serves.takeBundles(receiver.getAsInt(), (int) (last - request.from() + 1));
      if (count > 0) {
        out.accept(new Effect.ServeBundles(request.peer(), request.from(), count));
      }
    }
  }

  /**
   * Handles a destination replica's request to re-sign a bundle whose signers' trusting period has
   * ended ([EPOCH-8]). Within that replica's rate limit, it asks the runtime for a new attestation.
   * The bundle need not be known here as certified, because this node may have built it without
   * ever seeing its certificate.
   */
  void onRenewalRequested(Input.RenewalRequested request, Consumer<Effect.Sender> out) {
    OptionalInt receiver = destination.indexOf(request.peer());
    if (receiver.isPresent() && renewals.tryAcquireRequest(receiver.getAsInt(), clock.now())) {
      out.accept(new Effect.AttestAgain(request.peer(), request.epoch(), request.sequence()));
    }
  }
}
