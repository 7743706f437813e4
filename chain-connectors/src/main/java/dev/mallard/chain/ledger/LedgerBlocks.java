package dev.mallard.chain.ledger;

import dev.mallard.chain.ChainHealth;
import dev.mallard.chain.ChainUnavailableException;
import dev.mallard.chain.FailureKind;
import dev.mallard.chain.Fence;
import dev.mallard.stake.RsmId;
import java.io.IOException;
import java.security.SecureRandom;
import java.time.InstantSource;
import java.util.ArrayList;
import java.util.HexFormat;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.Objects;
import java.util.Optional;
import java.util.TreeMap;
import java.util.concurrent.atomic.AtomicLong;
import java.util.concurrent.locks.ReentrantLock;
import java.util.function.Predicate;

/** Reads and appends a ledger's blocks, and caches the recent ones. Thread-safe. */
final class LedgerBlocks {
  private static final int CACHE_BLOCKS_MAX = 256;
  private static final int CACHE_BYTES_MAX = 6 << 20;

  /**
   * The most attempts to append a block. An attempt is repeated when another writer's block was
   * appended first, so this limit is reached only under extreme contention or after a fault.
   */
  private static final int ATTEMPTS_MAX = 1_000;

  /**
   * How long the cached newest block is assumed to be still the newest, so that an append can skip
   * reading the ledger.
   */
  private static final long RECENT_NANOS = 250_000_000;

  private final RsmId own;
  private final Ledger ledger;

  private final InstantSource clock;
  private final BlockCodec codec = new BlockCodec();
  private final NavigableMap<Long, CachedBlock> cache = new TreeMap<>();

  /** Serializes appends, so that the threads of one process do not race each other. */
  private final ReentrantLock appendLock = new ReentrantLock(true);

  /** A random id that distinguishes this object from all other writers of the ledger. */
  private final String instanceId = HexFormat.of().toHexDigits(new SecureRandom().nextLong());

  private long cacheBytes;
  private long writeCount;
  private final AtomicLong headNumber = new AtomicLong();
  private long headSeenNanos;
  private long failures;
  private String lastError = "";

  private record CachedBlock(LedgerBlock block, int bytes) {}

  LedgerBlocks(RsmId own, Ledger ledger, InstantSource clock) {
    this.own = own;
    this.ledger = ledger;

    this.clock = clock;
  }

  /** Returns the newest block, or {@link LedgerBlock#none} if the ledger is empty. */
  LedgerBlock newest() throws ChainUnavailableException {
    long before = headNumber.get();
    long newest = execute(ledger::newest);
    if (newest < before) {
      String symptom = "it has " + newest + " blocks, and had " + before;
      ChainUnavailableException failure = unavailable(symptom + ": was it restored from a backup?");
      failure.initCause(new ChainUnavailableException(FailureKind.HISTORY_LOST, describe(symptom)));
      throw failure;
    }
    onNewest(newest);
    return block(newest);
  }

  private synchronized void onNewest(long number) {
    headNumber.accumulateAndGet(number, Math::max);
    headSeenNanos = System.nanoTime();
  }

  /**
   * Returns the cached head if it was recently the newest block, and otherwise queries the ledger.
   * Skipping the query saves time, because on a busy ledger a read takes as long as a write. A
   * stale result is safe to build on, because the ledger then rejects the append.
   */
  LedgerBlock recent() throws ChainUnavailableException {
    synchronized (this) {
      CachedBlock last = cache.get(headNumber.get());
      if (last != null && System.nanoTime() - headSeenNanos < RECENT_NANOS) {
        return last.block();
      }
    }
    return newest();
  }

  /** Returns the block with the given number, which must have been appended and not released. */
  LedgerBlock block(long number) throws ChainUnavailableException {
    if (number == 0) {
      return LedgerBlock.none(own);
    }
    LedgerBlock found = blocks(number, number).getFirst();
    if (found.number() != number) {
      throw unavailable("block " + number + " no longer exists");
    }
    return found;
  }

  /**
   * Returns the first blocks of the range {@code from..to}, at least one. If blocks were released,
   * later blocks are returned instead, and those may lie beyond {@code to}.
   */
  List<LedgerBlock> blocks(long from, long to) throws ChainUnavailableException {
    List<LedgerBlock> blocks = cachedRun(from, to);
    if (blocks.isEmpty()) {
      int count = uncachedCount(from, to);
      for (Map.Entry<Long, byte[]> read : execute(() -> ledger.read(from, count)).entrySet()) {
        blocks.add(decodeAndCache(read.getKey(), read.getValue()));
      }
    }
    if (blocks.isEmpty()) {
      throw unavailable("there is no block " + from);
    }
    return blocks;
  }

  private synchronized List<LedgerBlock> cachedRun(long from, long to) {
    List<LedgerBlock> run = new ArrayList<>();
    for (CachedBlock next : cache.subMap(from, true, to, true).values()) {
      if (next.block().number() == from + run.size()) {
        run.add(next.block());
      }
    }
    return run;
  }

  private synchronized int uncachedCount(long from, long to) {
    Long next = cache.higherKey(from);
    return (int) ((next == null ? to + 1 : Math.min(next, to + 1)) - from);
  }

  private LedgerBlock decodeAndCache(long number, byte[] bytes) throws ChainUnavailableException {
    LedgerBlock block = execute(() -> codec.decode(number, bytes));
    if (!block.chain().equals(own)) {
      throw unavailable(
          "that is the ledger of chain "
              + block.chain()
              + ": correct the id, or the ledger's address");
    }
    synchronized (this) {
      if (cache.putIfAbsent(number, new CachedBlock(block, bytes.length)) == null) {
        cacheBytes += bytes.length;
      }
      while (cache.size() > CACHE_BLOCKS_MAX || cacheBytes > CACHE_BYTES_MAX) {
        cacheBytes -= Objects.requireNonNull(cache.pollFirstEntry()).getValue().bytes();
      }
    }
    return block;
  }

  /** Returns an empty builder for the block that follows {@code last}. */
  NextBlock after(LedgerBlock last) {
    return new NextBlock(last, clock.instant().getEpochSecond());
  }

  /**
   * Appends a block after the newest one, and retries if another writer wins the race.
   *
   * @param content fills the block on each attempt, and returns whether it should be written
   * @return the appended block, or empty if {@code content} declined
   */
  Optional<LedgerBlock> append(Predicate<NextBlock> content) throws ChainUnavailableException {
    return append(content, /* isRecentTried= */ false);
  }

  /**
   * Appends a block, building on the {@link #recent} block first to save a read. If {@code content}
   * declines that attempt, it is asked again with the newest block.
   */
  Optional<LedgerBlock> appendOptimistically(Predicate<NextBlock> content)
      throws ChainUnavailableException {
    return append(content, /* isRecentTried= */ true);
  }

  private Optional<LedgerBlock> append(Predicate<NextBlock> content, boolean isRecentTried)
      throws ChainUnavailableException {
    appendLock.lock();
    try {
      for (int attempt = 0; attempt < ATTEMPTS_MAX; attempt++) {
        boolean isOptimistic = isRecentTried && attempt == 0;
        NextBlock next = after(isOptimistic ? recent() : newest());
        if (!content.test(next)) {
          if (isOptimistic) {
            continue;
          }
          return Optional.empty();
        }
        String writerId = nextWriterId();
        byte[] bytes = codec.encode(next.block(writerId));
        boolean isWritten = execute(() -> ledger.append(next.number(), bytes));
        if (isWritten || block(next.number()).writer().equals(writerId)) {
          // The append can have succeeded although it returned false, if its response was lost and
          // the request was repeated. The writer id shows that the block is this one.
          LedgerBlock written = decodeAndCache(next.number(), bytes);
          onNewest(next.number());
          return Optional.of(written);
        }
      }
    } finally {
      appendLock.unlock();
    }
    throw unavailable("the append conflicted with concurrent writes " + ATTEMPTS_MAX + " times");
  }

  private synchronized String nextWriterId() {
    writeCount++;
    return instanceId + "-" + writeCount;
  }

  synchronized ChainHealth health() {
    return new ChainHealth(
        List.of(new ChainHealth.Endpoint(ledger.name(), true, failures, lastError)), 0);
  }

  private interface LedgerCall<T> {
    T call() throws IOException;
  }

  private <T> T execute(LedgerCall<T> operation) throws ChainUnavailableException {
    try {
      T result = Fence.request(operation::call);
      synchronized (this) {
        lastError = "";
      }
      return result;
    } catch (IOException | RuntimeException e) {
      throw unavailable(String.valueOf(e.getMessage()));
    }
  }

  synchronized void dropCache() {
    cache.clear();
    cacheBytes = 0;
  }

  private synchronized ChainUnavailableException unavailable(String reason) {
    // A ledger that failed may be restored from a backup, and then hold different blocks.
    dropCache();
    failures++;
    lastError = reason;
    return new ChainUnavailableException(describe(reason));
  }

  private String describe(String reason) {
    return "chain " + own + " at " + ledger.name() + ": " + reason;
  }
}
