package dev.mallard.bridge.evm.transfer;

import static dev.mallard.bridge.evm.client.ContractViews.callView;

import dev.mallard.bridge.evm.chainfile.ChainFile;
import dev.mallard.bridge.evm.client.ChainTime;
import dev.mallard.bridge.evm.client.ContractState;
import dev.mallard.bridge.evm.client.DeployedChain;
import dev.mallard.bridge.evm.client.EventLogs;
import dev.mallard.bridge.family.model.transfer.PayoutStatus;
import dev.mallard.bridge.family.model.transfer.PayoutStatus.State;
import dev.mallard.chain.MessageId;
import dev.mallard.chain.TransferDelay;
import dev.mallard.contracts.Inbox;
import dev.mallard.contracts.TokenBridge;
import dev.mallard.stake.BridgeAddress;
import java.io.IOException;
import java.math.BigInteger;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.TimeUnit;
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
    Optional<Log> delay = firstDelay(deployment, id, logs);
    return delay.isEmpty() ? new PayoutStatus(State.PAID, "") : ofDelay(deployment, delay.get());
  }

  /** Like {@link #read}, as the message index stores it. Returns empty for an unknown state. */
  public static Optional<TransferDelay> record(
      DeployedChain deployment, MessageId id, String transaction) throws IOException {
    List<Log> logs = logsOf(deployment, transaction);
    if (isAmbiguous(deployment, id, logs)) {
      return Optional.empty();
    }
    Optional<Log> log = firstDelay(deployment, id, logs);
    if (log.isEmpty()) {
      return Optional.of(TransferDelay.PAID_AT_ONCE);
    }
    var event = TokenBridge.getTransferDelayedEventFromLog(log.get());
    long block = log.get().getBlockNumber().longValueExact();
    long readyAt = event.readyAt.longValueExact();
    boolean isLimit = readyAt > deployment.chain().blocks().header(block).timestampSeconds();
    TransferDelay delay =
        new TransferDelay(
            event.id.longValueExact(),
            isLimit ? TransferDelay.State.LIMIT : TransferDelay.State.PAUSE,
            isLimit ? TimeUnit.SECONDS.toMillis(readyAt) : 0);
    return switch (ofDelay(deployment, log.get()).state()) {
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

  /** No log shows which of several undone entries with one index was the repeated one. */
  private static boolean isAmbiguous(DeployedChain deployment, MessageId id, List<Log> logs)
      throws IOException {
    if (!isRepeated(deployment.file(), id, logs)) {
      return false;
    }
    BigInteger source = BigInteger.valueOf(id.stream().source().value());
    int undone = 0;
    long before = 0;
    // A rewind first logs the count from which it starts.
    for (Log log : deployment.events(deployment.inbox(), Inbox.UNWOUND_EVENT, source).all()) {
      long count = Inbox.getUnwoundEventFromLog(log).count.longValueExact();
      undone += count < id.index() && id.index() <= before ? 1 : 0;
      before = count;
    }
    return undone != 1;
  }

  /** Finds the delay in a delivery's logs or, for a repeated entry, in its first delivery. */
  private static Optional<Log> firstDelay(DeployedChain deployment, MessageId id, List<Log> logs)
      throws IOException {
    ChainFile destination = deployment.file();
    if (!isRepeated(destination, id, logs)) {
      return delayOf(destination, id, logs);
    }
    BigInteger source = BigInteger.valueOf(id.stream().source().value());
    BigInteger index = BigInteger.valueOf(id.index());
    for (Log log :
        deployment
            .events(deployment.bridge(), TokenBridge.TRANSFERDELAYED_EVENT, source, index)
            .all()) {
      List<Log> earlier = logsOf(deployment, log.getTransactionHash());
      Optional<Log> delay = delayOf(destination, id, earlier);
      // A claim's refund has the same event, but outside a delivery.
      if (delay.isPresent()
          && !EventLogs.of(earlier, destination.inbox(), Inbox.DELIVERED_EVENT).isEmpty()) {
        return delay;
      }
    }
    return Optional.empty();
  }

  private static Optional<Log> delayOf(ChainFile destination, MessageId id, List<Log> logs) {
    BigInteger index = BigInteger.valueOf(id.index());
    for (int i = 0; i < logs.size(); i++) {
      if (EventLogs.isOf(logs.get(i), destination.bridge(), TokenBridge.TRANSFERDELAYED_EVENT)) {
        var delay = TokenBridge.getTransferDelayedEventFromLog(logs.get(i));
        // A delayed refund also emits TransferDelayed, and its index, which belongs to the
        // reverse stream, may equal this transfer's. Only a refund is followed by AnswerReceived.
        boolean isRefund =
            i + 1 < logs.size()
                && EventLogs.isOf(logs.get(i + 1), destination.inbox(), Inbox.ANSWERRECEIVED_EVENT)
                && Inbox.getAnswerReceivedEventFromLog(logs.get(i + 1)).index.equals(index);
        if (delay.source.longValue() == id.stream().source().value()
            && delay.index.equals(index)
            && !isRefund) {
          return Optional.of(logs.get(i));
        }
      }
    }
    return Optional.empty();
  }

  private static PayoutStatus ofDelay(DeployedChain deployment, Log log) throws IOException {
    var delay = TokenBridge.getTransferDelayedEventFromLog(log);
    TokenBridge bridge = deployment.bridge();
    var waiting = ContractState.delayedPayout(bridge, delay.id);
    if (waiting.amount().signum() == 0) {
      long block = log.getBlockNumber().longValueExact();
      Optional<Log> released =
          new DelayedPayouts(deployment).releases(delay.id).since(block).newest();
      return new PayoutStatus(released.isPresent() ? State.PAID : State.CANCELLED, "");
    }
    String why = "until an account releases it";
    if (callView(bridge.isPaused(delay.source))) {
      why = "until the pause ends";
    } else if (delay.readyAt.compareTo(ChainTime.now(deployment.chain())) > 0
        && deployment.limit(BridgeAddress.fromHex(waiting.token()), delay.source).isPresent()) {
      why = "for the rate limit, until " + ChainTime.instant(delay.readyAt);
    }
    return new PayoutStatus(State.DELAYED, why);
  }
}
