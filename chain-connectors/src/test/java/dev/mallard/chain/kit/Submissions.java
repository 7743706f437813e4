package dev.mallard.chain.kit;

import static org.junit.jupiter.api.Assertions.assertInstanceOf;

import dev.mallard.chain.Delivery;
import dev.mallard.chain.DeliverySubmitter;
import dev.mallard.chain.Submission;
import dev.mallard.chain.SubmissionStatus;
import java.time.Duration;
import java.util.concurrent.atomic.AtomicReference;

/** Test helpers that submit deliveries and track their status, as a node does. */
public final class Submissions {
  private static final Duration TIMEOUT = Duration.ofSeconds(30);

  private final DeliverySubmitter submitter;

  public Submissions(DeliverySubmitter submitter) {
    this.submitter = submitter;
  }

  /** Submits a delivery, and asserts that its transaction was sent. */
  public Submission.Sent sent(Delivery delivery) throws Exception {
    Submission submission = submitter.submit(delivery);
    return assertInstanceOf(Submission.Sent.class, submission, submission::toString);
  }

  /** Submits a delivery, and waits until a block includes it. */
  public SubmissionStatus.Mined mined(Delivery delivery) throws Exception {
    return mined(sent(delivery));
  }

  /** Waits until a block includes the transaction, and fails if it is dropped. */
  public SubmissionStatus.Mined mined(Submission.Sent sent) throws Exception {
    return assertInstanceOf(SubmissionStatus.Mined.class, settled(sent));
  }

  /** Waits until the transaction is either mined or dropped, and returns its status. */
  SubmissionStatus settled(Submission.Sent sent) throws Exception {
    AtomicReference<SubmissionStatus> status =
        new AtomicReference<>(new SubmissionStatus.Pending(sent));
    Eventually.is(
        "transaction mined",
        TIMEOUT,
        () -> {
          if (status.get() instanceof SubmissionStatus.Pending pending) {
            status.set(submitter.check(pending.current()));
          }
          return !(status.get() instanceof SubmissionStatus.Pending);
        });
    return status.get();
  }

  /** Submits a delivery, and asserts that it is reported as already delivered. */
  public void requireAlreadyDelivered(Delivery delivery) throws Exception {
    assertInstanceOf(Submission.AlreadyDelivered.class, submitter.submit(delivery));
  }

  /** Submits a delivery, asserts that the Inbox rejects it, and returns the reason. */
  public String refusal(Delivery delivery) throws Exception {
    return assertInstanceOf(Submission.Refused.class, submitter.submit(delivery)).reason();
  }
}
