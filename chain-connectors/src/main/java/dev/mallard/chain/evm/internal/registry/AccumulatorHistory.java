package dev.mallard.chain.evm.internal.registry;

import dev.mallard.chain.ChainUnavailableException;
import dev.mallard.chain.KeccakAccumulator;
import dev.mallard.chain.evm.internal.contracts.SentLog;
import dev.mallard.chain.evm.internal.read.OutboxLogs;
import dev.mallard.chain.evm.internal.read.OutboxScan;
import dev.mallard.chain.evm.internal.rpc.EndpointFaultException;
import dev.mallard.chain.evm.internal.rpc.RpcEndpoint;
import dev.mallard.chain.evm.internal.rpc.RpcPool;
import dev.mallard.chain.model.StreamPosition;
import dev.mallard.stake.BridgeAddress;
import dev.mallard.stake.Hash32;
import dev.mallard.stake.StreamId;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/**
 * Reconstructs a stream's past accumulators, the running hashes of its entries, from the Outbox's
 * logs. They are compared with the accumulators that a validator has signed, and used to prove the
 * correct value to the StakeRegistry ([EPOCH-7]).
 */
public record AccumulatorHistory(RpcPool pool, BridgeAddress outbox, StreamId stream) {
  /** The maximum number of entries in one log query, equal to {@link OutboxScan#ENTRIES_MAX}. */
  private static final int QUERY_ENTRIES = OutboxScan.ENTRIES_MAX;

  private static final KeccakAccumulator ACCUMULATOR = new KeccakAccumulator();

  /**
   * A hash chain proof that links an accumulator to an earlier one.
   *
   * @param earlier the earlier count and accumulator
   * @param entryHashes the hashes of the entries between the two, oldest first
   */
  record Proof(StreamPosition earlier, List<Hash32> entryHashes) {}

  /**
   * Returns the accumulator after {@code count} entries, searching backwards from the given block.
   * Returns empty if that entry is older than the limited search of {@link OutboxLogs#sentBefore}
   * reaches.
   */
  Optional<Hash32> accumulatorAt(long count, long block) throws ChainUnavailableException {
    return pool.read(
        "the accumulator of stream " + stream + " at entry " + count,
        endpoint ->
            logs(endpoint).sentBefore(block, new OutboxLogs.IndexRange(count, count)).stream()
                .map(SentLog::acc)
                .findFirst());
  }

  /**
   * Returns the accumulator after {@code count} entries, with the entry hashes that lead from it to
   * the later state {@code from}. The entries' logs are searched backwards from {@code block}.
   * Fails unless the hashes reproduce the accumulator of {@code from}.
   */
  Proof proveEarlier(StreamPosition from, long count, long block) throws ChainUnavailableException {
    return pool.read(
        "the entries of stream " + stream + " up to " + from.count(),
        endpoint -> proveEarlier(logs(endpoint), from, count, block));
  }

  private Proof proveEarlier(OutboxLogs logs, StreamPosition from, long count, long block)
      throws EndpointFaultException {
    List<Hash32> hashes = new ArrayList<>();
    long last = from.count();
    long before = block;
    Hash32 acc = Hash32.ZERO;
    while (last >= Math.max(1, count)) {
      long first = Math.max(Math.max(1, count), last - QUERY_ENTRIES + 1);
      List<SentLog> sent = logs.sentBefore(before, new OutboxLogs.IndexRange(first, last));
      if (sent.isEmpty()) {
        throw new EndpointFaultException("entry " + last + " was sent too many blocks ago");
      }
      for (SentLog log : sent.reversed()) {
        if (log.entry().index() == count) {
          acc = log.acc();
        } else {
          hashes.addFirst(ACCUMULATOR.entryHash(stream, log.entry()));
        }
      }
      before = sent.getFirst().log().block().number();
      last = first - 1;
    }
    requireLeadsTo(from, acc, hashes);
    return new Proof(new StreamPosition(count, acc), hashes);
  }

  private static void requireLeadsTo(StreamPosition end, Hash32 start, List<Hash32> hashes)
      throws EndpointFaultException {
    Hash32 acc = start;
    for (Hash32 hash : hashes) {
      acc = KeccakAccumulator.extend(acc, hash);
    }
    if (!acc.equals(end.acc())) {
      throw new EndpointFaultException.Suspect(
          "the entries up to " + end.count() + " do not match the recorded accumulator");
    }
  }

  private OutboxLogs logs(RpcEndpoint endpoint) {
    return new OutboxLogs(endpoint, outbox, stream);
  }
}
