package dev.mallard.chain.evm.internal.read;

import dev.mallard.chain.BlockHead;
import dev.mallard.chain.BlockRef;
import dev.mallard.chain.ChainHeads;
import dev.mallard.chain.InboxEvent;
import dev.mallard.chain.UnfinalEntries;
import dev.mallard.chain.evm.internal.rpc.EndpointState;
import dev.mallard.chain.evm.internal.rpc.RpcEndpoint;
import dev.mallard.chain.evm.internal.rpc.RpcPool;
import dev.mallard.stake.Hash32;
import dev.mallard.stake.RsmId;
import dev.mallard.stake.StreamId;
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
import org.jspecify.annotations.Nullable;

/**
 * Caches the headers and logs of recent blocks by hash, from when a block is the newest until it
 * has been read as a finalized one. {@link LogPrefetcher} fills it.
 *
 * <p>The cache says what a block contains, and never that the block is final: one wrong response
 * can name the heads of an abandoned fork. Whatever is signed, pruned or indexed as final therefore
 * needs a new request by block number.
 *
 * <p>All logs come from the endpoint in use. The cache is emptied when that endpoint has a fault or
 * is replaced, and stays empty with an RPC quorum above one. Thread-safe.
 */
public final class RecentBlocks {
  /** How long a block stays cached. It must expire, because a response may be wrong. */
  static final Duration LIFETIME = Duration.ofSeconds(60);

  /** The maximum number of cached blocks ([G-4]). */
  private static final int BLOCKS_MAX = 64;

  /** The maximum size of the cached logs ([G-4]). */
  private static final int BYTES_MAX = 8 << 20;

  /**
   * A block's logs stay cached until the node has read the Outbox this many blocks further, because
   * the logs are read again later for display.
   */
  private static final int READ_BLOCKS_KEPT = 3;

  private final RpcPool pool;
  private final InstantSource clock;
  private final SequencedMap<BlockRef, Cached> blocks = new LinkedHashMap<>();
  private @Nullable ChainHeads heads;
  private Optional<BlockRef> previous = Optional.empty();
  private int endpoint;
  private long faults;
  private long generation;
  private long bytes;

  private record Cached(BlockHead head, Instant expiresAt, Map<RsmId, BlockLogs> logs) {}

  /**
   * The context in which {@link LogPrefetcher} fetches logs up to the latest block. {@link #put}
   * ignores those logs if the cache was emptied after this ticket was issued.
   *
   * @param previous the block that was the latest before
   * @param endpoint the index of the endpoint that must serve the logs
   */
  record Ticket(ChainHeads heads, Optional<BlockRef> previous, int endpoint, long generation) {}

  public RecentBlocks(RpcPool pool, InstantSource clock) {
    this.pool = pool;
    this.clock = clock;
  }

  /** Forgets all blocks, and discards the responses to requests that are in flight. */
  public synchronized void clear() {
    blocks.clear();
    bytes = 0;
    generation++;
  }

  /**
   * Records the verified heads of a poll. Cached logs are displayed only if their block is the new
   * latest block or one of its ancestors.
   */
  synchronized void onHeads(ChainHeads next) {
    boolean isOutdated =
        heads != null && next.finalized().ref().number() < heads.finalized().ref().number();
    if (pool.quorum() > 1 || isOutdated) {
      return;
    }
    if (heads != null && !heads.latest().equals(next.latest())) {
      previous = Optional.of(heads.latest().ref());
    }
    heads = next;
    dropInvalid();
    add(next.finalized());
    add(next.latest());
  }

  private void add(BlockHead head) {
    @Nullable Cached known = blocks.get(head.ref());
    if (known == null) {
      blocks.put(head.ref(), new Cached(head, clock.instant().plus(LIFETIME), new HashMap<>()));
    } else if (!known.head().equals(head)) {
      clear(); // One of the two responses was wrong.
    }
  }

  /**
   * Returns a {@link Ticket} for fetching the latest block's logs about a remote chain. Returns
   * empty if the latest block is unknown, or if those logs are already cached.
   */
  synchronized Optional<Ticket> ticket(RsmId other) {
    dropInvalid();
    return heads == null
            || !blocks.containsKey(heads.latest().ref())
            || logs(other, heads.latest().ref()) != null
        ? Optional.empty()
        : Optional.of(new Ticket(heads, previous, endpoint, generation));
  }

  /**
   * Caches a block's logs about a remote chain, unless the cache was emptied after the {@link
   * Ticket} was issued. The block is the ticket's latest block or one of its ancestors.
   */
  synchronized void put(Ticket ticket, RsmId other, BlockHead head, BlockLogs logs) {
    if (ticket.generation() != generation) {
      return;
    }
    add(head);
    @Nullable Cached block = blocks.get(head.ref());
    if (block != null && block.logs().putIfAbsent(other, logs) == null) {
      bytes += logs.bytes();
    }
    dropInvalid();
  }

  /**
   * Frees the logs about a remote chain of the blocks that are more than {@link #READ_BLOCKS_KEPT}
   * before {@code cursor}, the block up to which the Outbox has been read.
   */
  synchronized void onRead(RsmId other, BlockRef cursor) {
    for (Cached block : blocks.values()) {
      if (block.head().ref().number() < cursor.number() - READ_BLOCKS_KEPT) {
        @Nullable BlockLogs freed = block.logs().remove(other);
        bytes -= freed == null ? 0 : freed.bytes();
      }
    }
  }

  /**
   * Returns all cached logs about a remote chain, by block, or none if they came from an endpoint
   * other than {@code reader}. The result may include blocks that a reorg has replaced.
   */
  synchronized Map<BlockRef, BlockLogs> logsByBlock(RpcEndpoint reader, RsmId other) {
    Map<BlockRef, BlockLogs> found = new HashMap<>();
    if (isFrom(reader)) {
      for (BlockRef ref : blocks.keySet()) {
        @Nullable BlockLogs logs = logs(other, ref);
        if (logs != null) {
          found.put(ref, logs);
        }
      }
    }
    return found;
  }

  /** Returns whether a cached block, which need not be canonical, has events of a transaction. */
  public synchronized boolean hasEventsOf(RsmId source, Hash32 transaction) {
    dropInvalid();
    for (BlockRef block : blocks.sequencedKeySet().reversed()) {
      @Nullable BlockLogs logs = logs(source, block);
      if (logs != null && logs.hasEventsOf(transaction)) {
        return true;
      }
    }
    return false;
  }

  /** Returns the events of the unfinalized blocks {@code from..to}, if all of them are cached. */
  synchronized Optional<List<InboxEvent>> events(RsmId source, long from, long to) {
    dropInvalid();
    if (heads == null || from > to || from <= heads.finalized().ref().number()) {
      return Optional.empty();
    }
    List<BlockHead> chain = chain(from, heads.latest());
    if (chain.size() <= to - from) {
      return Optional.empty();
    }
    List<InboxEvent> events = new ArrayList<>();
    for (BlockHead block : chain.subList(0, (int) (to - from + 1))) {
      @Nullable BlockLogs logs = logs(source, block.ref());
      if (logs == null || logs.deliveries().isEmpty()) {
        return Optional.empty();
      }
      events.addAll(logs.deliveries().get());
    }
    return Optional.of(events);
  }

  /**
   * Returns the entries that the blocks from {@code from} to {@code latest} have sent to the given
   * remote chains, for display. Returns empty unless all of those blocks' logs are cached.
   */
  public synchronized Optional<List<UnfinalEntries>> unfinal(
      RsmId chain, List<RsmId> others, long from, BlockHead latest) {
    dropInvalid();
    List<BlockHead> wanted = chain(from, latest);
    List<UnfinalEntries> entries = new ArrayList<>();
    for (BlockHead block : wanted) {
      for (RsmId other : others) {
        @Nullable BlockLogs logs = logs(other, block.ref());
        if (logs == null) {
          return Optional.empty();
        }
        if (!logs.sent().isEmpty()) {
          entries.add(UnfinalReader.entries(new StreamId(chain, other), block, logs.sent()));
        }
      }
    }
    return others.isEmpty() || wanted.isEmpty() ? Optional.empty() : Optional.of(entries);
  }

  /**
   * Returns the headers from block number {@code from} up to {@code head}, oldest first, by
   * following parent hashes through the cache. Returns an empty list if a header is missing.
   */
  private List<BlockHead> chain(long from, BlockHead head) {
    List<BlockHead> chain = new ArrayList<>(List.of(head));
    for (long number = head.ref().number(); number > from; number--) {
      @Nullable Cached parent = blocks.get(parent(chain.getLast()));
      if (parent == null) {
        return List.of();
      }
      chain.add(parent.head());
    }
    return from > head.ref().number() ? List.of() : chain.reversed();
  }

  static BlockRef parent(BlockHead block) {
    return new BlockRef(Math.max(0, block.ref().number() - 1), block.parentHash());
  }

  private @Nullable BlockLogs logs(RsmId other, BlockRef ref) {
    @Nullable Cached block = blocks.get(ref);
    return block == null ? null : block.logs().get(other);
  }

  private boolean isFrom(RpcEndpoint reader) {
    dropInvalid();
    return pool.endpoints().get(endpoint).isOf(reader);
  }

  /**
   * Empties the cache if the endpoint in use has had a fault or was replaced. Otherwise evicts the
   * oldest blocks that have expired or exceed the cache's limits.
   */
  private void dropInvalid() {
    int inUse = pool.indexInUse();
    EndpointState state = pool.endpoints().get(inUse);
    long faultsNow = state.faults();
    if (inUse != endpoint || faultsNow != faults || !state.servesReads()) {
      endpoint = inUse;
      faults = faultsNow;
      clear();
    }
    Instant now = clock.instant();
    while (!blocks.isEmpty()
        && (blocks.size() > BLOCKS_MAX
            || bytes > BYTES_MAX
            || !now.isBefore(blocks.firstEntry().getValue().expiresAt()))) {
      for (BlockLogs freed : blocks.pollFirstEntry().getValue().logs().values()) {
        bytes -= freed.bytes();
      }
    }
  }
}
