package dev.mallard.evm.transfer;

import dev.mallard.chain.MessageId;
import dev.mallard.contracts.TokenBridge;
import dev.mallard.evm.chainfile.ChainFile;
import dev.mallard.evm.client.DeployedChain;
import dev.mallard.evm.client.EventLogs;
import dev.mallard.family.transfer.SentTransfer;
import dev.mallard.stake.BridgeAddress;
import dev.mallard.stake.RsmId;
import dev.mallard.stake.StreamId;
import java.io.IOException;
import java.util.List;
import java.util.Optional;
import org.web3j.protocol.core.methods.response.TransactionReceipt;

/** Decodes the TokenBridge's {@code TransferSent} events. */
public final class TransferSent {
  private TransferSent() {}

  /**
   * Returns the transfers that a transaction sent, including those from nested calls, or empty if
   * the transaction is not mined yet.
   */
  public static Optional<List<SentTransfer>> find(DeployedChain source, String transaction)
      throws IOException {
    return source.chain().receipt(transaction).map(receipt -> in(source.file(), receipt));
  }

  static List<SentTransfer> in(ChainFile file, TransactionReceipt receipt) {
    return EventLogs.of(receipt.getLogs(), file.bridge(), TokenBridge.TRANSFERSENT_EVENT).stream()
        .map(TokenBridge::getTransferSentEventFromLog)
        .map(event ->
            new SentTransfer(
                new MessageId(
                    new StreamId(file.id(), new RsmId(event.destination.longValueExact())),
                    event.index.longValueExact()),
                BridgeAddress.fromHex(event.sender),
                receipt.getTransactionHash(),
                Optional.empty()))
        .toList();
  }
}
