package dev.mallard.chain.evm.internal.read;

import dev.mallard.chain.BlockHead;
import dev.mallard.chain.BlockRef;
import dev.mallard.chain.ChainUnavailableException;
import dev.mallard.chain.UnfinalEntries;
import dev.mallard.chain.evm.ChainProfile;
import dev.mallard.chain.evm.RpcEnvironment;
import dev.mallard.chain.evm.RpcLimits;
import dev.mallard.chain.evm.internal.abi.BridgeAbi;
import dev.mallard.chain.evm.internal.contracts.SentLog;
import dev.mallard.chain.evm.internal.rpc.BlockReader;
import dev.mallard.chain.evm.internal.rpc.EndpointFaultException;
import dev.mallard.chain.evm.internal.rpc.JsonRpcWire;
import dev.mallard.chain.evm.internal.rpc.LogFilter;
import dev.mallard.chain.evm.internal.rpc.LogRecord;
import dev.mallard.chain.evm.internal.rpc.RpcCall;
import dev.mallard.chain.evm.internal.rpc.RpcEndpoint;
import dev.mallard.chain.evm.internal.rpc.RpcExchange;
import dev.mallard.chain.http.HttpEndpoint;
import dev.mallard.stake.BridgeAddress;
import dev.mallard.stake.RsmId;
import dev.mallard.stake.StreamId;
import java.net.URI;
import java.time.Duration;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.TimeUnit;

/**
 * Reads the Outbox entries of blocks that are not yet finalized, for display only. It uses a single
 * endpoint with separate limits, and does not report that endpoint's faults, so that it cannot
 * disturb the reading of finalized blocks.
 */
public final class UnfinalReader {
  /** The response size limit, enough for about a thousand typical messages. */
  private static final int RESPONSE_BYTES_MAX = 1 << 20;

  private static final Duration TIMEOUT = Duration.ofSeconds(3);

  /**
   * The factor by which the block range shrinks when a response is too large. The newest blocks are
   * kept.
   */
  private static final int RANGE_SHRINK_FACTOR = 8;

  private final RsmId chain;
  private final BridgeAddress outbox;
  private final RpcEndpoint endpoint;

  public UnfinalReader(RsmId chain, BridgeAddress outbox, URI url, RpcEnvironment environment) {
    this.chain = chain;
    this.outbox = outbox;
    String name = HttpEndpoint.name(url);
    RpcEnvironment.Transport transport = environment.connect(url, TIMEOUT, RESPONSE_BYTES_MAX);
    RpcExchange exchange =
        new RpcExchange(name, transport, new JsonRpcWire(), environment.timer(), TIMEOUT, 1);
    this.endpoint =
        new RpcEndpoint(name, Optional.of(chain), exchange, ChainProfile.NONE, RpcLimits.DEFAULT);
  }

  /**
   * Returns the entries sent from block {@code from} to {@code latest}, unverified and grouped by
   * block and stream. If the response is too large, only the newest blocks are covered. This takes
   * one log query, repeated for each reduction of the range, and a header lookup if blocks before
   * {@code latest} have entries.
   */
  public List<UnfinalEntries> read(long from, BlockHead latest) throws ChainUnavailableException {
    try {
      LogFilter sent = LogFilter.of(outbox, List.of(BridgeAbi.SENT)).andAny();
      BlockRef newest = latest.ref();
      RpcCall call = from == newest.number() ? sent.in(newest) : sent.in(from, newest.number());
      return entries(sent.read(endpoint.send(call)), latest);
    } catch (EndpointFaultException fault) {
      long before = latest.ref().number() - from;
      if (fault instanceof EndpointFaultException.LimitExceeded && before > 0) {
        return read(latest.ref().number() - before / RANGE_SHRINK_FACTOR, latest);
      }
      throw new ChainUnavailableException(
          "chain " + chain + ": could not read the unfinalized blocks: " + fault.getMessage(),
          fault);
    }
  }

  private List<UnfinalEntries> entries(List<LogRecord> logs, BlockHead latest)
      throws EndpointFaultException {
    Map<BlockAndStream, List<SentLog>> sent = new LinkedHashMap<>();
    LinkedHashSet<BlockRef> earlierBlocks = new LinkedHashSet<>();
    for (LogRecord log : logs) {
      long destination = log.topic(1).number(0);
      if (destination == 0 || destination == chain.value()) {
        throw new EndpointFaultException("malformed response: a message to chain " + destination);
      }
      BlockAndStream key =
          new BlockAndStream(log.block(), new StreamId(chain, new RsmId(destination)));
      sent.computeIfAbsent(key, _ -> new ArrayList<>()).add(SentLog.read(log));
      earlierBlocks.add(log.block());
    }
    earlierBlocks.remove(latest.ref());
    Map<BlockRef, BlockHead> heads = BlockReader.byHash(endpoint, earlierBlocks);
    List<UnfinalEntries> entries = new ArrayList<>();
    sent.forEach((place, inBlock) ->
        entries.add(entries(place.stream(), heads.getOrDefault(place.block(), latest), inBlock)));
    return entries;
  }

  static UnfinalEntries entries(StreamId stream, BlockHead block, List<SentLog> sent) {
    return new UnfinalEntries(
        stream,
        block.ref(),
        TimeUnit.SECONDS.toMillis(block.timestampSeconds()),
        sent.stream().map(SentLog::entry).toList(),
        sent.stream().map(log -> log.log().transaction()).toList());
  }

  /** The key by which entries are grouped. */
  private record BlockAndStream(BlockRef block, StreamId stream) {}
}
