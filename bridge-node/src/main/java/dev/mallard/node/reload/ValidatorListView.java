package dev.mallard.node.reload;

import dev.mallard.chain.ValidatorList;
import dev.mallard.stake.BridgeAddress;
import dev.mallard.stake.Epoch;
import dev.mallard.stake.StakeTable;
import dev.mallard.stake.registry.Registry;
import java.io.IOException;
import java.time.Instant;
import java.util.Optional;

/**
 * Passes each call to the current {@link ValidatorList}, which a configuration reload can replace.
 */
public final class ValidatorListView implements ValidatorList {
  private final View<ValidatorList> view;

  public ValidatorListView(View<ValidatorList> view) {
    this.view = view;
  }

  @Override
  public Registry read() throws IOException {
    return view.get(ValidatorList::read);
  }

  @Override
  public StakeTable table(Epoch epoch) throws IOException {
    return view.get(present -> present.table(epoch));
  }

  @Override
  public Optional<Instant> trustedUntil(Epoch epoch) throws IOException {
    return view.get(present -> present.trustedUntil(epoch));
  }

  @Override
  public boolean isBonded(BridgeAddress key) throws IOException {
    return view.get(present -> present.isBonded(key));
  }
}
