package dev.mallard.chain.algorand.internal.read;

import dev.mallard.chain.BlockHead;
import dev.mallard.chain.ChainUnavailableException;
import dev.mallard.chain.EndpointStatus;
import dev.mallard.chain.algorand.internal.algod.Algod;
import dev.mallard.chain.algorand.internal.algod.Block;
import dev.mallard.chain.algorand.internal.contracts.BridgeApps;
import java.io.IOException;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.NavigableMap;
import java.util.Optional;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;

/**
 * Reads blocks, and checks that each new block has the previous one as its parent. Every block is
 * final. Thread-safe.
 */
public final class BlockReader {
  /**
   * The number of cached blocks. If the head advances by more blocks than this at once, the blocks
   * in between are neither read nor checked.
   */
  private static final int RECENT_BLOCKS = 16;

  private final AlgodPool pool;
  private final BridgeApps apps;
  private final NavigableMap<Long, BridgeBlock> recent = new TreeMap<>();
  private final Object following = new Object();
  private volatile @Nullable BlockHead head;
  private volatile long tokenBridge;

  public BlockReader(AlgodPool pool, BridgeApps apps) {
    this.pool = pool;
    this.apps = apps;
  }

  /** Returns the newest block, which never moves back. */
  public BlockHead latest() throws ChainUnavailableException {
    return latest(Optional.empty());
  }

  BlockHead latest(Optional<AlgodPool.Announcement> announced) throws ChainUnavailableException {
    // Several threads ask after each new block, and only the first downloads it.
    synchronized (following) {
      Optional<BlockHead> known = Optional.ofNullable(head);
      long knownRound = known.map(last -> last.ref().number()).orElse(0L);
      List<BridgeBlock> added =
          pool.atLastRound(knownRound, announced, round -> algod -> follow(algod, known, round));
      added.forEach(this::remember);
      BlockHead found = added.isEmpty() ? known.orElseThrow() : added.getLast().head();
      head = found;
      return found;
    }
  }

  /**
   * Returns whether a round that one algod has reported is not yet confirmed by a quorum of algods.
   */
  public boolean awaitsQuorum(long round) throws ChainUnavailableException {
    return pool.quorum() > 1 && latest().ref().number() < round;
  }

  /** Returns the last result of {@link #latest}. Never blocks. */
  public Optional<BlockHead> known() {
    return Optional.ofNullable(head);
  }

  /**
   * Returns whether the cached blocks show that no bridge application was called after round {@code
   * from}, up to round {@code to}, so that their state is unchanged. The cache holds only {@link
   * #RECENT_BLOCKS} rounds. A caller that skips reads on this basis therefore still reads that
   * often, which corrects a wrong response. Never blocks.
   */
  public synchronized boolean isQuiet(long from, long to) {
    if (to < from) {
      return false;
    }
    Collection<BridgeBlock> between = recent.subMap(from, false, to, true).values();
    return between.size() == to - from && between.stream().noneMatch(BridgeBlock::hasBridgeCalls);
  }

  /** Forgets the cached blocks. Later blocks must still follow the newest known one. */
  public synchronized void clear() {
    recent.clear();
  }

  /** Returns a block, or empty if it is pruned or does not exist yet. */
  Optional<BridgeBlock> find(long round) throws ChainUnavailableException {
    Optional<BridgeBlock> cached = cached(round);
    return cached.isPresent() ? cached : pool.find(algod -> fetch(algod, round));
  }

  /** Returns a block that algod should still have. */
  public BridgeBlock get(long round) throws ChainUnavailableException {
    return find(round)
        .orElseThrow(() ->
            pool.unavailable(
                (pool.quorum() == 1 ? "no algod has" : AlgodQuorum.tooFew(pool.quorum()) + " have")
                    + " block "
                    + round));
  }

  /** Returns the TokenBridge's id, which never changes once it is set. */
  long tokenBridge() throws ChainUnavailableException {
    if (tokenBridge == 0) {
      tokenBridge = pool.state(apps::tokenBridge);
    }
    return tokenBridge;
  }

  /**
   * Fetches the blocks after the known head from one algod. They must not be cached yet, because a
   * quorum of algods may still have to agree on them.
   */
  private List<BridgeBlock> follow(Algod algod, Optional<BlockHead> known, long round)
      throws IOException {
    if (known.isEmpty() || round - known.get().ref().number() > RECENT_BLOCKS) {
      return List.of(fetch(algod, round));
    }
    List<BridgeBlock> added = new ArrayList<>();
    BlockHead last = known.get();
    while (last.ref().number() < round) {
      BridgeBlock next = fetch(algod, last.ref().number() + 1);
      if (!next.parent().equals(last.ref())) {
        throw new AlgodMember.FaultException(
            EndpointStatus.State.FORKED,
            algod,
            "its block " + next.round() + " does not follow the final block " + last.ref());
      }
      added.add(next);
      last = next.head();
    }
    return List.copyOf(added);
  }

  private BridgeBlock fetch(Algod algod, long round) throws IOException {
    Block block = algod.block(round);
    if (!block.genesisHash().equals(pool.genesisHash())) {
      throw AlgodMember.otherNetwork(algod, block.genesisHash());
    }
    return BridgeBlock.of(block, apps);
  }

  private synchronized Optional<BridgeBlock> cached(long round) {
    return Optional.ofNullable(recent.get(round));
  }

  private synchronized void remember(BridgeBlock block) {
    recent.put(block.round(), block);
    if (recent.size() > RECENT_BLOCKS) {
      recent.pollFirstEntry();
    }
  }
}
