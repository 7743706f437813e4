package dev.mallard.chain.evm;

import dev.mallard.chain.BlockRef;
import dev.mallard.stake.BridgeAddress;
import dev.mallard.stake.Hash32;
import dev.mallard.stake.RsmId;
import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SequencedMap;
import java.util.Set;
import java.util.TreeSet;
import org.jspecify.annotations.Nullable;

/**
 * What both contracts said at the newest blocks, always asked for by hash. A hint that names the
 * newest block lets its states be asked for in the same request as the heads; and a block that
 * becomes final was the newest one a little earlier, nearly always, so that its states are known
 * then. A hint only chooses what is asked: a wrong one costs two calls, and where hints name blocks
 * that nobody knows (cosmos/evm 0.7 does), they are soon no longer used. Thread-safe.
 */
final class HeadStates {
  /** Blocks whose states are kept ([G-4]). */
  private static final int BLOCKS_MAX = 64;

  /** Unknown blocks in a row after which hints are no longer used. */
  private static final int UNKNOWN_MAX = 3;

  /** A response may be wrong, and an idle chain would never replace it. */
  private static final Duration LIFETIME = Duration.ofSeconds(10);

  private final InstantSource clock;
  private final BridgeAddress outbox;
  private final BridgeAddress inbox;

  /** Answers by block and other chain, not looked at yet: the Inbox's, then the Outbox's. */
  private final SequencedMap<BlockRef, Map<RsmId, Kept>> kept = new LinkedHashMap<>();

  private final Set<RsmId> watched = new TreeSet<>();
  private @Nullable Hash32 hinted;
  private int unknown;

  /** Calls that may go along with others: two for each chain that is asked about. */
  record Question(List<RsmId> others, Hash32 block, List<RpcCall> calls) {}

  private record Kept(List<RpcAnswer> answers, Instant until) {}

  HeadStates(BridgeAddress outbox, BridgeAddress inbox, InstantSource clock) {
    this.clock = clock;
    this.outbox = outbox;
    this.inbox = inbox;
  }

  /** There may be a new block of this hash. */
  synchronized void onHint(Hash32 block) {
    hinted = block;
  }

  /** The states at the block that a hint named; empty without one, and until anybody asks. */
  synchronized Optional<Question> expected() {
    return watched.isEmpty() || hinted == null || unknown >= UNKNOWN_MAX
        ? Optional.empty()
        : Optional.of(question(List.copyOf(watched), hinted));
  }

  /** The states of the streams with {@code other} at a block; from now on these are of interest. */
  synchronized Question about(RsmId other, BlockRef block) {
    watched.add(other);
    return question(List.of(other), block.hash());
  }

  private Question question(List<RsmId> others, Hash32 block) {
    List<RpcCall> calls = new ArrayList<>();
    for (RsmId other : others) {
      String data = BridgeAbi.stream(other).encodeFunctionCall();
      calls.add(RpcCall.call(inbox, data, RpcCall.exactly(block)));
      calls.add(RpcCall.call(outbox, data, RpcCall.exactly(block)));
    }
    return new Question(others, block, calls);
  }

  /** Keeps answers if it was this block that was asked about, and it is known there. */
  synchronized void keep(Question asked, BlockRef block, List<RpcAnswer> answers) {
    boolean known = answers.stream().allMatch(RpcAnswer.Result.class::isInstance);
    unknown = known ? 0 : unknown + 1;
    if (known && asked.block().equals(block.hash())) {
      Instant until = clock.instant().plus(LIFETIME);
      Map<RsmId, Kept> byOther = kept.computeIfAbsent(block, _ -> new HashMap<>());
      for (int i = 0; i < asked.others().size(); i++) {
        byOther.put(asked.others().get(i), new Kept(answers.subList(2 * i, 2 * i + 2), until));
      }
      if (kept.size() > BLOCKS_MAX) {
        kept.pollFirstEntry();
      }
    }
  }

  /** The chains whose streams have been read. */
  synchronized List<RsmId> watched() {
    return List.copyOf(watched);
  }

  /** A response about this block has turned out to be doubtful. */
  synchronized void forget(BlockRef block) {
    kept.remove(block);
  }

  /** What the Inbox said of its streams with {@code other}. */
  synchronized Optional<RpcAnswer> inbox(RsmId other, BlockRef at) {
    return answers(other, at).map(List::getFirst);
  }

  /** What the Outbox said of its stream to {@code other}. */
  synchronized Optional<RpcAnswer> outbox(RsmId other, BlockRef at) {
    return answers(other, at).map(List::getLast);
  }

  private Optional<List<RpcAnswer>> answers(RsmId other, BlockRef at) {
    return Optional.ofNullable(kept.getOrDefault(at, Map.of()).get(other))
        .filter(known -> clock.instant().isBefore(known.until()))
        .map(Kept::answers);
  }
}
