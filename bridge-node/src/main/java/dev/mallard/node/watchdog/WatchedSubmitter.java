package dev.mallard.node.watchdog;

import dev.mallard.chain.ChainUnavailableException;
import dev.mallard.chain.Delivery;
import dev.mallard.chain.DeliverySubmitter;
import dev.mallard.chain.Submission;
import dev.mallard.chain.SubmissionStatus;
import dev.mallard.picsou.internal.replica.destination.DestinationStatus;
import dev.mallard.stake.Hash32;
import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.Function;
import java.util.function.Supplier;

/**
 * A stream's delivery submitter, as the watchdog observes it. It makes no progress while its calls
 * fail, or while its deliveries are neither mined nor refused and the Inbox stands still. A refusal
 * by the Inbox, as during a pause, or a lack of funds is not a stall, because no rebuild would
 * change it.
 *
 * <p>A fee at its configured bound, a missing quorum, and a fault of the chain or of the signer are
 * no stall either.
 */
final class WatchedSubmitter implements DeliverySubmitter, WatchedPart.Subject {
  private final WatchedPart part;
  private final Supplier<DeliverySubmitter> atStart;
  private final Supplier<Optional<DestinationStatus>> deliverable;
  private final AtomicBoolean isRebuildDue = new AtomicBoolean();
  private final AtomicLong attempts = new AtomicLong();
  private final AtomicLong successes = new AtomicLong();
  private final AtomicLong verdicts = new AtomicLong();
  private volatile DeliverySubmitter submitter;
  private volatile boolean isFailing;
  private volatile boolean isVerdictDue;

  /**
   * Creates the stream's first submitter.
   *
   * @param deliverable returns the stream's status, or empty while the chain or the signer is at
   *     fault
   */
  WatchedSubmitter(
      WatchedPart part,
      Supplier<DeliverySubmitter> atStart,
      Supplier<Optional<DestinationStatus>> deliverable) {
    this.part = part;
    this.atStart = atStart;
    this.deliverable = deliverable;
    this.submitter = atStart.get();
  }

  @Override
  public Submission submit(Delivery delivery) throws ChainUnavailableException {
    isVerdictDue = true;
    Submission result = call("a delivery to be sent", current -> () -> current.submit(delivery));
    onResult(
        switch (result) {
          case Submission.Refused _, Submission.CannotPay _, Submission.TooLarge _ -> true;
          case Submission.Sent _, Submission.NotYet _, Submission.AlreadyDelivered _ -> false;
        });
    return result;
  }

  @Override
  public SubmissionStatus check(Submission.Sent sent) throws ChainUnavailableException {
    SubmissionStatus status = call("a transaction's status", current -> () -> current.check(sent));
    onResult(status instanceof SubmissionStatus.Mined);
    return status;
  }

  private void onResult(boolean isVerdict) {
    isVerdictDue = !isVerdict;
    if (isVerdict) {
      verdicts.incrementAndGet();
    }
  }

  @Override
  public boolean hasRecovered() throws ChainUnavailableException {
    return call("a test of whether the chain accepts deliveries", current -> current::hasRecovered);
  }

  private <T> T call(String what, Function<DeliverySubmitter, WatchedPart.Work<T>> work)
      throws ChainUnavailableException {
    boolean hasFailed = true;
    try {
      if (isRebuildDue.getAndSet(false)) {
        DeliverySubmitter stalled = submitter;
        submitter = part.call("a new submitter", () -> stalled.successor().orElseGet(atStart));
      }
      T result = part.call(what, work.apply(submitter));
      hasFailed = false;
      successes.incrementAndGet();
      return result;
    } finally {
      isFailing = hasFailed;
      attempts.incrementAndGet();
    }
  }

  @Override
  public Map<String, Long> waits() {
    Optional<DestinationStatus> stream = deliverable.get();
    if (stream.isEmpty() || isAtFeeBound()) {
      return Map.of();
    }
    long delivered = stream.get().delivered();
    Map<String, Long> waits = new LinkedHashMap<>();
    if (isVerdictDue && stream.get().held() > delivered) {
      waits.put("the delivery of bundle " + (delivered + 1), verdicts.get());
    }
    if (isFailing) {
      waits.put("the chain to accept deliveries", successes.get());
    }
    return Collections.unmodifiableMap(waits);
  }

  @Override
  public long attempts() {
    return attempts.get();
  }

  @Override
  public void rebuild() {
    isRebuildDue.set(true);
  }

  @Override
  public boolean isRefused() {
    return submitter.isRefused();
  }

  @Override
  public boolean isAtFeeBound() {
    return submitter.isAtFeeBound();
  }

  @Override
  public void onWaiting() {
    submitter.onWaiting();
  }

  @Override
  public long entriesBytesMax() {
    return submitter.entriesBytesMax();
  }

  @Override
  public int entriesMax() {
    return submitter.entriesMax();
  }

  @Override
  public boolean hasEmptyBlocks() {
    return submitter.hasEmptyBlocks();
  }

  @Override
  public String transactionId(Hash32 transaction) {
    return submitter.transactionId(transaction);
  }
}
