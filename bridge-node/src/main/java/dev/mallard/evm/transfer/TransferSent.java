package dev.mallard.evm.transfer;

import dev.mallard.chain.MessageId;
import dev.mallard.contracts.TokenBridge;
import dev.mallard.evm.chainfile.ChainFile;
import dev.mallard.evm.client.ChainClient;
import dev.mallard.evm.client.EventLogs;
import dev.mallard.stake.BridgeAddress;
import dev.mallard.stake.RsmId;
import dev.mallard.stake.StreamId;
import java.io.IOException;
import java.util.List;
import java.util.Optional;
import org.web3j.protocol.core.methods.response.TransactionReceipt;

/**
 * A transfer that the source chain has sent.
 *
 * @param sender the account that called the TokenBridge, which is not always the transaction's
 *     signer
 */
public record TransferSent(MessageId id, BridgeAddress sender, String transaction) {
  /**
   * Returns the transfers that a transaction sent, including those from nested calls, or empty if
   * the transaction is not mined yet.
   */
  public static Optional<List<TransferSent>> find(ChainFile file, String transaction)
      throws IOException {
    try (ChainClient chain = ChainClient.connect(file)) {
      return chain.receipt(transaction).map(receipt -> in(file, receipt));
    }
  }

  static List<TransferSent> in(ChainFile file, TransactionReceipt receipt) {
    return EventLogs.of(receipt.getLogs(), file.bridge(), TokenBridge.TRANSFERSENT_EVENT).stream()
        .map(TokenBridge::getTransferSentEventFromLog)
        .map(event ->
            new TransferSent(
                new MessageId(
                    new StreamId(file.id(), new RsmId(event.destination.longValueExact())),
                    event.index.longValueExact()),
                BridgeAddress.fromHex(event.sender),
                receipt.getTransactionHash()))
        .toList();
  }
}
