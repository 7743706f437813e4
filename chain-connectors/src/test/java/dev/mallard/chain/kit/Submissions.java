package dev.mallard.chain.kit;

import static org.junit.jupiter.api.Assertions.assertInstanceOf;

import dev.mallard.chain.Delivery;
import dev.mallard.chain.DeliverySubmitter;
import dev.mallard.chain.Submission;
import dev.mallard.chain.SubmissionStatus;
import java.time.Duration;
import java.util.concurrent.atomic.AtomicReference;

/** Submits and follows, as the node does. */
public final class Submissions {
  private static final Duration PATIENCE = Duration.ofSeconds(30);

  private final DeliverySubmitter submitter;

  /** Through this submitter. */
  public Submissions(DeliverySubmitter submitter) {
    this.submitter = submitter;
  }

  /** Submits what the chain must take. */
  public Submission.Sent sent(Delivery delivery) throws Exception {
    return assertInstanceOf(Submission.Sent.class, submitter.submit(delivery));
  }

  /** Submits, and waits until it is in a block. */
  public SubmissionStatus.Mined mined(Delivery delivery) throws Exception {
    return mined(sent(delivery));
  }

  /** Waits until it is in a block. */
  public SubmissionStatus.Mined mined(Submission.Sent sent) throws Exception {
    return assertInstanceOf(SubmissionStatus.Mined.class, settled(sent));
  }

  /** Waits until it is in a block, or dropped. */
  SubmissionStatus settled(Submission.Sent sent) throws Exception {
    AtomicReference<SubmissionStatus> status =
        new AtomicReference<>(new SubmissionStatus.Pending(sent));
    Eventually.is(
        "transaction mined",
        PATIENCE,
        () -> {
          if (status.get() instanceof SubmissionStatus.Pending pending) {
            status.set(submitter.check(pending.current()));
          }
          return !(status.get() instanceof SubmissionStatus.Pending);
        });
    return status.get();
  }

  /** Submits what somebody has delivered already. */
  public void requireAlreadyDelivered(Delivery delivery) throws Exception {
    assertInstanceOf(Submission.AlreadyDelivered.class, submitter.submit(delivery));
  }

  /** Submits what the Inbox must refuse; returns its reason. */
  public String refusal(Delivery delivery) throws Exception {
    return assertInstanceOf(Submission.Refused.class, submitter.submit(delivery)).reason();
  }
}
