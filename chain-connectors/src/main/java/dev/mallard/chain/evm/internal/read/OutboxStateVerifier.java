package dev.mallard.chain.evm.internal.read;

import dev.mallard.chain.BlockEntries;
import dev.mallard.chain.BlockRef;
import dev.mallard.chain.OutboxCursor;
import dev.mallard.chain.OutboxEntry;
import dev.mallard.chain.evm.internal.contracts.SentLog;
import dev.mallard.chain.evm.internal.rpc.EndpointFaultException;
import dev.mallard.chain.evm.internal.rpc.LogReader;
import dev.mallard.chain.evm.internal.rpc.RpcCall;
import dev.mallard.chain.evm.internal.rpc.RpcEndpoint;
import dev.mallard.chain.model.StreamPosition;
import dev.mallard.stake.BridgeAddress;
import dev.mallard.stake.StreamId;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;
import org.jspecify.annotations.Nullable;

/**
 * Checks an endpoint's Outbox state against its own logs, and both against the entries that the
 * node has read. Without this check, a state that has stopped advancing would look like an idle
 * stream. Thread-safe.
 */
public final class OutboxStateVerifier implements EndpointCheck.Part {

  /**
   * How many of an endpoint's newest blocks are searched to detect a stale Outbox state. If the
   * endpoint reports n entries but has the log of entry n + 1, its state is stale.
   */
  private static final int SEARCHED_BLOCKS = 256;

  /** The number of newest blocks whose logs every chain node is assumed to retain. */
  private static final int RETAINED_BLOCKS = 64;

  private final BridgeAddress outbox;
  private final Map<StreamId, OutboxCursor> cursors = new ConcurrentHashMap<>();
  private final Map<StreamId, BlockEntries> lastBlocks = new ConcurrentHashMap<>();

  public OutboxStateVerifier(BridgeAddress outbox) {
    this.outbox = outbox;
  }

  /**
   * Remembers a stream's cursor after a read, and the last of the blocks with entries that the read
   * returned. Later checks compare each endpoint's responses with both.
   */
  void onRead(StreamId stream, OutboxCursor cursor, List<BlockEntries> blocks) {
    cursors.put(stream, cursor);
    if (!blocks.isEmpty()) {
      lastBlocks.put(stream, blocks.getLast());
    }
  }

  /** Returns the number of a stream's entries that have been read. */
  long count(StreamId stream) {
    return Optional.ofNullable(cursors.get(stream)).map(OutboxCursor::count).orElse(0L);
  }

  @Override
  public void check(RpcEndpoint endpoint, BlockRef latest) throws EndpointFaultException {
    for (Map.Entry<StreamId, OutboxCursor> read : cursors.entrySet()) {
      OutboxLogs logs = new OutboxLogs(endpoint, outbox, read.getKey());
      StreamPosition state = logs.parseState(endpoint.send(logs.stateCall(latest)));
      OutboxCursor cursor = read.getValue();
      boolean isWrong =
          state.count() < cursor.count()
              || (state.count() == cursor.count() && !state.acc().equals(cursor.acc()));
      if (isWrong && cursor.block().number() < latest.number()) {
        throw new EndpointFaultException.Suspect(
            "its Outbox state contradicts the " + cursor.count() + " entries that were read");
      }
      if (logs.isInNewest(state.count() + 1, latest.number(), SEARCHED_BLOCKS)) {
        throw new EndpointFaultException.Suspect(
            "its Outbox state has " + state.count() + " entries, and its logs have more");
      }
      @Nullable BlockEntries block = lastBlocks.get(read.getKey());
      long depth = block == null ? -1 : latest.number() - block.block().ref().number();
      if (block != null && depth >= 0 && depth < RETAINED_BLOCKS) {
        requireLogUnlessPruned(logs, block);
      }
    }
  }

  /**
   * Fails unless the endpoint serves the log of a block's last entry. A refusal is tolerated if the
   * endpoint also lacks the block's header, because a chain that has restarted from its exported
   * state lacks even recent blocks.
   */
  private static void requireLogUnlessPruned(OutboxLogs logs, BlockEntries block)
      throws EndpointFaultException {
    try {
      requireLog(logs, block);
    } catch (EndpointFaultException fault) {
      RpcCall header = RpcCall.block(block.block().ref().number());
      if (!OutboxHistory.isRefusal(fault)
          || OutboxHistory.isRetained(logs.endpoint().send(header))) {
        throw fault;
      }
    }
  }

  private static void requireLog(OutboxLogs logs, BlockEntries block)
      throws EndpointFaultException {
    OutboxEntry last = block.entries().getLast();
    OutboxLogs.IndexRange range = new OutboxLogs.IndexRange(last.index(), last.index());
    List<SentLog> served = List.of();
    for (int i = 0; i < LogReader.EMPTY_ATTEMPTS && served.isEmpty(); i++) {
      served = logs.sentIn(List.of(block.block().ref()), range).getFirst();
    }
    if (!served.stream().map(SentLog::entry).toList().equals(List.of(last))) {
      throw new EndpointFaultException.Suspect(
          "its log of entry " + last.index() + " is missing or wrong");
    }
  }
}
