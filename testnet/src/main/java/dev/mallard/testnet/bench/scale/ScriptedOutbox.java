package dev.mallard.testnet.bench.scale;

import dev.mallard.chain.Accumulator;
import dev.mallard.chain.BlockEntries;
import dev.mallard.chain.BlockHead;
import dev.mallard.chain.KeccakAccumulator;
import dev.mallard.chain.OutboxCursor;
import dev.mallard.chain.OutboxEntry;
import dev.mallard.chain.OutboxRead;
import dev.mallard.stake.Hash32;
import dev.mallard.stake.StreamId;
import dev.mallard.testnet.bench.cluster.BatchLog;
import java.math.BigInteger;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.NavigableMap;
import java.util.SplittableRandom;
import java.util.TreeMap;
import org.apache.tuweni.bytes.Bytes;

/**
 * The messages that the benchmark has generated for one stream, with at most one bundle in each
 * block. Payloads are generated when read, so they take no memory. Thread-safe.
 */
final class ScriptedOutbox {
  /**
   * A read of the Outbox adds no further block once it has this many messages. The number equals
   * the EVM connector's limit on the entries that one read requests.
   */
  private static final int READ_MESSAGES_MAX = 128;

  private static final Bytes ACCOUNT = Bytes.repeat((byte) 1, 20);
  private static final long GAS_LIMIT = 100_000;

  /**
   * Messages pay a fee. For a free message, every source node would keep asking every destination
   * node for an outcome that the scripted chain never reports.
   */
  private static final BigInteger FEE = BigInteger.ONE;

  private final StreamId stream;
  private final Accumulator accumulator = new KeccakAccumulator();
  private final List<Bundle> bundles = new ArrayList<>();
  private final NavigableMap<Long, Integer> indexByBlock = new TreeMap<>();

  /** The accumulator after each bundle, computed on demand. */
  private final List<Hash32> accs = new ArrayList<>(List.of(Hash32.ZERO));

  private record Bundle(long block, long countBefore, int messages, int payloadBytes) {}

  ScriptedOutbox(StreamId stream) {
    this.stream = stream;
  }

  synchronized void append(long block, int messages, int payloadBytes) {
    indexByBlock.put(block, bundles.size());
    bundles.add(new Bundle(block, count(bundles.size()), messages, payloadBytes));
  }

  /** Returns the number of messages up to and including the given bundle. */
  synchronized long count(long sequence) {
    if (sequence == 0) {
      return 0;
    }
    Bundle bundle = bundles.get((int) sequence - 1);
    return bundle.countBefore() + bundle.messages();
  }

  /** Returns the accumulator after the given bundle. */
  synchronized Hash32 acc(long sequence) {
    while (accs.size() <= sequence) {
      List<OutboxEntry> entries = entries(bundles.get(accs.size() - 1));
      accs.add(accumulator.chain(stream, accs.getLast(), entries).getLast());
    }
    return accs.get((int) sequence);
  }

  synchronized OutboxRead.Progress read(OutboxCursor cursor, long lastBlock, int blocksMax) {
    List<BlockEntries> read = new ArrayList<>();
    OutboxCursor at = cursor;
    for (int bundleIndex :
        indexByBlock.subMap(at.block().number(), false, lastBlock, true).values()) {
      if (read.size() == blocksMax || at.count() - cursor.count() >= READ_MESSAGES_MAX) {
        return new OutboxRead.Progress(read, at);
      }
      Bundle bundle = bundles.get(bundleIndex);
      BlockHead head = BatchLog.head(bundle.block());
      read.add(
          new BlockEntries(
              head, entries(bundle), Collections.nCopies(bundle.messages(), head.ref().hash())));
      at = new OutboxCursor(head.ref(), count(bundleIndex + 1L), acc(bundleIndex + 1L));
    }
    return new OutboxRead.Progress(
        read, new OutboxCursor(BatchLog.head(lastBlock).ref(), at.count(), at.acc()));
  }

  private static List<OutboxEntry> entries(Bundle bundle) {
    List<OutboxEntry> entries = new ArrayList<>();
    for (int i = 1; i <= bundle.messages(); i++) {
      long index = bundle.countBefore() + i;
      byte[] payload = new byte[bundle.payloadBytes()];
      new SplittableRandom(index).nextBytes(payload);
      entries.add(
          new OutboxEntry(index, ACCOUNT, ACCOUNT, GAS_LIMIT, 0, 0, FEE, Bytes.wrap(payload)));
    }
    return entries;
  }
}
