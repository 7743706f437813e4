package dev.mallard.testnet.scenarios.demo.workload;

import dev.mallard.chain.Outcome;
import dev.mallard.contracts.Inbox;
import dev.mallard.contracts.Outbox;
import dev.mallard.operations.evm.client.ChainClient;
import dev.mallard.operations.evm.client.EventLogs;
import dev.mallard.stake.BridgeAddress;
import dev.mallard.testnet.harness.chain.FullBlocks;
import dev.mallard.testnet.harness.state.NetworkState;
import dev.mallard.testnet.scenarios.demo.evidence.StreamEvidence.DeliveryTransaction;
import dev.mallard.testnet.scenarios.demo.evidence.StreamEvidence.Execution;
import java.io.IOException;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.LongPredicate;
import java.util.stream.Collectors;
import org.web3j.protocol.core.methods.response.EthBlock;
import org.web3j.protocol.core.methods.response.Log;
import org.web3j.protocol.core.methods.response.TransactionReceipt;

/** Reads the activity of one chain's Outbox and Inbox from the chain's logs and blocks. */
final class ContractLogs {

  private final ChainClient chain;
  private final NetworkState.Contracts contracts;
  private final long firstBlock;
  private final Map<String, String> revertReasons = new HashMap<>();
  private long unreadBlock;

  ContractLogs(ChainClient chain, NetworkState.Contracts contracts, long firstBlock) {
    this.firstBlock = firstBlock;
    this.unreadBlock = firstBlock;
    this.chain = chain;
    this.contracts = contracts;
  }

  /** Returns the indexes of the entries sent to the given chain. */
  List<Long> sent(long destination) throws IOException {
    return chain.logs(contracts.outbox(), Outbox.SENT_EVENT, firstBlock).stream()
        .map(Outbox::getSentEventFromLog)
        .filter(sent -> sent.destination.longValueExact() == destination)
        .map(sent -> sent.index.longValueExact())
        .toList();
  }

  /** Returns the index of the entry that a transaction sent. */
  long sentIndex(TransactionReceipt receipt) throws IOException {
    List<Log> sent =
        EventLogs.of(
            receipt.getLogs(), BridgeAddress.fromHex(contracts.outbox()), Outbox.SENT_EVENT);
    if (sent.isEmpty()) {
      throw new IOException("transaction " + receipt.getTransactionHash() + " sent no entry");
    }
    return Outbox.getSentEventFromLog(sent.getFirst()).index.longValueExact();
  }

  /** Returns the entries that the Inbox accepted from the given chain, with their outcomes. */
  List<Execution> executions(long source) throws IOException {
    List<Execution> executions = new ArrayList<>();
    for (Log log : chain.logs(contracts.inbox(), Inbox.DELIVERED_EVENT, firstBlock)) {
      var delivered = Inbox.getDeliveredEventFromLog(log);
      if (delivered.source.longValueExact() == source) {
        long index = delivered.firstIndex.longValueExact();
        for (byte outcome : delivered.outcomes) {
          executions.add(new Execution(index++, Outcome.ofCode(outcome)));
        }
      }
    }
    return executions;
  }

  /**
   * Returns the indexes of the entries to the given chain for which a receipt has arrived and the
   * sending contract's callback has succeeded (the Inbox's {@code AnswerReceived} event). For a
   * transfer that failed or expired, that callback is the refund.
   */
  Set<Long> refunded(long destination) throws IOException {
    return chain.logs(contracts.inbox(), Inbox.ANSWERRECEIVED_EVENT, firstBlock).stream()
        .map(Inbox::getAnswerReceivedEventFromLog)
        .filter(answer -> answer.destination.longValueExact() == destination && answer.handled)
        .map(answer -> answer.index.longValueExact())
        .collect(Collectors.toSet());
  }

  /**
   * Returns every transaction that called {@code Inbox.deliver} with entries from the given chain.
   */
  List<DeliveryTransaction> deliveries(long source) throws IOException {
    return deliveries(firstBlock, chain.latestBlock(), from -> from == source);
  }

  /**
   * Caches the revert reasons of newly failed deliveries, before the chain node prunes the state
   * that is needed to determine them.
   */
  void cacheRevertReasons() throws IOException {
    long newest = chain.latestBlock();
    var _ = deliveries(unreadBlock, newest, from -> true);
    unreadBlock = newest + 1;
  }

  private List<DeliveryTransaction> deliveries(long first, long last, LongPredicate sources)
      throws IOException {
    List<DeliveryTransaction> deliveries = new ArrayList<>();
    for (long number = first; number <= last; number++) {
      EthBlock.Block block = FullBlocks.read(chain, number);
      for (EthBlock.TransactionResult<?> result : block.getTransactions()) {
        if (result.get() instanceof EthBlock.TransactionObject transaction
            && contracts.inbox().equalsIgnoreCase(transaction.getTo())) {
          Optional<DeliverCall> call = DeliverCall.decode(transaction.getInput());
          if (call.isPresent() && sources.test(call.get().source())) {
            deliveries.add(delivery(block, transaction, call.get()));
          }
        }
      }
    }
    return deliveries;
  }

  private String revertReason(String hash) throws IOException {
    String known = revertReasons.get(hash);
    if (known == null) {
      known = chain.revertError(hash);
      revertReasons.put(hash, known);
    }
    return known;
  }

  private DeliveryTransaction delivery(
      EthBlock.Block block, EthBlock.TransactionObject transaction, DeliverCall call)
      throws IOException {
    TransactionReceipt receipt =
        chain
            .receipt(transaction.getHash())
            .orElseThrow(() -> new IOException("no receipt of " + transaction.getHash()));
    return new DeliveryTransaction(
        transaction.getHash(),
        block.getNumber().longValueExact(),
        block.getTimestamp().longValueExact(),
        transaction.getFrom(),
        receipt.isStatusOK() ? Optional.empty() : Optional.of(revertReason(transaction.getHash())),
        call.firstIndex(),
        call.lastIndex(),
        receipt.getGasUsed().longValueExact());
  }
}
