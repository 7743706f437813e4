package dev.mallard.chain.evm.internal.registry;

import static dev.mallard.chain.evm.internal.abi.BridgeAbi.REGISTRY;
import static dev.mallard.chain.evm.internal.abi.BridgeAbi.id;
import static dev.mallard.chain.evm.internal.abi.BridgeAbi.unsigned;

import dev.mallard.chain.BlockRef;
import dev.mallard.chain.ChainUnavailableException;
import dev.mallard.chain.SubmissionStatus;
import dev.mallard.chain.evm.internal.contracts.OutboxReader;
import dev.mallard.chain.evm.internal.contracts.StakeRegistryReader;
import dev.mallard.chain.evm.internal.contracts.View;
import dev.mallard.chain.evm.internal.read.OutboxLogs;
import dev.mallard.chain.evm.internal.rpc.EndpointFaultException;
import dev.mallard.chain.evm.internal.rpc.RpcCall;
import dev.mallard.chain.evm.internal.rpc.RpcEndpoint;
import dev.mallard.chain.evm.internal.rpc.RpcResponse;
import dev.mallard.chain.model.StreamPosition;
import dev.mallard.stake.BridgeAddress;
import dev.mallard.stake.Hash32;
import dev.mallard.stake.RsmId;
import java.util.List;
import java.util.Optional;
import java.util.stream.LongStream;

/**
 * Builds the calls that make the StakeRegistry record a stream's past accumulator, which it needs
 * to decide whether a validator has signed a false one. The first call records the current
 * accumulator. Each further call proves an earlier one with the entry hashes in between.
 */
final class AccumulatorRecorder {
  private final AccumulatorHistory history;
  private final StakeRegistryReader registry;
  private final RsmId destination;
  private final int stepEntries;

  /**
   * The entry counts for which the registry may hold an accumulator after the last {@code
   * noteFormerAcc} call: the count that it tried to prove, then the higher, already recorded count
   * from which it started. Empty at first, and after a {@code noteAcc} call.
   */
  private List<Long> candidateCounts = List.of();

  /**
   * Creates an instance that knows of no recorded accumulator yet.
   *
   * @param stepEntries the maximum number of entry hashes in one transaction
   */
  AccumulatorRecorder(AccumulatorHistory history, BridgeAddress registry, int stepEntries) {
    this.history = history;
    this.registry = new StakeRegistryReader(registry);
    this.stepEntries = stepEntries;
    this.destination = history.stream().destination();
  }

  /**
   * Returns the calldata of the next StakeRegistry call towards recording the stream's accumulator
   * after {@code count} entries. Returns empty once these calls have recorded an accumulator for
   * that count or a lower one.
   *
   * @param count the entry count whose accumulator is needed
   * @param block the latest block number
   * @param lastCall the result of the last mined call to the registry, if there is one
   */
  Optional<String> nextCall(long count, long block, Optional<SubmissionStatus.Mined> lastCall)
      throws ChainUnavailableException {
    Optional<StreamPosition> recorded =
        candidateCounts.isEmpty() && lastCall.isEmpty()
            ? Optional.empty()
            : history
                .pool()
                .read("the recorded accumulators", endpoint -> lowestRecorded(endpoint, lastCall));
    if (recorded.isEmpty()) {
      candidateCounts = List.of();
      return Optional.of(REGISTRY.noteAcc(id(destination)).encodeFunctionCall());
    }
    StreamPosition from = recorded.get();
    if (from.count() <= count) {
      return Optional.empty();
    }
    long next = Math.max(count, from.count() - stepEntries);
    AccumulatorHistory.Proof proof = history.proveEarlier(from, next, block);
    candidateCounts = List.of(next, from.count());
    List<byte[]> hashes = proof.entryHashes().stream().map(Hash32::toBytes).toList();
    return Optional.of(
        REGISTRY
            .noteFormerAcc(
                id(destination),
                unsigned(proof.earlier().count()),
                proof.earlier().acc().toBytes(),
                hashes)
            .encodeFunctionCall());
  }

  private Optional<StreamPosition> lowestRecorded(
      RpcEndpoint endpoint, Optional<SubmissionStatus.Mined> lastCall)
      throws EndpointFaultException {
    List<Long> counts =
        candidateCounts.isEmpty()
            ? countsIn(endpoint, lastCall.orElseThrow().block())
            : candidateCounts;
    List<View<Hash32>> views =
        counts.stream().map(count -> registry.accAt(id(destination), count)).toList();
    List<RpcResponse> responses =
        endpoint.send(views.stream().map(view -> view.at("latest")).toList());
    for (int i = 0; i < counts.size(); i++) {
      Hash32 acc = views.get(i).in(responses.get(i));
      if (!acc.equals(Hash32.ZERO)) {
        return Optional.of(new StreamPosition(counts.get(i), acc));
      }
    }
    return Optional.empty();
  }

  /**
   * Returns every entry count that the stream had from the start to the end of a block. A {@code
   * StakeRegistry.noteAcc} call in that block recorded the accumulator for one of these counts,
   * depending on its position in the block.
   */
  private List<Long> countsIn(RpcEndpoint endpoint, BlockRef block) throws EndpointFaultException {
    BridgeAddress outbox = history.outbox();
    View<StreamPosition> stream = new OutboxReader(outbox).stream(id(destination));
    List<RpcResponse> responses =
        endpoint.send(List.of(stream.at(RpcCall.quantity(block.number() - 1)), stream.at(block)));
    return LongStream.rangeClosed(
            OutboxLogs.parseState(responses.getFirst(), outbox).count(),
            OutboxLogs.parseState(responses.getLast(), outbox).count())
        .boxed()
        .toList();
  }
}
