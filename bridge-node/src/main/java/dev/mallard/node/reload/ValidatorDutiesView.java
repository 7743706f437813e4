package dev.mallard.node.reload;

import dev.mallard.chain.BlockHead;
import dev.mallard.chain.ChainUnavailableException;
import dev.mallard.chain.ValidatorDuties;

/** Passes each call to the present {@link ValidatorDuties}. */
final class ValidatorDutiesView implements ValidatorDuties {
  private final View<ValidatorDuties> view;

  ValidatorDutiesView(View<ValidatorDuties> view) {
    this.view = view;
  }

  @Override
  public void perform(int before) throws ChainUnavailableException {
    view.run(present -> present.perform(before));
  }

  @Override
  public void perform(int before, BlockHead latest) throws ChainUnavailableException {
    view.run(present -> present.perform(before, latest));
  }
}
