package dev.mallard.node.reload;

import dev.mallard.chain.ChainUnavailableException;
import dev.mallard.chain.Delivery;
import dev.mallard.chain.DeliverySubmitter;
import dev.mallard.chain.Submission;
import dev.mallard.chain.SubmissionStatus;
import dev.mallard.stake.Hash32;
import java.util.Optional;

/** Passes each call to the present {@link DeliverySubmitter}. */
final class DeliverySubmitterView implements DeliverySubmitter {
  private final View<DeliverySubmitter> view;

  DeliverySubmitterView(View<DeliverySubmitter> view) {
    this.view = view;
  }

  @Override
  public Submission submit(Delivery delivery) throws ChainUnavailableException {
    return view.get(present -> present.submit(delivery));
  }

  @Override
  public SubmissionStatus check(Submission.Sent sent) throws ChainUnavailableException {
    return view.get(present -> present.check(sent));
  }

  @Override
  public void onWaiting() {
    view.run(DeliverySubmitter::onWaiting);
  }

  @Override
  public boolean hasRecovered() throws ChainUnavailableException {
    return view.get(DeliverySubmitter::hasRecovered);
  }

  @Override
  public boolean isRefused() {
    return view.get(DeliverySubmitter::isRefused);
  }

  @Override
  public boolean isAtFeeBound() {
    return view.get(DeliverySubmitter::isAtFeeBound);
  }

  @Override
  public Optional<DeliverySubmitter> successor() {
    return view.successor(DeliverySubmitter::successor).map(DeliverySubmitterView::new);
  }

  @Override
  public long entriesBytesMax() {
    return view.get(DeliverySubmitter::entriesBytesMax);
  }

  @Override
  public int entriesMax() {
    return view.get(DeliverySubmitter::entriesMax);
  }

  @Override
  public boolean hasEmptyBlocks() {
    return view.get(DeliverySubmitter::hasEmptyBlocks);
  }

  @Override
  public String transactionId(Hash32 transaction) {
    return view.get(present -> present.transactionId(transaction));
  }
}
