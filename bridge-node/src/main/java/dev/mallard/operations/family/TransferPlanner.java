package dev.mallard.operations.family;

import dev.mallard.operations.family.model.Plan;
import dev.mallard.operations.family.model.transfer.ContractCall;
import dev.mallard.operations.family.model.transfer.SentTransfer;
import dev.mallard.operations.family.model.transfer.TransferPlan;
import java.io.IOException;
import java.util.function.Consumer;

/**
 * Plans one key's transfers, over the TokenBridge or a token route, and its purchases of another
 * chain's native token from a gas pool.
 */
public interface TransferPlanner {
  /**
   * Returns the steps that send a prepared transfer.
   *
   * @param onSent receives the transfer, as the result of its transaction shows it
   */
  Plan transfer(TransferPlan transfer, Consumer<SentTransfer> onSent) throws IOException;

  /**
   * Returns the step that buys another chain's native token from a gas pool, with a call from
   * {@link GasPoolPort#purchase}.
   *
   * @param onBought receives the purchase's message
   */
  default Plan buyGas(ContractCall purchase, Consumer<SentTransfer> onBought) throws IOException {
    throw new IOException("this chain has no gas pools");
  }
}
