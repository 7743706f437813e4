package dev.mallard.c3b;

import dev.mallard.c3b.base.C3bParameters;
import dev.mallard.c3b.base.StepClock;
import dev.mallard.c3b.receive.ServeBudget;
import dev.mallard.stake.StakeTable;
import java.util.OptionalInt;
import java.util.function.Consumer;

/**
 * Validates and rate-limits the fetch and re-signing requests that destination replicas send to a
 * {@link StreamSender}.
 */
final class SourceRequests {
  /**
   * The interval at which each destination replica earns one more re-signing request ([EPOCH-8]).
   */
  private static final long RENEWAL_MILLIS = 250;

  private final int batchBundles;
  private final StakeTable destination;
  private final StepClock clock;
  private final ServeBudget serves;
  private final ServeBudget renewals;

  SourceRequests(C3bParameters parameters, StakeTable destination, StepClock clock) {
    this.batchBundles = parameters.fetchBatchBundles();
    this.destination = destination;
    this.clock = clock;
    this.serves =
        new ServeBudget(
            destination.size(), parameters.ackIntervalMillis(), parameters.windowBundles());
    this.renewals = new ServeBudget(destination.size(), RENEWAL_MILLIS, 0);
  }

  /**
   * Serves quacked bundles to a destination replica, within its budget. A quack proves that a
   * correct replica holds a bundle, not that it always will: it may lose its disk, or too much
   * stake may be Byzantine. So the source keeps serving the bundle for a while ([EPOCH-4]).
   */
  void onFetchAsked(Input.FetchAsked asked, long quacked, Consumer<Effect.Sender> out) {
    OptionalInt receiver = destination.indexOf(asked.peer());
    long last = Math.min(quacked, asked.from() + asked.count() - 1L);
    if (receiver.isPresent()
        && asked.from() >= 1
        && asked.from() <= last
        && asked.count() <= batchBundles
        && serves.take(receiver.getAsInt(), clock.now())) {
      int count = serves.takeBundles(receiver.getAsInt(), (int) (last - asked.from() + 1));
      if (count > 0) {
        out.accept(new Effect.ServeBundles(asked.peer(), asked.from(), count));
      }
    }
  }

  /**
   * Handles a request to re-sign a bundle whose signers' trusting period has ended. A current
   * validator attests it again ([EPOCH-8]), even if it built the bundle and never saw its
   * certificate.
   */
  void onRenewalAsked(Input.RenewalAsked asked, Consumer<Effect.Sender> out) {
    OptionalInt receiver = destination.indexOf(asked.peer());
    if (receiver.isPresent() && renewals.take(receiver.getAsInt(), clock.now())) {
      out.accept(new Effect.AttestAgain(asked.peer(), asked.epoch(), asked.sequence()));
    }
  }
}
