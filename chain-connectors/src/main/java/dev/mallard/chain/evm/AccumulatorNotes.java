package dev.mallard.chain.evm;

import static dev.mallard.chain.evm.BridgeAbi.REGISTRY;
import static dev.mallard.chain.evm.BridgeAbi.id;
import static dev.mallard.chain.evm.BridgeAbi.unsigned;

import dev.mallard.chain.BlockRef;
import dev.mallard.chain.ChainUnavailableException;
import dev.mallard.chain.SubmissionStatus;
import dev.mallard.stake.BridgeAddress;
import dev.mallard.stake.Hash32;
import dev.mallard.stake.RsmId;
import java.util.List;
import java.util.Optional;
import java.util.stream.LongStream;

/**
 * Has the StakeRegistry note a former accumulator of a stream, with which it can judge what was
 * signed: first the present one, then hashes of entries lead back from there, step by step.
 */
final class AccumulatorNotes {
  private final AccumulatorHistory past;
  private final BridgeAddress registry;
  private final RsmId destination;
  private final int stepEntries;

  /** Counts where an accumulator may be noted by now, the lowest first. */
  private List<Long> hopes = List.of();

  /**
   * Knows of no note yet.
   *
   * @param stepEntries entry hashes in a transaction
   */
  AccumulatorNotes(AccumulatorHistory past, BridgeAddress registry, int stepEntries) {
    this.past = past;
    this.registry = registry;
    this.stepEntries = stepEntries;
    this.destination = past.stream().destination();
  }

  /**
   * The call that comes next; empty if the accumulator is noted.
   *
   * @param count where the accumulator is wanted
   * @param block the newest one
   * @param last where the last call of the registry is
   */
  Optional<String> next(long count, long block, Optional<SubmissionStatus.Mined> last)
      throws ChainUnavailableException {
    Optional<OutboxLogs.Tally> noted =
        hopes.isEmpty() && last.isEmpty()
            ? Optional.empty()
            : past.pool().read("which accumulator is noted", endpoint -> lowest(endpoint, last));
    if (noted.isEmpty()) {
      hopes = List.of();
      return Optional.of(REGISTRY.noteAcc(id(destination)).encodeFunctionCall());
    }
    OutboxLogs.Tally from = noted.get();
    if (from.count() <= count) {
      return Optional.empty();
    }
    long next = Math.max(count, from.count() - stepEntries);
    AccumulatorHistory.Way way = past.back(from, next, block);
    hopes = List.of(next, from.count());
    List<byte[]> hashes = way.entryHashes().stream().map(Hash32::toBytes).toList();
    return Optional.of(
        REGISTRY
            .noteFormerAcc(
                id(destination), unsigned(way.to().count()), way.to().acc().toBytes(), hashes)
            .encodeFunctionCall());
  }

  private Optional<OutboxLogs.Tally> lowest(
      RpcEndpoint endpoint, Optional<SubmissionStatus.Mined> last) throws EndpointFaultException {
    List<Long> counts = hopes.isEmpty() ? countsIn(endpoint, last.orElseThrow().block()) : hopes;
    List<RpcAnswer> answers =
        endpoint.ask(
            counts.stream()
                .map(at ->
                    RpcCall.view(registry, REGISTRY.accAt(id(destination), unsigned(at)), "latest"))
                .toList());
    for (int i = 0; i < counts.size(); i++) {
      Hash32 acc = answers.get(i).abi("what is noted").hash(0);
      if (!acc.equals(Hash32.ZERO)) {
        return Optional.of(new OutboxLogs.Tally(counts.get(i), acc));
      }
    }
    return Optional.empty();
  }

  /** The counts that the stream had in a block: at one of them the present one was noted. */
  private List<Long> countsIn(RpcEndpoint endpoint, BlockRef block) throws EndpointFaultException {
    BridgeAddress outbox = past.outbox();
    var stream = BridgeAbi.stream(destination);
    List<RpcAnswer> answers =
        endpoint.ask(
            List.of(
                RpcCall.view(outbox, stream, RpcCall.quantity(block.number() - 1)),
                RpcCall.view(outbox, stream, block)));
    return LongStream.rangeClosed(
            OutboxLogs.tally(answers.getFirst(), outbox).count(),
            OutboxLogs.tally(answers.getLast(), outbox).count())
        .boxed()
        .toList();
  }
}
