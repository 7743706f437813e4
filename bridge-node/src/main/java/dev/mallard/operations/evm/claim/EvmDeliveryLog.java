package dev.mallard.operations.evm.claim;

import dev.mallard.chain.BlockRef;
import dev.mallard.chain.ChainUnavailableException;
import dev.mallard.chain.FailureKind;
import dev.mallard.chain.evm.EvmTransaction;
import dev.mallard.chain.evm.LogSearch;
import dev.mallard.chain.evm.internal.contracts.InboxReader;
import dev.mallard.contracts.Inbox;
import dev.mallard.operations.evm.client.DeployedChain;
import dev.mallard.operations.evm.client.EventQuery;
import dev.mallard.operations.evm.recovery.DeliveryCalldata;
import dev.mallard.operations.family.model.stream.DeliveryLog;
import dev.mallard.stake.Hash32;
import dev.mallard.stake.RsmId;
import java.io.IOException;
import java.math.BigInteger;
import java.util.List;
import java.util.Optional;
import org.web3j.protocol.core.methods.response.Log;
import org.web3j.utils.Numeric;

/** Reads the Inbox's {@code Delivered} logs, and the call data of their transactions. */
public record EvmDeliveryLog(DeployedChain destination, RsmId source) implements DeliveryLog {
  @Override
  public Page endingAt(long block) throws IOException {
    EventQuery query = query();
    if (block < query.fromBlock()) {
      return new Page(List.of(), List.of(), -1);
    }
    LogSearch.Tail tail = query.search().tail(query.fromBlock(), block);
    return new Page(
        tail.logs().stream().map(EvmDeliveryLog::decode).toList(),
        List.of(),
        tail.from() > query.fromBlock() ? tail.from() - 1 : -1);
  }

  EventQuery query() throws IOException {
    return destination.events(
        destination.file().inbox(), Inbox.DELIVERED_EVENT, BigInteger.valueOf(source.value()));
  }

  static Logged decode(Log log) {
    InboxReader.Delivered event = InboxReader.DELIVERED.decode(log);
    long first = event.firstIndex();
    return new Logged(
        first,
        first + event.outcomes().size() - 1,
        event.sequence(),
        event.acc(),
        new BlockRef(log.getBlockNumber().longValue(), Hash32.fromHex(log.getBlockHash())),
        log.getTransactionIndex().longValue(),
        Optional.of(Hash32.fromHex(log.getTransactionHash())));
  }

  @Override
  public Contents contents(Logged delivery) throws IOException {
    Hash32 block = delivery.block().hash();
    EvmTransaction transaction =
        destination
            .chain()
            .blocks()
            .transaction(delivery.transaction().orElseThrow(), block, delivery.position())
            .orElseThrow(() -> lacks("transaction " + delivery.position() + " of block " + block));
    DeliveryCalldata call =
        new DeliveryCalldata(Numeric.hexStringToByteArray(transaction.call().data()));
    return new Contents(
        call.epoch().longValue(),
        call.contents(delivery.first(), (int) (delivery.last() - delivery.first() + 1)),
        List.of());
  }

  IOException lacks(String what) {
    return new ChainUnavailableException(
        FailureKind.HISTORY_LOST,
        destination.rpcLabel() + " lacks " + what + ": use an archive RPC");
  }
}
