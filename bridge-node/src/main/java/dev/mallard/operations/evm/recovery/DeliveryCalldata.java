package dev.mallard.operations.evm.recovery;

import dev.mallard.chain.KeccakAccumulator;
import dev.mallard.chain.OutboxEntry;
import dev.mallard.picsou.internal.c3b.stream.Signature;
import dev.mallard.stake.BridgeAddress;
import dev.mallard.stake.Hash32;
import dev.mallard.stake.StreamId;
import java.io.IOException;
import java.math.BigInteger;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.List;
import org.apache.tuweni.bytes.Bytes;

/**
 * Decodes the call data of {@code Inbox.deliver} exactly as the Inbox does: offsets wrap around,
 * data past the end reads as zeros, and words are hashed without truncation to their types.
 * Validators who forge a delivery may use any encoding that the Inbox accepts, so a strict ABI
 * decoder would let them block the recovery.
 */
public final class DeliveryCalldata {
  private static final int WORD = 32;
  private static final int SELECTOR = 4;
  private static final BigInteger ARGUMENTS = BigInteger.valueOf(SELECTOR);
  private static final BigInteger WRAP = BigInteger.TWO.pow(256);

  /**
   * The maximum length of a decoded {@code bytes} value. No real delivery reaches it, because no
   * transaction can pay for that much EVM memory.
   */
  private static final int BYTES_MAX = 1 << 25;

  /** The number of words in an encoded entry before the offset of its payload. */
  private static final int ENTRY_WORDS = 7;

  private static final int FLAGS_WORD = 4;
  private static final int SYSTEM = 0x80;
  private static final int ANSWER = 2;

  private final byte[] data;

  /** Wraps the input data of a transaction that called the Inbox. */
  public DeliveryCalldata(byte[] data) {
    this.data = data.clone();
  }

  /**
   * An entry that the Inbox accepted.
   *
   * @param subject the index that the {@code TransferDelayed} event carries if this entry's payout
   *     is delayed: the entry's own index or, for a response, the index of the message that it
   *     responds to
   */
  public record Entry(long index, Hash32 hash, long subject) {}

  /**
   * Returns the last {@code count} entries of the {@code deliver} call, numbered from {@code
   * firstIndex}. The Inbox skips leading entries that it already has, so the newly accepted entries
   * are the last ones.
   */
  List<Entry> entries(StreamId stream, long firstIndex, int count) throws IOException {
    List<Entry> entries = new ArrayList<>();
    for (BigInteger at : lastEntries(count)) {
      entries.add(entry(stream, firstIndex + entries.size(), at));
    }
    return entries;
  }

  /**
   * Returns the fields of the last {@code count} entries. They are truncated to their types, so the
   * caller must check the result against an accumulator.
   */
  public List<OutboxEntry> contents(long firstIndex, int count) throws IOException {
    List<OutboxEntry> entries = new ArrayList<>();
    for (BigInteger at : lastEntries(count)) {
      entries.add(
          new OutboxEntry(
              firstIndex + entries.size(),
              address(plus(at, 1)),
              address(plus(at, 2)),
              number(plus(at, 3)).longValue(),
              number(plus(at, FLAGS_WORD)).intValue(),
              number(plus(at, 5)).longValue(),
              number(plus(at, 6)),
              Bytes.wrap(dynamic(resolveOffset(at, ENTRY_WORDS)))));
    }
    return entries;
  }

  private Bytes address(BigInteger at) {
    return Bytes.wrap(copy(at, WORD)).slice(WORD - BridgeAddress.ADDRESS_BYTES);
  }

  /** Returns the positions of the last {@code count} entries. */
  private List<BigInteger> lastEntries(int count) {
    BigInteger array = resolveOffset(ARGUMENTS, 1);
    BigInteger offsets = plus(array, 1);
    BigInteger skipped = number(array).subtract(BigInteger.valueOf(count));
    List<BigInteger> positions = new ArrayList<>();
    for (int i = 0; i < count; i++) {
      BigInteger slot = plus(offsets.add(skipped.multiply(BigInteger.valueOf(WORD))), i);
      positions.add(offsets.add(number(slot)).mod(WRAP));
    }
    return positions;
  }

  private Entry entry(StreamId stream, long index, BigInteger at) throws IOException {
    byte[] payload = dynamic(resolveOffset(at, ENTRY_WORDS));
    ByteBuffer words = ByteBuffer.allocate((ENTRY_WORDS + 3) * WORD);
    words.putLong(WORD - Long.BYTES, stream.source().value());
    words.putLong(2 * WORD - Long.BYTES, stream.destination().value());
    words.position(2 * WORD).put(copy(at, ENTRY_WORDS * WORD));
    words.put(KeccakAccumulator.keccak(payload).toBytes());
    boolean isAnswer =
        (number(plus(at, FLAGS_WORD)).intValue() & SYSTEM) != 0
            && payload.length > Long.BYTES
            && payload[0] == ANSWER;
    return new Entry(
        index,
        KeccakAccumulator.keccak(words.array()),
        isAnswer ? ByteBuffer.wrap(payload).getLong(1) : index);
  }

  /** Returns the certificate's epoch. */
  public BigInteger epoch() {
    return number(certificate());
  }

  /** Returns the certificate's bundle header hash. */
  public byte[] header() {
    return copy(plus(certificate(), 2), WORD);
  }

  /**
   * Returns the certificate's signatures in compact form, each with its parity bit restored
   * (EIP-2098).
   */
  List<Signature> signatures() throws IOException {
    byte[] codes = dynamic(resolveOffset(certificate(), 3));
    BigInteger next = plus(resolveOffset(certificate(), 4), 1);
    List<Signature> signatures = new ArrayList<>();
    for (int validator = 0; validator < codes.length * 4; validator++) {
      int code = (codes[validator / 4] >> (6 - 2 * (validator % 4))) & 0b11;
      if (code != 0) {
        byte[] compact = copy(next, Signature.BYTES);
        compact[WORD] |= (byte) ((code & 1) << 7);
        signatures.add(new Signature(Bytes.wrap(compact)));
        next = plus(next, 2);
      }
    }
    return signatures;
  }

  private BigInteger certificate() {
    return resolveOffset(ARGUMENTS, 2);
  }

  private BigInteger resolveOffset(BigInteger base, int word) {
    return base.add(number(plus(base, word))).mod(WRAP);
  }

  private static BigInteger plus(BigInteger at, int words) {
    return at.add(BigInteger.valueOf((long) words * WORD)).mod(WRAP);
  }

  private BigInteger number(BigInteger at) {
    return new BigInteger(1, copy(at, WORD));
  }

  private byte[] dynamic(BigInteger at) throws IOException {
    BigInteger length = number(at);
    if (length.compareTo(BigInteger.valueOf(BYTES_MAX)) > 0) {
      throw new IOException("the chain node returned call data that is not a delivery");
    }
    return copy(plus(at, 1), length.intValueExact());
  }

  private byte[] copy(BigInteger at, int length) {
    byte[] part = new byte[length];
    if (at.compareTo(BigInteger.valueOf(data.length)) < 0) {
      int from = at.intValueExact();
      System.arraycopy(data, from, part, 0, Math.min(length, data.length - from));
    }
    return part;
  }
}
