package dev.mallard.testnet.sim.world;

import dev.mallard.chain.Delivery;
import dev.mallard.chain.DeliverySubmitter;
import dev.mallard.chain.Submission;
import dev.mallard.chain.SubmissionStatus;

/** Never sends what it is given: a Byzantine replica that lets its turns pass. */
final class SilentSubmitter implements DeliverySubmitter {
  @Override
  public Submission submit(Delivery delivery) {
    return new Submission.CannotPay("a Byzantine replica withholds the delivery");
  }

  @Override
  public SubmissionStatus check(Submission.Sent sent) {
    return new SubmissionStatus.Dropped();
  }
}
