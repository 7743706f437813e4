package dev.mallard.operations.evm.recovery;

import static dev.mallard.chain.evm.ContractsFeature.REWIND;
import static dev.mallard.operations.family.chain.ChainNames.chainLabel;

import dev.mallard.chain.model.Payout;
import dev.mallard.operations.evm.client.ChainClient;
import dev.mallard.operations.evm.client.DeployedChain;
import dev.mallard.operations.evm.client.Wallet;
import dev.mallard.operations.evm.recovery.AcceptedHistory.AcceptedEntry;
import dev.mallard.operations.evm.transfer.DelayedPayouts;
import dev.mallard.operations.family.model.Plan;
import dev.mallard.operations.family.model.Step;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.OptionalLong;

/**
 * Completes the rewind that {@code Inbox.reanchor} began, by voiding the entries after the last
 * genuine delivery, newest first.
 */
public final class Rewind {
  /**
   * The maximum number of entries in one {@code Inbox.unwind} transaction. Each entry fills a new
   * storage slot, and these may take half of a transaction's gas.
   */
  private static final int ENTRIES_PER_STEP = 128;

  private static final long ENTRY_GAS = 30_000;
  private static final long UNWIND_GAS = 200_000;

  private Rewind() {}

  /**
   * Returns the entry count to which a pending rewind goes back, or empty if no rewind is pending.
   */
  public static OptionalLong target(Divergence divergence) throws IOException {
    DeployedChain destination = divergence.destination();
    if (!destination.version().has(REWIND)) {
      return OptionalLong.empty();
    }
    var recovery =
        destination.read(destination.inboxReader().recoveryOf(divergence.source().number()));
    return recovery.isUnwinding() ? OptionalLong.of(recovery.count()) : OptionalLong.empty();
  }

  /**
   * Returns a plan that completes a pending rewind, and then cancels the forged payouts that the
   * rewind made void.
   *
   * @param payer any account on the destination
   * @throws IOException if the Inbox has diverged and no rewind has begun
   */
  public static Plan planCompletion(Divergence divergence, Wallet payer) throws IOException {
    DeployedChain destination = divergence.destination();
    OptionalLong target = target(divergence);
    if (target.isEmpty() && divergence.hasDiverged()) {
      throw new IOException(
          "no rewind has begun on "
              + destination.file().label()
              + ": `mallard recover status` names the next step");
    }
    List<Step> steps = new ArrayList<>();
    if (target.isPresent()) {
      List<AcceptedEntry> held = divergence.accepted().entriesAfter(target.getAsLong());
      ChainClient chain = payer.chain();
      int batch = Math.clamp(chain.gasMax() / 2 / chain.stateGas().slot(), 1, ENTRIES_PER_STEP);
      for (int end = held.size(); end > 0; end -= batch) {
        steps.add(unwindStep(divergence, payer, held.subList(Math.max(0, end - batch), end)));
      }
    }
    for (Payout payout : ForgedPayouts.find(divergence, divergence.forged())) {
      steps.add(
          new Step(
              "cancel the void payout " + payout.key() + " to " + payout.owner(),
              () -> new DelayedPayouts(destination).isReleasedOrCancelled(payout),
              payer.transaction(destination.bridgeCall(bridge -> bridge.cancel(payout.key())))));
    }
    return payer.plan(steps);
  }

  private static Step unwindStep(Divergence divergence, Wallet payer, List<AcceptedEntry> entries) {
    var call =
        divergence
            .destination()
            .inboxCall(inbox ->
                inbox.unwind(
                    divergence.source().number(),
                    entries.getFirst().accBefore().toBytes(),
                    entries.stream().map(held -> held.entry().hash().toBytes()).toList()));
    return new Step(
        "unwind entries "
            + entries.getFirst().entry().index()
            + " to "
            + entries.getLast().entry().index()
            + " from "
            + chainLabel(divergence.source().id()),
        UNWIND_GAS + ENTRY_GAS * entries.size(),
        payer.transaction(call));
  }
}
