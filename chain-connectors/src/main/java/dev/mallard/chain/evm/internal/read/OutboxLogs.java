package dev.mallard.chain.evm.internal.read;

import dev.mallard.chain.BlockRef;
import dev.mallard.chain.evm.internal.abi.BridgeAbi;
import dev.mallard.chain.evm.internal.contracts.OutboxReader;
import dev.mallard.chain.evm.internal.contracts.SentLog;
import dev.mallard.chain.evm.internal.rpc.AbiReader;
import dev.mallard.chain.evm.internal.rpc.EndpointFaultException;
import dev.mallard.chain.evm.internal.rpc.LogFilter;
import dev.mallard.chain.evm.internal.rpc.LogReader;
import dev.mallard.chain.evm.internal.rpc.LogRecord;
import dev.mallard.chain.evm.internal.rpc.RpcCall;
import dev.mallard.chain.evm.internal.rpc.RpcEndpoint;
import dev.mallard.chain.evm.internal.rpc.RpcResponse;
import dev.mallard.chain.model.StreamPosition;
import dev.mallard.stake.BridgeAddress;
import dev.mallard.stake.Hash32;
import dev.mallard.stake.StreamId;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Deque;
import java.util.List;
import java.util.Optional;
import java.util.stream.LongStream;

/** Reads the state and the {@code Sent} logs of one Outbox stream from one endpoint. */
public record OutboxLogs(RpcEndpoint endpoint, BridgeAddress outbox, StreamId stream) {
  /**
   * The maximum number of log queries in one backward search. At the default of 2,000 blocks per
   * query, they cover half a million blocks.
   */
  private static final int RANGES_BACK_MAX = 256;

  RpcCall stateCall(BlockRef at) {
    return new OutboxReader(outbox).stream(BridgeAbi.id(stream.destination())).at(at);
  }

  StreamPosition parseState(RpcResponse response) throws EndpointFaultException {
    return parseState(response, outbox);
  }

  /**
   * Parses the response to a call of {@code Outbox.stream}. The address is used only in error
   * messages.
   */
  public static StreamPosition parseState(RpcResponse response, BridgeAddress outbox)
      throws EndpointFaultException {
    AbiReader words =
        response.abi(
            "the Outbox's state",
            outbox + ": check the Outbox's address, or wait for its deployment");
    return OutboxReader.STREAM.from(words);
  }

  /**
   * Returns the stream's state at each block, or empty for a block whose state the endpoint no
   * longer has. Pruned nodes keep the state of only a few blocks.
   */
  List<Optional<StreamPosition>> retainedStates(List<BlockRef> blocks)
      throws EndpointFaultException {
    List<Optional<StreamPosition>> states = new ArrayList<>(blocks.size());
    for (RpcResponse response : endpoint.send(blocks.stream().map(this::stateCall).toList())) {
      states.add(
          response instanceof RpcResponse.Result
              ? Optional.of(parseState(response))
              : Optional.empty());
    }
    return states;
  }

  /**
   * Returns the entries of the index range that the given blocks hold, as one list per block. The
   * logs are requested by block hash.
   */
  List<List<SentLog>> sentIn(List<BlockRef> blocks, IndexRange range)
      throws EndpointFaultException {
    LogFilter filter = filter(range);
    List<RpcResponse> responses = endpoint.send(blocks.stream().map(filter::in).toList());
    List<List<SentLog>> sent = new ArrayList<>(blocks.size());
    for (int i = 0; i < blocks.size(); i++) {
      List<SentLog> inBlock = new ArrayList<>();
      for (LogRecord log : filter.read(responses.get(i))) {
        if (!log.block().equals(blocks.get(i))) {
          throw new EndpointFaultException.Suspect(
              "requested logs of block " + blocks.get(i) + ", got logs of block " + log.block());
        }
        inBlock.add(SentLog.read(log));
      }
      sent.add(inBlock);
    }
    return sent;
  }

  /**
   * An inclusive range of entry indexes to request. A log query can filter by entry index, which is
   * a topic of {@code Sent}. The range therefore bounds the size of the response, however many
   * entries the blocks hold.
   */
  public record IndexRange(long first, long last) {}

  /**
   * Returns the blocks in {@code from..to} that hold entries of the index range. The result is
   * unverified, and serves only to find the blocks. The search stops as soon as the last entry is
   * found.
   *
   * @param blocksMax the maximum number of blocks to return
   */
  List<EntryBlock> locate(long from, long to, IndexRange range, int blocksMax)
      throws EndpointFaultException {
    List<EntryBlock> found = new ArrayList<>();
    long next = from;
    while (next <= to && found.size() < blocksMax && !isComplete(found, range)) {
      LogReader.Page page = endpoint.logs().oldest(next, to, query(range));
      locateInto(found, page);
      next = page.to() + 1;
    }
    return found.subList(0, Math.min(blocksMax, found.size()));
  }

  /**
   * Returns whether an entry's log is in the last {@code blocks} blocks up to {@code to}. It makes
   * one log query, so it searches fewer blocks if the endpoint limits a query's block range.
   */
  boolean isInNewest(long index, long to, int blocks) throws EndpointFaultException {
    LogReader.Query query = query(new IndexRange(index, index));
    return !endpoint.logs().newest(Math.max(0, to - blocks + 1), to, query).logs().isEmpty();
  }

  /** An entry's block and index, and the accumulator after it. */
  record Located(BlockRef block, long index, Hash32 acc) {}

  /**
   * Requests the logs of entries a second time, and fails unless they show the given block, index
   * and accumulator. A backend that lags returns no log, so missing logs are requested again until
   * several attempts in a row have found none of them.
   */
  void requireAgain(Collection<Located> entries) throws EndpointFaultException {
    List<Located> open = List.copyOf(entries);
    int emptyAttempts = 0;
    while (!open.isEmpty()) {
      List<RpcResponse> responses =
          endpoint.send(open.stream().map(it -> filter(it).in(it.block())).toList());
      List<Located> missing = new ArrayList<>();
      for (int i = 0; i < open.size(); i++) {
        List<LogRecord> logs = filter(open.get(i)).read(responses.get(i));
        if (logs.isEmpty()) {
          missing.add(open.get(i));
        } else if (!open.get(i).equals(located(logs.getFirst()))) {
          throw new EndpointFaultException.Suspect(
              "gave inconsistent logs for entry " + open.get(i).index());
        }
      }
      emptyAttempts = missing.size() < open.size() ? 0 : emptyAttempts + 1;
      if (emptyAttempts == LogReader.EMPTY_ATTEMPTS) {
        throw new EndpointFaultException.Suspect(
            "logs are missing: block "
                + open.getFirst().block()
                + " no longer has entry "
                + open.getFirst().index());
      }
      open = missing;
    }
  }

  private static Located located(LogRecord log) throws EndpointFaultException {
    return new Located(log.block(), log.entryIndex(), SentLog.read(log).acc());
  }

  private static boolean isComplete(List<EntryBlock> found, IndexRange range) {
    return !found.isEmpty() && found.getLast().lastIndex() >= range.last();
  }

  /** A block that holds requested entries, and the index of the last such entry in it. */
  record EntryBlock(long block, Hash32 hash, long lastIndex) {}

  LogReader.Query query(IndexRange range) {
    return filter(range).at(endpoint);
  }

  private static void locateInto(List<EntryBlock> found, LogReader.Page page)
      throws EndpointFaultException {
    for (LogRecord log : page.logs()) {
      long block = log.block().number();
      if (!found.isEmpty() && found.getLast().block() == block) {
        found.removeLast();
      }
      found.add(new EntryBlock(block, log.block().hash(), log.entryIndex()));
    }
  }

  /**
   * Returns all entries of the index range, searching backwards from a block. Returns an empty list
   * if {@link #RANGES_BACK_MAX} queries do not reach the first of them.
   */
  public List<SentLog> sentBefore(long block, IndexRange range) throws EndpointFaultException {
    Deque<SentLog> sent = new ArrayDeque<>();
    long to = block;
    long last = range.last();
    for (int ranges = 0; last >= range.first(); ranges++) {
      if (ranges == RANGES_BACK_MAX) {
        return List.of();
      }
      if (to < 0) {
        throw new EndpointFaultException.Suspect(
            "logs are missing: entry "
                + last
                + " of stream "
                + stream
                + " was not found in any block");
      }
      LogReader.Page page =
          endpoint.logs().newest(0, to, query(new IndexRange(range.first(), last)));
      for (LogRecord log : page.logs().reversed()) {
        SentLog sentLog = SentLog.read(log);
        if (sentLog.entry().index() != last) {
          throw new EndpointFaultException.Suspect(
              "logs are missing: found entry "
                  + sentLog.entry().index()
                  + " where "
                  + last
                  + " was expected");
        }
        sent.addFirst(sentLog);
        last--;
      }
      to = page.from() - 1;
    }
    return List.copyOf(sent);
  }

  private LogFilter filter(Located entry) {
    return filter(new IndexRange(entry.index(), entry.index()));
  }

  private LogFilter filter(IndexRange range) {
    return LogFilter.of(outbox, List.of(BridgeAbi.SENT))
        .and(BridgeAbi.topic(stream.destination()))
        .and(
            LongStream.rangeClosed(range.first(), range.last())
                .mapToObj(BridgeAbi::topic)
                .toList());
  }
}
