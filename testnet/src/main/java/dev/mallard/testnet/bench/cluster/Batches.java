package dev.mallard.testnet.bench.cluster;

import dev.mallard.chain.OutboxEntry;
import dev.mallard.chain.TableUpdate;
import dev.mallard.picsou.internal.buffer.PooledBytes;
import dev.mallard.stake.Epoch;
import dev.mallard.stake.StakeTable;
import java.math.BigInteger;
import java.nio.ByteBuffer;
import java.util.List;
import java.util.NavigableMap;
import java.util.Optional;
import java.util.Random;
import java.util.concurrent.ConcurrentSkipListMap;
import org.apache.tuweni.bytes.Bytes;

/**
 * Generates the source's data: numbered messages of one size, in batches that each fill a bundle,
 * as in a replicated log. The content is deterministic, so a receiver that knows the size can
 * verify every byte. A validator set update can take the place of a batch.
 */
public class Batches {
  private static final int BATCH_BYTES = 256 << 10;

  /** The size of the number that starts each message, and therefore the minimum message size. */
  public static final int NUMBER_BYTES = Long.BYTES;

  /**
   * The largest supported message size. A message and its bundle's headers must fit in one frame of
   * the peer protocol.
   */
  public static final int MESSAGE_BYTES_MAX = 2_000_000;

  private static final Bytes ZERO_ADDRESS = Bytes.wrap(new byte[20]);

  private final int messageBytes;
  private final int messages;

  /** The template of a batch, in which the message numbers are not yet set. */
  private final byte[] pattern;

  /** The validator set updates, by the number of the batch that each replaces. */
  private final NavigableMap<Long, StakeTable> tables = new ConcurrentSkipListMap<>();

  /**
   * Creates a generator whose batches hold as many messages as fit in 256 KiB, and at least one.
   *
   * @param messageBytes the size of each message; at least 8, to hold its number
   */
  public Batches(int messageBytes) {
    this(checked(messageBytes), Math.max(1, BATCH_BYTES / messageBytes));
  }

  /** Creates a generator with the given number of messages in each batch. */
  public Batches(int messageBytes, int messages) {
    this.messageBytes = messageBytes;
    this.messages = messages;
    this.pattern = new byte[messages * messageBytes];
    // Random content, because the store would compress a regular pattern.
    new Random(messageBytes).nextBytes(pattern);
  }

  private static int checked(int messageBytes) {
    if (messageBytes < NUMBER_BYTES || messageBytes > MESSAGE_BYTES_MAX) {
      String range = NUMBER_BYTES + " to " + MESSAGE_BYTES_MAX;
      throw new IllegalArgumentException(
          "the message size must be " + range + " bytes, got " + messageBytes);
    }
    return messageBytes;
  }

  /** Returns the number of messages in a batch. */
  public int messages() {
    return messages;
  }

  public int messageBytes() {
    return messageBytes;
  }

  /** Replaces a batch with a validator set update. No replica may have read that batch yet. */
  public void replace(long number, StakeTable next) {
    tables.put(number, next);
  }

  /** Returns the validator set whose update replaces the given batch, if any. */
  public final Optional<StakeTable> table(long number) {
    return Optional.ofNullable(tables.get(number));
  }

  private Optional<Bytes> update(long number) {
    return table(number).map(next -> TableUpdate.write(next, Long.MAX_VALUE));
  }

  /** Returns the size of a batch. */
  public int batchBytes() {
    return pattern.length;
  }

  /** Returns the epoch that is in force after the given batch. */
  public Epoch epoch(long number) {
    return new Epoch(1L + tables.headMap(number, true).size());
  }

  /** Returns the number of messages in all batches up to and including the given one. */
  public long messagesUpTo(long number) {
    return (number - tablesUpTo(number)) * messages;
  }

  /**
   * Returns how many batches up to and including the given one were replaced by validator set
   * updates.
   */
  public final int tablesUpTo(long number) {
    return tables.headMap(number, true).size();
  }

  /** Returns the number of log entries in all batches up to and including the given one. */
  public long entriesUpTo(long number) {
    return number;
  }

  /** Returns the log entries of the given batch. */
  public List<OutboxEntry> entries(long number) {
    return List.of(
        update(number)
            .map(table -> entry(entriesUpTo(number), OutboxEntry.SYSTEM, table))
            .orElseGet(() -> entry(number, 0, batch(number))));
  }

  /** Returns whether a validator set update replaces the given batch. */
  public final boolean isTable(long number) {
    return tables.containsKey(number);
  }

  /** Returns an entry with no gas limit and no fee. */
  public static OutboxEntry entry(long index, int flags, Bytes payload) {
    return new OutboxEntry(
        index, ZERO_ADDRESS, ZERO_ADDRESS, 0, flags, 0, BigInteger.ZERO, payload);
  }

  /** Returns the bytes of the given batch. Batches are numbered from 1. */
  public Bytes batch(long number) {
    byte[] batch = pattern.clone();
    putNumbers(ByteBuffer.wrap(batch), number);
    return Bytes.wrap(batch);
  }

  /** Returns the bytes of the given batch in pooled memory, which the caller owns. */
  public PooledBytes pooledBatch(long number) {
    return PooledBytes.write(pattern.length, out -> write(number, out));
  }

  /** Puts the given batch into a buffer whose position is 0. */
  public void write(long number, ByteBuffer out) {
    putNumbers(out.put(pattern), number);
  }

  private void putNumbers(ByteBuffer batch, long number) {
    long first = (number - 1) * messages;
    for (int i = 0; i < messages; i++) {
      batch.putLong(i * messageBytes, first + i + 1);
    }
  }

  /**
   * Returns whether the received bytes equal the batch with the given number.
   *
   * @param scratch a buffer that holds any batch; this call overwrites its message numbers to get
   *     the expected bytes
   */
  public boolean matches(long number, Bytes received, ByteBuffer scratch) {
    return PooledBytes.read(
        received,
        (array, at, length) -> matches(number, ByteBuffer.wrap(array, at, length), scratch));
  }

  final boolean matches(long number, ByteBuffer received, ByteBuffer scratch) {
    putNumbers(scratch, number);
    return scratch.equals(received);
  }
}
