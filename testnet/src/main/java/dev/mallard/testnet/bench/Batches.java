package dev.mallard.testnet.bench;

import dev.mallard.chain.OutboxEntry;
import dev.mallard.chain.TableUpdate;
import dev.mallard.stake.Epoch;
import dev.mallard.stake.StakeTable;
import java.lang.invoke.MethodHandles;
import java.lang.invoke.VarHandle;
import java.math.BigInteger;
import java.nio.ByteOrder;
import java.util.Arrays;
import java.util.List;
import java.util.NavigableMap;
import java.util.concurrent.ConcurrentSkipListMap;
import org.apache.tuweni.bytes.Bytes;

/**
 * What the source says: numbered messages of one size, in batches that fill a bundle, as a
 * replicated log has them. Every byte can be checked by whoever knows the size. In place of a batch
 * it may say who validates from there on.
 */
class Batches {
  private static final int BATCH_BYTES = 256 << 10;

  /** The smallest message is its number. */
  static final int NUMBER_BYTES = Long.BYTES;

  /** The largest that fits a frame with what goes with it. */
  static final int MESSAGE_BYTES_MAX = 2_000_000;

  private static final Bytes NOBODY = Bytes.wrap(new byte[20]);

  private static final VarHandle LONG =
      MethodHandles.byteArrayViewVarHandle(long[].class, ByteOrder.BIG_ENDIAN);

  private final int messageBytes;
  private final int messages;

  /** A batch whose numbers are all 0. */
  private final byte[] pattern;

  /** Stake tables, by the number of the batch whose place they take. */
  private final NavigableMap<Long, Bytes> tables = new ConcurrentSkipListMap<>();

  /**
   * Messages of one size.
   *
   * @param messageBytes at least 8, for its number
   */
  Batches(int messageBytes) {
    this(checked(messageBytes), Math.max(1, BATCH_BYTES / messageBytes));
  }

  /** So many messages in each batch. */
  Batches(int messageBytes, int messages) {
    this.messageBytes = messageBytes;
    this.messages = messages;
    this.pattern = new byte[messages * messageBytes];
    for (int i = 0; i < pattern.length; i++) {
      pattern[i] = (byte) (i % messageBytes < NUMBER_BYTES ? 0 : 31 * i + 7);
    }
  }

  private static int checked(int messageBytes) {
    if (messageBytes < NUMBER_BYTES || messageBytes > MESSAGE_BYTES_MAX) {
      String range = NUMBER_BYTES + " to " + MESSAGE_BYTES_MAX;
      throw new IllegalArgumentException("a message has " + range + " bytes, not " + messageBytes);
    }
    return messageBytes;
  }

  /** Messages of a batch. */
  int messages() {
    return messages;
  }

  /** Bytes of a message. */
  int messageBytes() {
    return messageBytes;
  }

  /** Says a stake table in place of a batch that no replica has said yet. */
  void replace(long number, StakeTable next) {
    tables.put(number, TableUpdate.write(next, Long.MAX_VALUE));
  }

  /** In force behind a batch. */
  Epoch epoch(long number) {
    return new Epoch(1L + tables.headMap(number, true).size());
  }

  /** Messages in all batches up to one. */
  long messagesUpTo(long number) {
    return (number - tablesUpTo(number)) * messages;
  }

  /** How many batches up to one were replaced by stake tables. */
  final int tablesUpTo(long number) {
    return tables.headMap(number, true).size();
  }

  /** Entries of the log in all batches up to one. */
  long entriesUpTo(long number) {
    return number;
  }

  /** A batch as entries of the log. */
  List<OutboxEntry> entries(long number) {
    Bytes table = tables.get(number);
    return List.of(
        table == null
            ? entry(number, 0, batch(number))
            : entry(entriesUpTo(number), OutboxEntry.SYSTEM, table));
  }

  /** Whether a stake table stands in a batch's place. */
  final boolean isTable(long number) {
    return tables.containsKey(number);
  }

  /** An entry that asks for no gas and pays no fee. */
  static OutboxEntry entry(long index, int flags, Bytes payload) {
    return new OutboxEntry(index, NOBODY, NOBODY, 0, flags, 0, BigInteger.ZERO, payload);
  }

  /** The batch with a number, from 1 on. */
  Bytes batch(long number) {
    byte[] batch = pattern.clone();
    long first = (number - 1) * messages;
    for (int i = 0; i < messages; i++) {
      LONG.set(batch, i * messageBytes, first + i + 1);
    }
    return Bytes.wrap(batch);
  }

  /**
   * Whether these are the bytes of the batch with a number.
   *
   * @param said the batch at its end; a bundle has a few bytes before it
   */
  boolean isTrue(long number, Bytes said) {
    Bytes table = tables.get(number);
    if (table != null) {
      return said.size() >= table.size() && said.slice(said.size() - table.size()).equals(table);
    }
    byte[] batch = said.toArrayUnsafe();
    long first = (number - 1) * messages;
    int begin = batch.length - pattern.length;
    boolean isTrue = begin >= 0;
    for (int i = 0; isTrue && i < messages; i++) {
      int at = begin + i * messageBytes;
      int end = at + messageBytes;
      isTrue =
          (long) LONG.get(batch, at) == first + i + 1
              && Arrays.equals(
                  batch, at + NUMBER_BYTES, end, pattern, at - begin + NUMBER_BYTES, end - begin);
    }
    return isTrue;
  }
}
