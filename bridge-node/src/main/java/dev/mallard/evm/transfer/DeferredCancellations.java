package dev.mallard.evm.transfer;

import static dev.mallard.evm.client.ContractViews.callView;

import dev.mallard.chain.evm.ContractsFeature;
import dev.mallard.contracts.Outbox;
import dev.mallard.evm.client.SentSearch;
import dev.mallard.evm.client.SentSearch.Sent;
import dev.mallard.evm.client.Step;
import dev.mallard.evm.client.WritableChain;
import dev.mallard.stake.Hash32;
import java.io.IOException;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import org.web3j.protocol.core.methods.response.Log;

/**
 * Finds the cancelled payouts that the destination has not reported to the source yet, because its
 * Outbox limits the rate of such reports. Any account can send a deferred report later, which opens
 * the claim on the source ([DLV-6]).
 */
record DeferredCancellations(WritableChain source, WritableChain destination) {
  private static final long GAS = 200_000;

  /**
   * Returns the cancelled payouts that the destination has yet to report to the source. Forged
   * transfers are left out, because no holder is owed a refund.
   */
  List<Claimable> all() throws IOException {
    if (!canDefer()) {
      return List.of();
    }
    List<Sent> genuine = new ArrayList<>();
    List<Claimable> found = new ArrayList<>();
    try {
      Set<Hash32> causes = waitingCauses();
      if (!causes.isEmpty()) {
        var _ =
            new SentSearch(source, destination.number())
                .newest(
                    sent -> causes.remove(sent.hash()) && genuine.add(sent) && causes.isEmpty());
      }
      for (Sent sent : genuine) {
        of(sent).ifPresent(found::add);
      }
    } catch (IOException e) {
      found.add(
          new Claimable.Unknown(
              "not all deferred cancellations on chain "
                  + destination.id()
                  + " were checked, so give your transfer's ID: "
                  + e.getMessage()));
    }
    return found;
  }

  private Set<Hash32> waitingCauses() throws IOException {
    Set<Hash32> causes = new HashSet<>();
    for (Log log :
        destination
            .events(destination.outbox(), Outbox.CANCELLATIONDEFERRED_EVENT, source.number())
            .all()) {
      byte[] cause = Outbox.getCancellationDeferredEventFromLog(log).cause;
      if (callView(destination.outbox().isCancellationDeferred(source.number(), cause))) {
        causes.add(Hash32.of(cause));
      }
    }
    return causes;
  }

  /**
   * Returns a plan that reports the cancellation of one transfer's payout to the source, or empty
   * if the destination has no such report waiting to be sent.
   */
  Optional<Claimable> of(Sent sent) throws IOException {
    Outbox outbox = destination.outbox();
    byte[] cause = sent.hash().toBytes();
    Step.Check isSent = () -> !callView(outbox.isCancellationDeferred(source.number(), cause));
    if (!canDefer() || isSent.holds()) {
      return Optional.empty();
    }
    Step.Task send =
        destination.transaction(outbox, outbox.sendCancellation(source.number(), cause));
    String description = "report the cancelled payout of " + sent.id() + " to chain " + source.id();
    Step step = new Step(description, GAS, isSent, send.unlessPreempted(isSent));
    List<String> next =
        List.of("Then repeat this command: a claim opens on chain " + source.id() + ".");
    return Optional.of(new Claimable.Due(destination.plan(List.of(step)), () -> next));
  }

  private boolean canDefer() throws IOException {
    return destination.version().has(ContractsFeature.DEFERRED_CANCELLATIONS);
  }
}
