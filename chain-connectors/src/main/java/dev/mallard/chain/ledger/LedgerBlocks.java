package dev.mallard.chain.ledger;

import dev.mallard.chain.ChainHealth;
import dev.mallard.chain.ChainUnavailableException;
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
  private static final int KEPT_MAX = 256;
  private static final int KEPT_BYTES_MAX = 6 << 20;

  /**
   * The most attempts to append a block. An attempt fails only because another writer's block
   * succeeded, so reaching this limit points to a fault such as a broken clock.
   */
  private static final int RACES_MAX = 1_000;

  /** How long the last known head may be built on without querying the ledger again. */
  private static final long RECENT_NANOS = 250_000_000;

  private final RsmId own;
  private final Ledger ledger;

  private final InstantSource clock;
  private final BlockCodec codec = new BlockCodec();
  private final NavigableMap<Long, Kept> kept = new TreeMap<>();

  /** Serializes appends, so that the threads of one process do not race each other. */
  private final ReentrantLock writing = new ReentrantLock(true);

  /** A random id that distinguishes this object from all other writers of the ledger. */
  private final String instance = HexFormat.of().toHexDigits(new SecureRandom().nextLong());

  private long keptBytes;
  private long marks;
  private final AtomicLong known = new AtomicLong();
  private long knownNanos;
  private long failures;
  private String lastError = "";

  private record Kept(LedgerBlock block, int bytes) {}

  LedgerBlocks(RsmId own, Ledger ledger, InstantSource clock) {
    this.own = own;
    this.ledger = ledger;

    this.clock = clock;
  }

  /** Returns the newest block, or {@link LedgerBlock#none} if the ledger is empty. */
  LedgerBlock newest() throws ChainUnavailableException {
    long before = known.get();
    long newest = asked(ledger::newest);
    if (newest < before) {
      throw unavailable(
          "it has " + newest + " blocks, and had " + before + ": was it restored from a backup?");
    }
    onNewest(newest);
    return block(newest);
  }

  private synchronized void onNewest(long number) {
    known.accumulateAndGet(number, Math::max);
    knownNanos = System.nanoTime();
  }

  /**
   * Returns the cached head if it was recently the newest block, and otherwise queries the ledger.
   * On a busy ledger a read takes as long as a write, and an append on an outdated block fails
   * anyway.
   */
  LedgerBlock recent() throws ChainUnavailableException {
    synchronized (this) {
      Kept last = kept.get(known.get());
      if (last != null && System.nanoTime() - knownNanos < RECENT_NANOS) {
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
      throw unavailable("block " + number + " is no longer there");
    }
    return found;
  }

  /**
   * Returns the first blocks of the range {@code from..to}, at least one. If blocks were released,
   * later ones are returned in their place.
   */
  List<LedgerBlock> blocks(long from, long to) throws ChainUnavailableException {
    List<LedgerBlock> blocks = remembered(from, to);
    if (blocks.isEmpty()) {
      int count = missing(from, to);
      for (Map.Entry<Long, byte[]> read : asked(() -> ledger.read(from, count)).entrySet()) {
        blocks.add(keep(read.getKey(), read.getValue()));
      }
    }
    if (blocks.isEmpty()) {
      throw unavailable("there is no block " + from);
    }
    return blocks;
  }

  private synchronized List<LedgerBlock> remembered(long from, long to) {
    List<LedgerBlock> run = new ArrayList<>();
    for (Kept next : kept.subMap(from, true, to, true).values()) {
      if (next.block().number() == from + run.size()) {
        run.add(next.block());
      }
    }
    return run;
  }

  private synchronized int missing(long from, long to) {
    Long next = kept.higherKey(from);
    return (int) ((next == null ? to + 1 : Math.min(next, to + 1)) - from);
  }

  private LedgerBlock keep(long number, byte[] bytes) throws ChainUnavailableException {
    LedgerBlock block = asked(() -> codec.decode(number, bytes));
    if (!block.chain().equals(own)) {
      throw unavailable(
          "that is the ledger of chain "
              + block.chain()
              + ": correct the id, or the ledger's address");
    }
    synchronized (this) {
      if (kept.putIfAbsent(number, new Kept(block, bytes.length)) == null) {
        keptBytes += bytes.length;
      }
      while (kept.size() > KEPT_MAX || keptBytes > KEPT_BYTES_MAX) {
        keptBytes -= Objects.requireNonNull(kept.pollFirstEntry()).getValue().bytes();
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
  Optional<LedgerBlock> appendQuickly(Predicate<NextBlock> content)
      throws ChainUnavailableException {
    return append(content, /* isRecentTried= */ true);
  }

  private Optional<LedgerBlock> append(Predicate<NextBlock> content, boolean isRecentTried)
      throws ChainUnavailableException {
    writing.lock();
    try {
      for (int races = 0; races < RACES_MAX; races++) {
        boolean isGuess = isRecentTried && races == 0;
        NextBlock next = after(isGuess ? recent() : newest());
        if (!content.test(next)) {
          if (isGuess) {
            continue;
          }
          return Optional.empty();
        }
        String mark = mark();
        byte[] bytes = codec.encode(next.block(mark));
        boolean isWritten = asked(() -> ledger.append(next.number(), bytes));
        if (isWritten || block(next.number()).writer().equals(mark)) {
          // The response to a successful append may be lost.
          LedgerBlock written = keep(next.number(), bytes);
          onNewest(next.number());
          return Optional.of(written);
        }
      }
    } finally {
      writing.unlock();
    }
    throw unavailable("others were faster " + RACES_MAX + " times");
  }

  private synchronized String mark() {
    marks++;
    return instance + "-" + marks;
  }

  synchronized ChainHealth health() {
    return new ChainHealth(
        List.of(new ChainHealth.Endpoint(ledger.name(), true, failures, lastError)), 0);
  }

  private interface Question<T> {
    T ask() throws IOException;
  }

  private <T> T asked(Question<T> question) throws ChainUnavailableException {
    try {
      T answer = question.ask();
      synchronized (this) {
        lastError = "";
      }
      return answer;
    } catch (IOException | RuntimeException e) {
      throw unavailable(String.valueOf(e.getMessage()));
    }
  }

  private synchronized ChainUnavailableException unavailable(String reason) {
    kept.clear(); // The ledger may return from a backup, with different blocks.
    keptBytes = 0;
    failures++;
    lastError = reason;
    return new ChainUnavailableException("chain " + own + " at " + ledger.name() + ": " + reason);
  }
}
