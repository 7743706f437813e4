package dev.mallard.operations.evm.recovery;

import static dev.mallard.chain.evm.ContractsFeature.CLAIMS;

import dev.mallard.chain.evm.internal.contracts.PayoutEvent;
import dev.mallard.chain.model.Payout;
import dev.mallard.operations.evm.client.DeployedChain;
import dev.mallard.operations.evm.recovery.AcceptedHistory.AcceptedEntry;
import dev.mallard.operations.evm.transfer.DelayedPayouts;
import dev.mallard.stake.Hash32;
import java.io.IOException;
import java.util.List;
import java.util.OptionalLong;
import java.util.Set;
import java.util.stream.Collectors;

/** Finds the pending delayed payouts that were caused by an entry that the source never sent. */
public final class ForgedPayouts {
  private ForgedPayouts() {}

  /**
   * Returns a stream's pending forged payouts, oldest first, including those whose entries a rewind
   * has made void.
   *
   * @param forged the result of {@link Divergence#forged}
   */
  public static List<Payout> find(Divergence divergence, List<AcceptedEntry> forged)
      throws IOException {
    OptionalLong since = divergence.firstForgedBlock();
    if (since.isEmpty()) {
      return List.of();
    }
    DeployedChain destination = divergence.destination();
    boolean hasCauses = destination.version().has(CLAIMS);
    Set<Hash32> hashes =
        forged.stream().map(held -> held.entry().hash()).collect(Collectors.toSet());
    return new DelayedPayouts(destination)
        .waiting(
            divergence.source().id(),
            since.getAsLong(),
            event ->
                hasCauses
                    ? hasForgedCause(divergence, hashes, event.id())
                    : matchesForgedEntry(forged, event));
  }

  /**
   * Returns whether a forged entry caused the payout with the given ID. An entry is forged if its
   * hash is in {@code forged}, or if a rewind made it void and the source never sent it. A void
   * entry that the source did send becomes valid when it is delivered again.
   */
  private static boolean hasForgedCause(Divergence divergence, Set<Hash32> forged, long id)
      throws IOException {
    DeployedChain destination = divergence.destination();
    Hash32 cause = destination.read(destination.payouts().cause(id));
    return forged.contains(cause)
        || (destination.read(destination.inboxReader().isVoid(divergence.source().number(), cause))
            && !divergence.sent().contains(cause));
  }

  /**
   * Returns whether the event of a delayed payout has the same transaction and index as a forged
   * entry. Version 1 contracts need this comparison, because they do not record which entry caused
   * a payout.
   */
  private static boolean matchesForgedEntry(List<AcceptedEntry> forged, PayoutEvent.Delayed event) {
    return forged.stream()
        .anyMatch(held ->
            held.delivery().transaction().equals(event.transaction().toHex())
                && held.entry().subject() == event.index());
  }
}
