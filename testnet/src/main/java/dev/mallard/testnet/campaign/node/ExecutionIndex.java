package dev.mallard.testnet.campaign.node;

import dev.mallard.chain.EntryFact;
import dev.mallard.chain.Outcome;
import dev.mallard.node.store.index.MessageStage;
import dev.mallard.node.store.index.NoOpIndex;
import dev.mallard.stake.Hash32;
import dev.mallard.stake.StreamId;
import java.util.BitSet;
import java.util.List;
import java.util.Optional;
import org.apache.tuweni.bytes.Bytes;

/** A message index that records only which incoming entries were executed in a finalized block. */
final class ExecutionIndex extends NoOpIndex {

  private static final EntryFact EXECUTED =
      new EntryFact(Hash32.ZERO, 0, Optional.of(Outcome.EXECUTED), Bytes.EMPTY, Optional.empty());

  private final BitSet executed = new BitSet();

  @Override
  public void onFinal(
      StreamId stream,
      long firstIndex,
      List<Outcome> outcomes,
      MessageStage stage,
      Hash32 transaction,
      long chainMillis) {
    if (stage == MessageStage.EXECUTED) {
      executed.set((int) firstIndex, (int) firstIndex + outcomes.size());
    }
  }

  @Override
  public List<EntryFact> facts(StreamId stream, long index) {
    return executed.get((int) index) ? List.of(EXECUTED) : List.of();
  }
}
