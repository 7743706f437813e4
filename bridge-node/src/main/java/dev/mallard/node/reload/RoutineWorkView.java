package dev.mallard.node.reload;

import dev.mallard.chain.ChainHeads;
import dev.mallard.chain.ChainUnavailableException;
import dev.mallard.chain.DelayedPayout;
import dev.mallard.chain.RoutineWork;
import dev.mallard.stake.BridgeAddress;
import org.apache.tuweni.bytes.Bytes;

/** Passes each call to the present {@link RoutineWork}. */
final class RoutineWorkView implements RoutineWork {
  private final View<RoutineWork> view;

  RoutineWorkView(View<RoutineWork> view) {
    this.view = view;
  }

  @Override
  public RoutineWork.Payouts payouts(ChainHeads heads) throws ChainUnavailableException {
    return view.get(present -> present.payouts(heads));
  }

  @Override
  public boolean hasConfirmations(ChainHeads heads) {
    return view.get(present -> present.hasConfirmations(heads));
  }

  @Override
  public RoutineWork.Attempt release(DelayedPayout payout, RoutineWork.Budget budget)
      throws ChainUnavailableException {
    return view.get(present -> present.release(payout, budget));
  }

  @Override
  public RoutineWork.Attempt call(
      BridgeAddress to, Bytes data, long gasMax, RoutineWork.Budget budget)
      throws ChainUnavailableException {
    return view.get(present -> present.call(to, data, gasMax, budget));
  }
}
