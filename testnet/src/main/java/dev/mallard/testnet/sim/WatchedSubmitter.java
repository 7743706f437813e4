package dev.mallard.testnet.sim;

import dev.mallard.chain.ChainUnavailableException;
import dev.mallard.chain.Delivery;
import dev.mallard.chain.DeliverySubmitter;
import dev.mallard.chain.Submission;
import dev.mallard.chain.SubmissionStatus;

/** Tells the checkers what a replica pays for. */
final class WatchedSubmitter implements DeliverySubmitter {
  private final Pair pair;
  private final SimReplica replica;
  private final DeliverySubmitter chain;

  WatchedSubmitter(Pair pair, SimReplica replica, DeliverySubmitter chain) {
    this.pair = pair;
    this.replica = replica;
    this.chain = chain;
  }

  @Override
  public Submission submit(Delivery delivery) throws ChainUnavailableException {
    Submission submission = chain.submit(delivery);
    if (submission instanceof Submission.Sent) {
      pair.checkers().tell(each -> each.onSubmitted(replica, delivery));
    }
    return submission;
  }

  @Override
  public SubmissionStatus check(Submission.Sent sent) throws ChainUnavailableException {
    return chain.check(sent);
  }

  @Override
  public boolean hasEmptyBlocks() {
    return chain.hasEmptyBlocks();
  }
}
