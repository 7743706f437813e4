package dev.mallard.operations.evm.transfer;

import dev.mallard.chain.MessageId;
import dev.mallard.chain.TransferDelay;
import dev.mallard.chain.evm.internal.contracts.InboxReader;
import dev.mallard.chain.evm.internal.contracts.PayoutEvent;
import dev.mallard.chain.evm.internal.contracts.PayoutEvent.Delayed;
import dev.mallard.chain.evm.internal.contracts.PayoutEvent.Kind;
import dev.mallard.chain.model.Payout;
import dev.mallard.contracts.Inbox;
import dev.mallard.operations.evm.chainfile.ChainFile;
import dev.mallard.operations.evm.client.ChainTime;
import dev.mallard.operations.evm.client.DeployedChain;
import dev.mallard.operations.evm.client.EventLogs;
import dev.mallard.operations.family.model.transfer.PayoutStatus;
import dev.mallard.operations.family.model.transfer.PayoutStatus.State;
import java.io.IOException;
import java.math.BigInteger;
import java.util.List;
import java.util.Optional;
import org.web3j.protocol.core.methods.response.Log;

/** Reads the payout of a transfer that an EVM chain has executed. */
public final class TransferPayout {
  private TransferPayout() {}

  /**
   * Reads the payout state from the destination chain.
   *
   * @param transaction the hash of the transaction that executed the transfer on the destination
   */
  public static PayoutStatus read(DeployedChain deployment, MessageId id, String transaction)
      throws IOException {
    List<Log> logs = logsOf(deployment, transaction);
    if (isAmbiguous(deployment, id, logs)) {
      throw new IOException(
          "the payout is unknown, because several rewinds hide its first delivery");
    }
    Optional<Delayed> delay = firstDelay(deployment, id, logs);
    return delay.isEmpty() ? new PayoutStatus(State.PAID, "") : ofDelay(deployment, delay.get());
  }

  /**
   * Reads the payout state of an executed transfer, in the form that the message index stores.
   * Returns empty if the state is unknown.
   */
  public static Optional<TransferDelay> record(
      DeployedChain deployment, MessageId id, String transaction) throws IOException {
    List<Log> logs = logsOf(deployment, transaction);
    if (isAmbiguous(deployment, id, logs)) {
      return Optional.empty();
    }
    Optional<Delayed> event = firstDelay(deployment, id, logs);
    if (event.isEmpty()) {
      return Optional.of(TransferDelay.PAID_AT_ONCE);
    }
    TransferDelay delay =
        event.get().toDelay(Optional.empty(), deployment.chain().timeOf(event.get().block()));
    return switch (ofDelay(deployment, event.get()).state()) {
      case PAID -> Optional.of(delay.ended(TransferDelay.State.RELEASED));
      case CANCELLED -> Optional.of(delay.ended(TransferDelay.State.CANCELLED));
      case DELAYED -> Optional.of(delay);
      case UNKNOWN -> Optional.empty();
    };
  }

  private static List<Log> logsOf(DeployedChain deployment, String transaction) throws IOException {
    String label = deployment.file().label();
    return deployment
        .chain()
        .receipt(transaction)
        .orElseThrow(() -> new IOException(label + " has no receipt of " + transaction + " yet"))
        .getLogs();
  }

  /** Returns whether the Inbox skipped the entry, because it had run before a rewind. */
  private static boolean isRepeated(ChainFile destination, MessageId id, List<Log> logs) {
    long source = id.stream().source().value();
    return !EventLogs.of(logs, destination.inbox(), Inbox.ENTRYREPEATED_EVENT, source, id.index())
        .isEmpty();
  }

  /**
   * Returns whether the entry's first delivery cannot be identified. If several rewinds of the
   * Inbox have each undone an entry with this index, no log shows which of them this delivery
   * repeats.
   */
  private static boolean isAmbiguous(DeployedChain deployment, MessageId id, List<Log> logs)
      throws IOException {
    if (!isRepeated(deployment.file(), id, logs)) {
      return false;
    }
    BigInteger source = BigInteger.valueOf(id.stream().source().value());
    int undone = 0;
    long before = 0;
    // Each log of a rewind holds an entry count, and a rewind's first log holds the count from
    // which it starts. So wherever the count drops from one log to the next, the entries between
    // the two counts were undone.
    for (Log log :
        deployment.events(deployment.file().inbox(), Inbox.UNWOUND_EVENT, source).all()) {
      long count = InboxReader.UNWOUND.decode(log);
      undone += count < id.index() && id.index() <= before ? 1 : 0;
      before = count;
    }
    return undone != 1;
  }

  /**
   * Finds the event that delayed the payout in a delivery's logs. If the entry was delivered again
   * after a rewind of the Inbox, the event is in its first delivery.
   */
  private static Optional<Delayed> firstDelay(
      DeployedChain deployment, MessageId id, List<Log> logs) throws IOException {
    ChainFile destination = deployment.file();
    if (!isRepeated(destination, id, logs)) {
      return delayOf(destination, id, logs);
    }
    long source = id.stream().source().value();
    for (Log log :
        deployment.events(deployment.payouts(), List.of(Kind.DELAYED), source, id.index()).all()) {
      Optional<Delayed> delay =
          delayOf(destination, id, logsOf(deployment, log.getTransactionHash()));
      if (delay.isPresent()) {
        return delay;
      }
    }
    return Optional.empty();
  }

  /**
   * Finds the event that delayed this transfer's payout. Refunds are skipped, because a refund's
   * index belongs to the reverse stream, and may equal this transfer's.
   */
  private static Optional<Delayed> delayOf(ChainFile destination, MessageId id, List<Log> logs)
      throws IOException {
    return PayoutEvent.delaysIn(logs, destination.bridge(), destination.inbox()).stream()
        .filter(delay -> delay.remote() == id.stream().source().value())
        .filter(delay -> delay.index() == id.index() && !delay.isRefund())
        .findFirst();
  }

  private static PayoutStatus ofDelay(DeployedChain deployment, Delayed delay) throws IOException {
    Optional<Payout> waiting = deployment.read(deployment.payouts().waiting(delay.id()));
    if (waiting.isEmpty()) {
      Optional<Log> released =
          new DelayedPayouts(deployment).releases(delay.id()).since(delay.block()).newest();
      return new PayoutStatus(released.isPresent() ? State.PAID : State.CANCELLED, "");
    }
    BigInteger readyAt = waiting.get().readySeconds();
    String why = "until an account releases it";
    if (deployment.read(deployment.payouts().isPaused(delay.remote()))) {
      why = "until the pause ends";
    } else if (readyAt.compareTo(ChainTime.now(deployment.chain())) > 0
        && deployment
            .limit(waiting.get().token(), BigInteger.valueOf(delay.remote()))
            .isPresent()) {
      why = "for the rate limit, until " + ChainTime.instant(readyAt);
    }
    return new PayoutStatus(State.DELAYED, why);
  }
}
