package dev.mallard.testnet.sim.forward;

import dev.mallard.chain.ChainUnavailableException;
import dev.mallard.chain.Delivery;
import dev.mallard.chain.DeliverySubmitter;
import dev.mallard.chain.Submission;
import dev.mallard.chain.SubmissionStatus;

/** A submitter with another {@link #submit}; every other call goes to its delegate. */
public record ForwardingSubmitter(DeliverySubmitter delegate, Submit instead)
    implements DeliverySubmitter {
  /** Takes the place of the delegate's {@code submit}. */
  public interface Submit {
    /** As {@link DeliverySubmitter#submit}. */
    Submission submit(Delivery delivery) throws ChainUnavailableException;
  }

  @Override
  public Submission submit(Delivery delivery) throws ChainUnavailableException {
    return instead.submit(delivery);
  }

  @Override
  public SubmissionStatus check(Submission.Sent sent) throws ChainUnavailableException {
    return delegate.check(sent);
  }

  @Override
  public boolean hasEmptyBlocks() {
    return delegate.hasEmptyBlocks();
  }
}
