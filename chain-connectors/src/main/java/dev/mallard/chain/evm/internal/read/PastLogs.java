package dev.mallard.chain.evm.internal.read;

import dev.mallard.chain.BlockHead;
import dev.mallard.chain.BlockRef;
import dev.mallard.chain.ChainHistory;
import dev.mallard.chain.ChainUnavailableException;
import dev.mallard.chain.InboxEvent;
import dev.mallard.chain.evm.internal.abi.BridgeAbi;
import dev.mallard.chain.evm.internal.contracts.SentLog;
import dev.mallard.chain.evm.internal.rpc.BlockReader;
import dev.mallard.chain.evm.internal.rpc.EndpointFaultException;
import dev.mallard.chain.evm.internal.rpc.EndpointState;
import dev.mallard.chain.evm.internal.rpc.LogReader;
import dev.mallard.chain.evm.internal.rpc.LogRecord;
import dev.mallard.chain.evm.internal.rpc.RpcCall;
import dev.mallard.chain.evm.internal.rpc.RpcEndpoint;
import dev.mallard.chain.evm.internal.rpc.RpcPool;
import dev.mallard.stake.BridgeAddress;
import dev.mallard.stake.Hash32;
import dev.mallard.stake.StreamId;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;

/**
 * Reads old logs, for example to fill gaps in the message index, from the first healthy endpoint
 * that has them.
 *
 * @param relaying the pool with which the connector relays messages; it is only asked which
 *     endpoints are healthy
 * @param own separate clients of the same URLs, so that a refused query does not lower the batch
 *     and range limits that relaying uses
 */
public record PastLogs(
    RpcPool relaying, RpcPool own, InboxStreams inbox, BridgeAddress outbox, long firstBlock)
    implements ChainHistory {

  /** Skips block 0, which has no logs, and does not exist on a Cosmos chain. */
  public PastLogs {
    firstBlock = Math.max(1, firstBlock);
  }

  @Override
  public Page<InboxEvent> events(StreamId incoming, long from, long to)
      throws ChainUnavailableException {
    Hash32 other = BridgeAbi.topic(incoming.source());
    return read(
        to,
        endpoint -> {
          Page<LogRecord> page =
              newest(endpoint, from, to, (first, last) -> inbox.logs(endpoint, other, first, last));
          return new Page<>(page.first(), inbox.events(endpoint, page.items()));
        });
  }

  @Override
  public Page<Sent> sent(StreamId outgoing, long firstIndex, long lastIndex, long to)
      throws ChainUnavailableException {
    OutboxLogs.IndexRange range = new OutboxLogs.IndexRange(firstIndex, lastIndex);
    return read(
        to,
        endpoint -> {
          LogReader.Query query = new OutboxLogs(endpoint, outbox, outgoing).query(range);
          Page<LogRecord> page = newest(endpoint, Math.min(firstBlock, to), to, query);
          Set<BlockRef> blocks = new LinkedHashSet<>();
          page.items().forEach(log -> blocks.add(log.block()));
          Map<BlockRef, BlockHead> heads = BlockReader.byHash(endpoint, blocks);
          List<Sent> sent = new ArrayList<>();
          for (LogRecord log : page.items()) {
            SentLog decoded = SentLog.read(log);
            BlockHead block = Objects.requireNonNull(heads.get(log.block()));
            sent.add(new Sent(block, log.transaction(), decoded.entry(), decoded.acc()));
          }
          return new Page<>(page.first(), sent);
        });
  }

  private static Page<LogRecord> newest(
      RpcEndpoint endpoint, long from, long to, LogReader.Query query)
      throws EndpointFaultException {
    Map<Long, BlockHead> heads = new HashMap<>();
    LogReader.Page page =
        endpoint
            .logs()
            .newest(
                from,
                to,
                (first, last) -> {
                  // Require the first block's header, because some endpoints return no logs,
                  // instead of an error, for blocks that they have pruned.
                  heads.put(first, BlockReader.head(endpoint.send(RpcCall.block(first)), first));
                  // Request the logs twice, because some endpoints occasionally return an empty
                  // result, and the message index reads a block only once. A query may combine
                  // calls for two contracts, so even a result with logs may lack the event of a
                  // delayed payout.
                  return query.repeated().in(first, last);
                });
    return new Page<>(Objects.requireNonNull(heads.get(page.from())), page.logs());
  }

  private <T> T read(long block, RpcPool.Reading<T> reading) throws ChainUnavailableException {
    StringBuilder problems = new StringBuilder("no sound RPC returned the logs of block " + block);
    for (int i = 0; i < own.endpoints().size(); i++) {
      EndpointState endpoint = own.endpoints().get(i);
      if (relaying.endpoints().get(i).servesReads()) {
        try {
          return endpoint.read(reading);
        } catch (EndpointFaultException fault) {
          problems.append("; ").append(endpoint.name()).append(": ").append(fault.getMessage());
        }
      }
    }
    throw new ChainUnavailableException(problems.toString());
  }
}
