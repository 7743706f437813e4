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
import dev.mallard.contracts.Inbox;
import dev.mallard.contracts.TokenBridge;
import dev.mallard.stake.BridgeAddress;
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
    ChainFile destination = deployment.file();
    List<Log> logs =
        deployment
            .chain()
            .receipt(transaction)
            .orElseThrow(() ->
                new IOException(destination.label() + " has no receipt of " + transaction + " yet"))
            .getLogs();
    Optional<Log> delay = delayOf(destination, id, logs);
    return delay.isEmpty() ? new PayoutStatus(State.PAID, "") : ofDelay(deployment, delay.get());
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
