package dev.mallard.testnet.sim.forward;

import dev.mallard.chain.Delivery;
import dev.mallard.chain.DeliverySubmitter;
import dev.mallard.chain.Submission;
import dev.mallard.chain.SubmissionStatus;

/** A submitter that sends no transaction and returns the same result for every delivery. */
public record StubSubmitter(Submission result, boolean hasEmptyBlocks)
    implements DeliverySubmitter {
  @Override
  public Submission submit(Delivery delivery) {
    return result;
  }

  @Override
  public SubmissionStatus check(Submission.Sent sent) {
    return new SubmissionStatus.Dropped();
  }
}
