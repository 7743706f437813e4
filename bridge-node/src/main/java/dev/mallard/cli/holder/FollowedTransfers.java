package dev.mallard.cli.holder;

import dev.mallard.operations.family.Chains;
import dev.mallard.operations.family.History;
import dev.mallard.operations.family.chain.ChainDescriptor;
import dev.mallard.operations.family.model.message.Lookup;
import dev.mallard.operations.family.model.transfer.SentTransfer;
import dev.mallard.operations.flow.send.AccountHistory;
import dev.mallard.operations.flow.send.Executor;
import dev.mallard.operations.flow.send.TransactionRecord;
import dev.mallard.stake.BridgeAddress;
import java.io.IOException;
import java.util.ArrayList;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;

/**
 * The transfers and purchases of gas that one transaction has sent, and their source chain, as
 * {@code mallard transfer --follow} finds them.
 */
record FollowedTransfers(
    ChainDescriptor source, List<SentTransfer> transfers, List<SentTransfer> gasPurchases) {
  /**
   * Signals that an earlier run has sent the transfer, but that its message ID cannot be read
   * because the chain node has pruned the transaction's receipt.
   */
  static final class PrunedException extends IOException {
    PrunedException(String transaction, IOException cause) {
      super(
          "transaction "
              + transaction
              + " has sent the transfer, but the chain node has pruned its receipt: follow it with an archive node",
          cause);
    }
  }

  private static final class NotFoundException extends IOException {
    NotFoundException(String message) {
      super(message);
    }
  }

  /** Returns the transfer that an earlier run of this payment has sent. */
  static Optional<FollowedTransfers> ofEarlierRun(
      Chains chains, ChainDescriptor source, AccountHistory payer) throws IOException {
    Optional<TransactionRecord> sent = payer.executed(Executor.TRANSFER);
    if (sent.isEmpty()) {
      return Optional.empty();
    }
    FollowedTransfers found;
    try {
      found =
          find(chains, List.of(source), List.of(sent.get().id(), sent.get().signed().reference()));
    } catch (NotFoundException pruned) {
      List<BridgeAddress> carriers = new ArrayList<>(source.applications().routes());
      carriers.add(chains.open(source).tokenBridge().address());
      String to = sent.get().signed().content().get("to");
      throw carriers.stream().anyMatch(carrier -> carrier.toHex().equalsIgnoreCase(to))
          ? new PrunedException(sent.get().id(), pruned)
          : pruned;
    }
    if (found.transfers().isEmpty()) {
      throw new IOException("the idempotency key was used for another bridge: choose a new key");
    }
    return Optional.of(found);
  }

  /**
   * Searches each chain in turn for a transaction, given the ids under which it may have been
   * mined. It reports the transaction as missing only if all chains could be read.
   */
  static FollowedTransfers find(
      Chains chains, List<ChainDescriptor> sources, List<String> references) throws IOException {
    List<IOException> failures = new ArrayList<>();
    Set<String> advice = new LinkedHashSet<>();
    for (ChainDescriptor source : sources) {
      for (String reference : references) {
        try {
          History history = chains.open(source).history();
          Lookup<List<SentTransfer>> sent = history.transfers(reference);
          if (sent.found().isPresent()) {
            return new FollowedTransfers(
                source, sent.found().get(), history.gasPurchases(reference));
          }
          sent.obstacle().ifPresent(advice::add);
        } catch (IOException unreadable) {
          failures.add(unreadable);
        }
      }
    }
    throw failures.isEmpty()
        ? new NotFoundException(
            ("none of the known chains has mined transaction " + references.getFirst())
                + (": " + String.join("; ", advice)))
        : failures.getFirst();
  }
}
