package dev.mallard.node.store.index;

import dev.mallard.chain.OutboxEntry;
import dev.mallard.chain.Outcome;
import dev.mallard.stake.Hash32;
import dev.mallard.stake.StreamId;
import java.util.List;
import java.util.Optional;
import org.apache.tuweni.bytes.Bytes;

/**
 * A message index that stores nothing, for replicas in simulations, benchmarks and tests. No
 * protocol guarantee depends on the index.
 */
public class NoOpIndex implements MessageIndex {
  @Override
  public void onEntries(
      StreamId stream,
      long sequence,
      long epoch,
      List<OutboxEntry> entries,
      List<Hash32> transactions) {}

  @Override
  public void onStage(
      StreamId stream, long firstIndex, long lastIndex, MessageStage stage, long wallMillis) {}

  @Override
  public void onOutcomes(
      StreamId stream,
      long firstIndex,
      List<Outcome> outcomes,
      MessageStage stage,
      Hash32 transaction,
      long wallMillis) {}

  @Override
  public void onFailure(StreamId stream, long index, Bytes reason) {}

  @Override
  public Optional<MessageRecord> find(StreamId stream, long index) {
    return Optional.empty();
  }

  @Override
  public Page search(MessageQuery query) {
    return new Page(List.of(), Optional.empty());
  }
}
