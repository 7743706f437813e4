package dev.mallard.chain.evm;

import dev.mallard.chain.BlockHead;
import dev.mallard.chain.BlockRef;
import dev.mallard.chain.ChainHeads;
import dev.mallard.chain.ChainUnavailableException;
import dev.mallard.chain.FinalityProof;
import dev.mallard.chain.OutboxRead;
import java.time.Duration;
import java.time.InstantSource;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/**
 * The newest and the finalized block. The finalized head never goes back: an endpoint that is
 * behind what was seen, or on another fork, is passed over. If all of them left a finalized block
 * behind, that is remembered for ever: no stream is read any more. Thread-safe.
 */
final class HeadReader {
  private final RpcPool pool;
  private final HeadStates states;
  private final FinalityProof finality;
  private final Duration headAgeMax;
  private final InstantSource clock;
  private final ChainProfile profile;
  private volatile boolean isAvalanche;

  private @Nullable BlockHead seen;
  private OutboxRead.@Nullable FinalityBroken broken;

  HeadReader(
      RpcPool pool,
      HeadStates states,
      FinalityProof finality,
      Duration headAgeMax,
      ChainProfile profile,
      InstantSource clock) {
    this.profile = profile;
    this.pool = pool;
    this.states = states;
    this.finality = finality;
    this.headAgeMax = headAgeMax;
    this.clock = clock;
  }

  /** The newest heads that any endpoint serves. */
  ChainHeads read() throws ChainUnavailableException {
    List<ChainHeads> old = new ArrayList<>();
    try {
      return remember(pool.read("the newest blocks", endpoint -> fresh(endpoint, old)));
    } catch (ChainUnavailableException e) {
      if (e.getCause() instanceof EndpointFaultException.Forked forked) {
        onFork(forked.fork());
      }
      Optional<ChainHeads> newest =
          old.stream()
              .max((a, b) -> Long.compare(a.latest().ref().number(), b.latest().ref().number()));
      return remember(newest.orElseThrow(() -> e));
    }
  }

  /** As ChainConnector.hasEmptyBlocks. */
  boolean hasEmptyBlocks() {
    return profile.hasEmptyBlocks().orElse(!isAvalanche);
  }

  /** Set once a reorg has replaced a finalized block. */
  synchronized Optional<OutboxRead.FinalityBroken> broken() {
    return Optional.ofNullable(broken);
  }

  private ChainHeads fresh(RpcEndpoint endpoint, List<ChainHeads> old)
      throws EndpointFaultException {
    Optional<BlockRef> before = seen();
    Optional<HeadStates.Question> expected = states.expected();
    List<RpcCall> calls = new ArrayList<>();
    calls.add(RpcCall.block("finalized"));
    calls.add(RpcCall.block("latest"));
    expected.ifPresent(question -> calls.addAll(question.calls()));
    List<RpcAnswer> answers = endpoint.ask(calls);
    ChainHeads heads =
        new ChainHeads(
            BlockReader.head(answers.get(1), "latest"),
            BlockReader.head(answers.getFirst(), "finalized (does the chain finalize yet?)"));
    isAvalanche = BlockReader.isAvalanche(answers.get(1).object("block latest"));
    checkOrder(heads);
    checkProven(heads.finalized());
    if (before.isPresent()) {
      checkNotBehind(endpoint, heads.finalized(), before.get());
    }
    checkAge(heads, old);
    expected.ifPresent(question ->
        states.keep(question, heads.latest().ref(), answers.subList(2, answers.size())));
    return heads;
  }

  private static void checkOrder(ChainHeads heads) throws EndpointFaultException {
    if (heads.finalized().ref().number() > heads.latest().ref().number()) {
      throw new EndpointFaultException.Suspect(
          "finalized block "
              + heads.finalized().ref()
              + " is beyond the newest "
              + heads.latest().ref());
    }
  }

  /** A proof may come a moment later than the block: then it is asked for again. */
  private void checkProven(BlockHead finalized) throws EndpointFaultException {
    Optional<String> objection;
    try {
      objection = finality.objection(finalized);
    } catch (ChainUnavailableException e) {
      throw new EndpointFaultException.BlockUnknown(String.valueOf(e.getMessage()));
    }
    if (objection.isPresent()) {
      throw new EndpointFaultException.Suspect(objection.get());
    }
  }

  /** A block that follows what was seen, or is it, needs no further look. */
  private static void checkNotBehind(RpcEndpoint endpoint, BlockHead head, BlockRef before)
      throws EndpointFaultException {
    BlockRef finalized = head.ref();
    if (finalized.number() < before.number()) {
      throw new EndpointFaultException(
          "stale: its finalized head "
              + finalized
              + " is behind "
              + before
              + ", which was seen already");
    }
    boolean isChild =
        finalized.number() == before.number() + 1 && head.parentHash().equals(before.hash());
    if (isChild || finalized.equals(before)) {
      return;
    }
    RpcAnswer atThatHeight = endpoint.ask(RpcCall.block(before.number()));
    BlockRef found = BlockReader.head(atThatHeight, before.number()).ref();
    if (!found.equals(before)) {
      throw FinalityCheck.contradiction(endpoint, before, found);
    }
  }

  private void checkAge(ChainHeads heads, List<ChainHeads> old) throws EndpointFaultException {
    if (!pool.hasAlternatives()) {
      return;
    }
    long age = clock.instant().getEpochSecond() - heads.latest().timestampSeconds();
    if (age > headAgeMax.toSeconds()) {
      old.add(heads);
      if (!hasEmptyBlocks()) {
        throw new EndpointFaultException.Idle();
      }
      throw new EndpointFaultException(
          "its newest block "
              + heads.latest().ref()
              + " is "
              + age
              + " s old: is the chain halted, or this node not in sync?");
    }
  }

  private synchronized Optional<BlockRef> seen() {
    return Optional.ofNullable(seen).map(BlockHead::ref);
  }

  private synchronized ChainHeads remember(ChainHeads heads) {
    if (seen == null || seen.ref().number() < heads.finalized().ref().number()) {
      seen = heads.finalized();
    }
    return heads;
  }

  /** From now on heads of the other fork are shown, so that an operator sees what goes on. */
  private synchronized void onFork(OutboxRead.FinalityBroken fork) {
    if (broken == null) {
      broken = fork;
    }
    seen = null;
  }
}
