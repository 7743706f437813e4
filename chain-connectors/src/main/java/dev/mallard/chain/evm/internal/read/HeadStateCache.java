package dev.mallard.chain.evm.internal.read;

import dev.mallard.chain.BlockHead;
import dev.mallard.chain.BlockRef;
import dev.mallard.chain.evm.internal.abi.BridgeAbi;
import dev.mallard.chain.evm.internal.contracts.OutboxReader;
import dev.mallard.chain.evm.internal.rpc.RpcCall;
import dev.mallard.chain.evm.internal.rpc.RpcResponse;
import dev.mallard.stake.BridgeAddress;
import dev.mallard.stake.Hash32;
import dev.mallard.stake.RsmId;
import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.util.ArrayList;
import java.util.Comparator;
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
 * Caches the stream state of the Inbox and the Outbox at recent blocks, always requested by block
 * hash. With an RPC quorum of one, the state at the block of the latest new-head notification is
 * prefetched in the same request as the heads. A block that becomes final was nearly always the
 * newest block shortly before, so its state is then already cached.
 *
 * <p>A notification only selects the block to query, so a wrong one merely wastes two calls per
 * remote chain. The notifications of cosmos/evm 0.7, for example, name unknown blocks. Prefetching
 * pauses after several failed queries in a row. Thread-safe.
 */
public final class HeadStateCache {
  /** The maximum number of blocks whose state is cached ([G-4]). */
  private static final int BLOCKS_MAX = 64;

  /**
   * After this many state queries in a row have failed, usually because the endpoint does not know
   * the block hash, state is no longer prefetched for the blocks in new-head notifications. Any
   * successful query, prefetched or not, resets the count.
   */
  private static final int UNKNOWN_MAX = 3;

  /**
   * How long a response stays cached. It must expire because it may be wrong, and on a chain that
   * produces no new block it would otherwise be used forever.
   */
  private static final Duration LIFETIME = Duration.ofSeconds(10);

  private final InstantSource clock;
  private final BridgeAddress outbox;
  private final BridgeAddress inbox;

  /**
   * The raw responses to the {@code stream} calls, by block and remote chain. Each entry holds the
   * Inbox's response, then the Outbox's.
   */
  private final SequencedMap<BlockRef, Map<RsmId, CacheEntry>> cache = new LinkedHashMap<>();

  private final Set<RsmId> watched = new TreeSet<>();
  private final Map<RsmId, String> callData = new HashMap<>();
  private @Nullable Hash32 notifiedBlock;
  private int unknownInARow;

  /**
   * The RPC calls that read stream state at one block: for each remote chain in {@code others}, one
   * call to the Inbox and then one to the Outbox. They may be batched with other calls.
   */
  record Query(List<RsmId> others, Hash32 block, List<RpcCall> calls) {}

  private record CacheEntry(List<RpcResponse> responses, Instant expiresAt) {}

  public HeadStateCache(BridgeAddress outbox, BridgeAddress inbox, InstantSource clock) {
    this.clock = clock;
    this.outbox = outbox;
    this.inbox = inbox;
  }

  /** Forgets all cached responses, and the last new-head notification. */
  public synchronized void clear() {
    cache.clear();
    notifiedBlock = null;
    unknownInARow = 0;
  }

  /** Records the block hash from the latest new-head notification. */
  public synchronized void onNewHead(Hash32 block) {
    notifiedBlock = block;
  }

  /**
   * Returns the calls that read stream state at the block of the latest new-head notification.
   * Returns empty if there was no notification since the last call, if no stream has been read yet,
   * or if the last {@link #UNKNOWN_MAX} queries failed.
   */
  synchronized Optional<Query> takePrefetchQuery() {
    @Nullable Hash32 block = notifiedBlock;
    notifiedBlock = null;
    return watched.isEmpty() || block == null || unknownInARow >= UNKNOWN_MAX
        ? Optional.empty()
        : Optional.of(query(List.copyOf(watched), block));
  }

  /** Returns whether a new head was announced since the last {@link #takePrefetchQuery}. */
  synchronized boolean isHeadAnnounced() {
    return notifiedBlock != null;
  }

  /**
   * Returns the calls that read the Inbox's and the Outbox's state for the remote chain {@code
   * other} at a block. From now on, {@link #takePrefetchQuery} also covers that chain.
   */
  synchronized Query watch(RsmId other, BlockRef block) {
    watched.add(other);
    return query(List.of(other), block.hash());
  }

  private Query query(List<RsmId> others, Hash32 block) {
    List<RpcCall> calls = new ArrayList<>();
    for (RsmId other : others) {
      // Inbox.stream has the same call data as Outbox.stream, so one encoding serves both calls.
      String data =
          callData.computeIfAbsent(
              other, chain -> new OutboxReader(outbox).stream(BridgeAbi.id(chain)).data());
      calls.add(RpcCall.call(inbox, data, RpcCall.atBlockHash(block)));
      calls.add(RpcCall.call(outbox, data, RpcCall.atBlockHash(block)));
    }
    return new Query(others, block, calls);
  }

  /**
   * Caches the responses to a query, provided that the query was for the given block and all its
   * calls succeeded. Also counts the failed queries in a row, for {@link #takePrefetchQuery}.
   */
  synchronized void put(Query query, BlockRef block, List<RpcResponse> responses) {
    boolean known = responses.stream().allMatch(RpcResponse.Result.class::isInstance);
    unknownInARow = known ? 0 : unknownInARow + 1;
    if (known && query.block().equals(block.hash())) {
      Instant expiresAt = clock.instant().plus(LIFETIME);
      Map<RsmId, CacheEntry> byOther = cache.computeIfAbsent(block, _ -> new HashMap<>());
      for (int i = 0; i < query.others().size(); i++) {
        byOther.put(
            query.others().get(i), new CacheEntry(responses.subList(2 * i, 2 * i + 2), expiresAt));
      }
      if (cache.size() > BLOCKS_MAX) {
        cache.pollFirstEntry();
      }
    }
  }

  /** Returns the remote chains whose stream state has been requested through {@link #watch}. */
  public synchronized List<RsmId> watched() {
    return List.copyOf(watched);
  }

  /** Evicts a block, because a response about it has turned out to be unreliable. */
  synchronized void evict(BlockRef block) {
    cache.remove(block);
  }

  /**
   * Evicts the cached state of all blocks after the given block. It is called when the logs of
   * those blocks have failed to confirm that state.
   */
  synchronized void evictAfter(BlockRef block) {
    cache.keySet().removeIf(cached -> cached.number() > block.number());
  }

  /** Returns the Inbox's cached response about the stream from a remote chain at a block. */
  synchronized Optional<RpcResponse> inbox(RsmId other, BlockRef at) {
    return responses(other, at).map(List::getFirst);
  }

  /** Returns the Outbox's cached response about the stream to a remote chain at a block. */
  synchronized Optional<RpcResponse> outbox(RsmId other, BlockRef at) {
    return responses(other, at).map(List::getLast);
  }

  /**
   * Returns the highest block from {@code oldest} on that has a cached state for a remote chain.
   */
  synchronized Optional<BlockRef> newestSince(RsmId other, BlockRef oldest) {
    return cache.keySet().stream()
        .filter(block -> block.number() >= oldest.number() && responses(other, block).isPresent())
        .max(Comparator.comparingLong(BlockRef::number));
  }

  /**
   * Returns whether a block appears to have sent no entries: the Outbox's cached state is the same
   * at the block and at its parent, for all {@linkplain #watched watched} remote chains. Expired
   * responses count too, so the result serves only for display.
   */
  public synchronized boolean showsNoEntriesIn(BlockHead block) {
    BlockRef parent = RecentBlocks.parent(block);
    Map<RsmId, CacheEntry> before = cache.getOrDefault(parent, Map.of());
    Map<RsmId, CacheEntry> after = cache.getOrDefault(block.ref(), Map.of());
    for (RsmId other : watched) {
      @Nullable CacheEntry one = before.get(other);
      @Nullable CacheEntry next = after.get(other);
      if (one == null
          || next == null
          || !one.responses().getLast().equals(next.responses().getLast())) {
        return false;
      }
    }
    return !watched.isEmpty();
  }

  /**
   * Returns the Inbox's and the Outbox's cached responses for a remote chain at a block, even if
   * they have expired. Returns an empty list if none are cached.
   */
  synchronized List<RpcResponse> evenIfExpired(RsmId other, BlockRef at) {
    @Nullable CacheEntry known = cache.getOrDefault(at, Map.of()).get(other);
    return known == null ? List.of() : known.responses();
  }

  /**
   * Returns a block's cached responses for all {@linkplain #watched watched} remote chains, even
   * expired ones, in the order of the calls in a {@link Query}. Returns empty if any is missing.
   */
  synchronized Optional<List<RpcResponse>> allEvenIfExpired(BlockRef at) {
    List<RpcResponse> all = watched.stream().flatMap(it -> evenIfExpired(it, at).stream()).toList();
    return Optional.of(all).filter(_ -> !all.isEmpty() && all.size() == 2 * watched.size());
  }

  /** Returns the Inbox's and the Outbox's response at a block, unless they have expired. */
  synchronized Optional<List<RpcResponse>> responses(RsmId other, BlockRef at) {
    return Optional.ofNullable(cache.getOrDefault(at, Map.of()).get(other))
        .filter(known -> clock.instant().isBefore(known.expiresAt()))
        .map(CacheEntry::responses);
  }
}
