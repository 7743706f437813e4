package dev.mallard.testnet.sim.forward;

import dev.mallard.chain.ChainUnavailableException;
import dev.mallard.chain.Delivery;
import dev.mallard.chain.DeliverySubmitter;
import dev.mallard.chain.Submission;
import dev.mallard.chain.SubmissionStatus;

/**
 * A submitter that replaces {@link #submit} with the given function, and forwards every other call
 * to its delegate.
 */
public record ForwardingSubmitter(DeliverySubmitter delegate, Submit replacement)
    implements DeliverySubmitter {
  /** The function that replaces the delegate's {@code submit}. */
  public interface Submit {
    /** Submits a delivery, as specified by {@link DeliverySubmitter#submit}. */
    Submission submit(Delivery delivery) throws ChainUnavailableException;
  }

  @Override
  public Submission submit(Delivery delivery) throws ChainUnavailableException {
    return replacement.submit(delivery);
  }

  @Override
  public SubmissionStatus check(Submission.Sent sent) throws ChainUnavailableException {
    return delegate.check(sent);
  }

  @Override
  public int entriesMax() {
    return delegate.entriesMax();
  }

  @Override
  public boolean hasEmptyBlocks() {
    return delegate.hasEmptyBlocks();
  }
}
