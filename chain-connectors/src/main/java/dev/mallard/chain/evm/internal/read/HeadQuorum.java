package dev.mallard.chain.evm.internal.read;

import dev.mallard.chain.BlockHead;
import dev.mallard.chain.ChainHeads;
import dev.mallard.chain.evm.internal.rpc.BlockReader;
import dev.mallard.chain.evm.internal.rpc.EndpointFaultException;
import dev.mallard.chain.evm.internal.rpc.EndpointState;
import dev.mallard.chain.evm.internal.rpc.RpcCall;
import dev.mallard.chain.evm.internal.rpc.RpcPool;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.function.Function;
import java.util.function.ToLongFunction;

/**
 * Chooses the highest finalized block and the highest latest block on which a quorum of RPC
 * endpoints agrees ([OUT-5]). Each poll of the endpoints needs a new instance.
 */
final class HeadQuorum implements RpcPool.Collector<HeadView, HeadView> {

  private final int quorum;
  private final Optional<BlockHead> previous;
  private final List<HeadView> views = new ArrayList<>();

  /**
   * Creates an instance for one poll of the endpoints.
   *
   * @param previous the newest block that the previous poll chose. If no quorum agrees on an
   *     unfinalized block, this block is chosen again, provided that it is above the finalized head
   *     and some endpoint still has it
   */
  HeadQuorum(int quorum, Optional<BlockHead> previous) {
    this.previous = previous;
    this.quorum = quorum;
  }

  @Override
  public Optional<HeadView> add(EndpointState endpoint, HeadView view) {
    views.add(view);
    return Optional.empty(); // Poll all endpoints: a remaining one may have higher heads.
  }

  @Override
  public Optional<HeadView> conclude() {
    return highest(ChainHeads::finalized, 0)
        .map(view -> {
          BlockHead finalized = view.heads().finalized();
          BlockHead latest =
              highest(ChainHeads::latest, finalized.ref().number() + 1)
                  .map(newest -> newest.heads().latest())
                  .or(() -> previous.filter(head -> isStillServed(head, finalized)))
                  .orElse(finalized);
          return new HeadView(
              view.endpoint(),
              new ChainHeads(latest, finalized),
              new FinalizedAnchor.Block(finalized.ref(), FinalizedAnchor.Proof.SERVED),
              view.isAvalanche(),
              List.of());
        });
  }

  /**
   * Returns whether the previous poll's newest block is above the finalized head and still on some
   * endpoint's chain. The check is needed because that block may have come from another chain, or a
   * reorg may have replaced it.
   */
  private boolean isStillServed(BlockHead head, BlockHead finalized) {
    long number = head.ref().number();
    return number > finalized.ref().number()
        && views.stream()
            .anyMatch(view -> view.latestNumber() >= number && has(view, ChainHeads::latest, head));
  }

  /**
   * Finds the highest head that a quorum of endpoints confirms, and returns the heads of the
   * endpoint that reported it. Returns empty if no confirmed head is at block {@code numberMin} or
   * later. {@code kind} selects the latest or the finalized head.
   */
  private Optional<HeadView> highest(Function<ChainHeads, BlockHead> kind, long numberMin) {
    ToLongFunction<HeadView> number = view -> kind.apply(view.heads()).ref().number();
    List<HeadView> descending =
        views.stream().sorted(Comparator.comparingLong(number).reversed()).toList();
    for (HeadView candidate : descending) {
      BlockHead head = kind.apply(candidate.heads());
      List<HeadView> reached =
          descending.stream().filter(v -> number.applyAsLong(v) >= head.ref().number()).toList();
      if (head.ref().number() >= numberMin
          && reached.size() >= quorum
          && reached.stream().filter(v -> has(v, kind, head)).limit(quorum).count() == quorum) {
        return Optional.of(candidate);
      }
    }
    return Optional.empty();
  }

  private static boolean has(HeadView view, Function<ChainHeads, BlockHead> kind, BlockHead head) {
    BlockHead own = kind.apply(view.heads());
    long number = head.ref().number();
    if (own.ref().number() == number) {
      return own.equals(head);
    }
    try {
      return BlockReader.head(view.endpoint().send(RpcCall.block(number)), number).equals(head);
    } catch (EndpointFaultException unconfirmed) {
      return false;
    }
  }
}
