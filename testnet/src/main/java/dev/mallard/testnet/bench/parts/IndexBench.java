package dev.mallard.testnet.bench.parts;

import dev.mallard.chain.OutboxEntry;
import dev.mallard.chain.Outcome;
import dev.mallard.node.store.BridgeStore;
import dev.mallard.node.store.index.IndexWriter;
import dev.mallard.node.store.index.MessageIndex;
import dev.mallard.node.store.index.MessageQuery;
import dev.mallard.node.store.index.MessageRecord;
import dev.mallard.node.store.index.MessageStage;
import dev.mallard.picsou.internal.journal.StoreIdentity;
import dev.mallard.picsou.internal.kv.StoreException;
import dev.mallard.picsou.internal.kv.StoreLimits;
import dev.mallard.stake.BridgeAddress;
import dev.mallard.stake.Hash32;
import dev.mallard.stake.StreamId;
import java.io.PrintWriter;
import java.lang.management.ManagementFactory;
import java.math.BigInteger;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Collections;
import java.util.EnumSet;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.SplittableRandom;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.LockSupport;
import java.util.function.Consumer;
import java.util.function.UnaryOperator;
import org.apache.tuweni.bytes.Bytes;

/**
 * Compares look-ups in two message indexes of executed token transfers. It alternates between them,
 * so that other load on the machine affects both alike.
 */
public final class IndexBench {
  private static final StreamId STREAM = StreamId.parse("1-2");
  private static final BridgeAddress BRIDGE = account(-1);
  private static final int SIZE_RATIO = 10;
  private static final int BUNDLE_MESSAGES = 10;
  private static final int WRITE_MESSAGES = 5_000;
  private static final int ACCOUNT_MESSAGES = 5;
  private static final int TOKEN_AND_AMOUNT_BYTES = 60;
  private static final int SAMPLES = 1_000;
  private static final int COMPACTION_POLLS_MAX = 600;
  private static final double TIME_RATIO_MAX = 2;
  private static final double HEAP_MIB_MAX = 2;
  private static final double MIB = 1 << 20;
  private static final double NANOS_PER_MICRO = 1_000;

  /**
   * The number of empty writes after the index is filled. The index defers some of its look-up rows
   * and adds a part of them with each write, so these writes add the rest.
   */
  private static final int SETTLING_WRITES = 200;

  /**
   * The number of garbage collections before the heap is measured. The serial collector removes all
   * garbage only in every fourth full collection.
   */
  private static final int COLLECTIONS = 4;

  private enum Lookup {
    ID,
    TRANSACTION,
    ACCOUNT
  }

  private IndexBench() {}

  /** The median times of one kind of look-up in the two indexes. */
  public record Timing(String by, double smallMicros, double largeMicros) {}

  /** The comparison, which is {@code ok} if the larger index is within the limits. */
  public record Result(int messages, List<Timing> lookups, double addedHeapMiB, boolean ok) {}

  /** Prints the comparison as it proceeds, and returns it. */
  public static Result run(Path folder, int messages, PrintWriter out) throws StoreException {
    int few = messages / SIZE_RATIO;
    out.printf(Locale.ROOT, "%-28s %,12d %,12d   ratio%n", "messages", few, messages).flush();
    try (BridgeStore small = filled(folder.resolve("small"), few)) {
      double heapBefore = heapMiB();
      try (BridgeStore large = filled(folder.resolve("large"), messages)) {
        boolean isFast = true;
        List<Timing> timings = new ArrayList<>();
        SplittableRandom random = new SplittableRandom(1);
        for (Lookup lookup : Lookup.values()) {
          long[] smallNanos = new long[SAMPLES];
          long[] largeNanos = new long[SAMPLES];
          // The second pass overwrites the first, which only warms up.
          for (int i = 0; i < 2 * SAMPLES; i++) {
            smallNanos[i % SAMPLES] = time(small.messages(), lookup, 1 + random.nextLong(few), few);
            largeNanos[i % SAMPLES] =
                time(large.messages(), lookup, 1 + random.nextLong(messages), messages);
          }
          double ratio = medianMicros(largeNanos) / medianMicros(smallNanos);
          out.printf(
              Locale.ROOT,
              "median by %-18s %9.0f us %9.0f us %7.2f%n",
              lookup.name().toLowerCase(Locale.ROOT),
              medianMicros(smallNanos),
              medianMicros(largeNanos),
              ratio);
          timings.add(
              new Timing(
                  lookup.name().toLowerCase(Locale.ROOT),
                  medianMicros(smallNanos),
                  medianMicros(largeNanos)));
          isFast &= ratio <= TIME_RATIO_MAX;
        }
        double heap = heapMiB() - heapBefore;
        out.printf(Locale.ROOT, "The larger index adds %.1f MiB of live heap.%n", heap).flush();
        return new Result(messages, timings, heap, isFast && heap <= HEAP_MIB_MAX);
      }
    }
  }

  private static BridgeStore filled(Path folder, int messages) throws StoreException {
    try (BridgeStore store = open(folder)) {
      for (long next = 1; next <= messages; next += WRITE_MESSAGES) {
        long from = next;
        write(
            store,
            index -> {
              for (long first = from;
                  first < from + WRITE_MESSAGES && first <= messages;
                  first += BUNDLE_MESSAGES) {
                addBundle(index, first, messages);
              }
            });
      }
    }
    try (BridgeStore store = open(folder)) {
      for (int i = 0; i < SETTLING_WRITES; i++) {
        write(store, _ -> {});
      }
    }
    BridgeStore store = open(folder);
    // Wait for RocksDB. The index was filled far faster than any chain would fill it, which leaves
    // a backlog of compactions.
    for (int i = 0; i < COMPACTION_POLLS_MAX && store.isCompacting(); i++) {
      LockSupport.parkNanos(TimeUnit.SECONDS.toNanos(1));
    }
    return store;
  }

  private static void write(BridgeStore store, Consumer<IndexWriter> facts) throws StoreException {
    if (!store.messages().write(facts)) {
      throw store.indexFailure().orElseGet(() -> new StoreException("the index refused a write"));
    }
  }

  private static BridgeStore open(Path folder) throws StoreException {
    return BridgeStore.open(
        folder,
        new StoreIdentity(STREAM.source(), BRIDGE, List.of(STREAM)),
        StoreLimits.defaults().withHistory(StoreLimits.ALL_MESSAGES),
        UnaryOperator.identity(),
        Map.of(STREAM.source(), BRIDGE),
        Map.of());
  }

  private static void addBundle(IndexWriter index, long first, int messages) {
    long last = Math.min(messages, first + BUNDLE_MESSAGES - 1);
    Bytes bridge = Bytes.wrap(BRIDGE.toBytes());
    List<OutboxEntry> entries = new ArrayList<>();
    List<Hash32> transactions = new ArrayList<>();
    for (long at = first; at <= last; at++) {
      Bytes holder = Bytes.wrap(holder(at, messages).toBytes());
      Bytes transfer =
          Bytes.concatenate(Bytes.repeat((byte) 1, TOKEN_AND_AMOUNT_BYTES), holder, holder);
      entries.add(
          new OutboxEntry(at, bridge, bridge, 0, OutboxEntry.REFUND, 0, BigInteger.ONE, transfer));
      transactions.add(hash(at));
    }
    index.onEntries(STREAM, first, 1, entries, transactions);
    for (MessageStage stage : EnumSet.range(MessageStage.SENT, MessageStage.CROSSED)) {
      index.onStage(STREAM, first, last, stage, first);
    }
    index.onFinal(
        STREAM,
        first,
        Collections.nCopies(entries.size(), Outcome.EXECUTED),
        MessageStage.RECEIPT,
        hash(-first),
        first);
  }

  private static long time(MessageIndex index, Lookup lookup, long at, int messages)
      throws StoreException {
    MessageQuery query =
        new MessageQuery(
            Optional.empty(),
            Optional.of(hash(at)).filter(_ -> lookup == Lookup.TRANSACTION),
            Optional.empty(),
            Optional.of(holder(at, messages)).filter(_ -> lookup == Lookup.ACCOUNT),
            Optional.empty(),
            Optional.empty(),
            MessageQuery.LIMIT_MAX);
    long start = System.nanoTime();
    List<MessageRecord> found =
        lookup == Lookup.ID
            ? index.find(STREAM, at).stream().toList()
            : index.search(query).messages();
    long nanos = System.nanoTime() - start;
    if (found.stream().noneMatch(message -> message.index() == at)) {
      throw new IllegalStateException("message " + at + " was not found by " + lookup);
    }
    return nanos;
  }

  /** Spreads each account's transfers over the whole history. */
  private static BridgeAddress holder(long index, int messages) {
    return account(index % (messages / ACCOUNT_MESSAGES));
  }

  private static BridgeAddress account(long seed) {
    return BridgeAddress.of(hash(seed).toBytes(), 0);
  }

  private static Hash32 hash(long seed) {
    byte[] bytes = new byte[Hash32.HASH_BYTES];
    new SplittableRandom(seed).nextBytes(bytes);
    return Hash32.of(bytes);
  }

  private static double medianMicros(long[] nanos) {
    Arrays.sort(nanos);
    return nanos[nanos.length / 2] / NANOS_PER_MICRO;
  }

  private static double heapMiB() {
    for (int i = 0; i < COLLECTIONS; i++) {
      ManagementFactory.getMemoryMXBean().gc();
    }
    return ManagementFactory.getMemoryMXBean().getHeapMemoryUsage().getUsed() / MIB;
  }
}
