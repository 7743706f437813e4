package dev.mallard.picsou.internal.replica;

import dev.mallard.chain.Delivery;
import dev.mallard.chain.DeliverySubmitter;
import dev.mallard.chain.Submission;
import dev.mallard.chain.SubmissionStatus;

/** A submitter for tests in which no delivery is due. It fails the test if it is called. */
public final class UnusedSubmitter implements DeliverySubmitter {
  @Override
  public Submission submit(Delivery delivery) {
    throw new AssertionError("no delivery is due");
  }

  @Override
  public SubmissionStatus check(Submission.Sent submission) {
    throw new AssertionError("nothing was submitted");
  }
}
