package dev.mallard.chain.algorand.internal.registry;

import dev.mallard.chain.ChainUnavailableException;
import dev.mallard.chain.algorand.internal.plan.Plan;
import dev.mallard.chain.algorand.internal.send.GroupSender;
import dev.mallard.chain.algorand.internal.transactions.SignedGroup;
import dev.mallard.chain.algorand.internal.transactions.Transaction;
import java.util.List;
import java.util.Optional;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Sends a validator's calls to the registry one transaction group at a time, so that the node does
 * not repeat, and pay again for, a call that is still pending. Not thread-safe.
 */
final class RegistryCalls {
  private static final Logger LOG = LoggerFactory.getLogger(RegistryCalls.class);

  private final GroupSender sender;
  private Optional<SignedGroup> pending = Optional.empty();

  RegistryCalls(GroupSender sender) {
    this.sender = sender;
  }

  /** Returns whether the last group may still be included in a block. */
  boolean isBusy() throws ChainUnavailableException {
    if (pending.isPresent()
        && !(sender.status(pending.get()) instanceof GroupSender.Status.Pending)) {
      pending = Optional.empty();
    }
    return pending.isPresent();
  }

  /** Sends the calls if they pass a simulation, and otherwise returns the reason. */
  Optional<String> send(List<Transaction> calls, String purpose) throws ChainUnavailableException {
    return switch (sender.plan(calls)) {
      case Plan.Failed(String reason) -> Optional.of(reason);
      case Plan.Ready ready -> {
        // Record the group before sending it, because it may reach algod even if the request fails.
        pending = Optional.of(ready.signed());
        Optional<String> refusal = sender.send(ready.signed());
        if (refusal.isPresent()) {
          pending = Optional.empty();
        } else {
          LOG.info(
              "sent {} in transaction {}",
              purpose,
              ready.signed().ids().get(ready.firstCall() + calls.size() - 1));
        }
        yield refusal;
      }
    };
  }
}
