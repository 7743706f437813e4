package dev.mallard.picsou.internal.bundle;

import dev.mallard.chain.OutboxEntry;
import dev.mallard.picsou.internal.buffer.PooledBytes;
import dev.mallard.picsou.internal.c3b.stream.EncodedEntries;
import java.math.BigInteger;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import org.apache.tuweni.bytes.Bytes;
import org.apache.tuweni.rlp.RLP;
import org.apache.tuweni.rlp.RLPException;
import org.apache.tuweni.rlp.RLPReader;

/**
 * Encodes and decodes entries as an RLP list of lists, with the fields in the order of {@link
 * OutboxEntry}.
 */
public final class EntriesCodec {
  private static final int FIELDS = 8;

  /**
   * The required length of an entry's sender and recipient address. An address with leading zero
   * bytes added or removed gives the same entry hash, so without this rule one certificate would
   * match several encodings of a bundle ([G-1]).
   */
  private static final int ACCOUNT_BYTES = 20;

  private static final int FLAGS_MAX = 0xff;
  private static final int FEE_BYTES_MAX = 12;

  /** The highest byte value that RLP encodes as itself, without a length prefix. */
  private static final int SINGLE_MAX = 0x7f;

  /** The longest content, in bytes, whose length fits in a one-byte RLP prefix. */
  private static final int SHORT_MAX = 55;

  private static final int VALUE_TAG = 0x80;
  private static final int LIST_TAG = 0xc0;

  private EntriesCodec() {}

  /**
   * Encodes entries in the canonical form in which they are transmitted and stored, as {@link
   * PooledBytes} that the caller owns. The RLP library's writer is not used, because it
   * concatenates many small arrays and is several times slower.
   */
  public static EncodedEntries encode(List<OutboxEntry> entries) {
    long contentBytes = entriesBytes(entries);
    return new EncodedEntries(
        PooledBytes.write(
            Math.toIntExact(listBytes(contentBytes)),
            out -> {
              putLength(out, LIST_TAG, contentBytes);
              entries.forEach(entry -> put(out, entry));
            }));
  }

  /**
   * Decodes untrusted bytes. Returns empty unless they hold exactly {@code count} entries numbered
   * from {@code firstIndex}, in the canonical form that {@link #encode} writes. The entries share
   * no memory with the input, so they may be passed to connectors.
   */
  public static Optional<List<OutboxEntry>> decode(Bytes encoded, long firstIndex, long count) {
    return PooledBytes.read(
        encoded,
        (array, at, length) ->
            length == 0
                ? Optional.empty()
                : decodeView(Bytes.wrap(array, at, length), firstIndex, count));
  }

  private static Optional<List<OutboxEntry>> decodeView(
      Bytes encoded, long firstIndex, long count) {
    try {
      List<OutboxEntry> entries =
          RLP.decodeList(
              encoded,
              reader -> {
                List<OutboxEntry> read = new ArrayList<>();
                while (!reader.isComplete() && read.size() <= count) {
                  read.add(reader.readList(EntriesCodec::read));
                }
                return read;
              });
      if (entries.size() != count) {
        return Optional.empty();
      }
      // Accept only the canonical encoding, so that the forwarded bytes are those that were
      // certified. It is the shortest encoding, so comparing lengths suffices.
      return isContiguous(entries, firstIndex) && listBytes(entriesBytes(entries)) == encoded.size()
          ? Optional.of(List.copyOf(entries))
          : Optional.empty();
    } catch (RLPException
        | IllegalArgumentException
        | ArithmeticException
        | IndexOutOfBoundsException e) {
      return Optional.empty();
    }
  }

  private static boolean isContiguous(List<OutboxEntry> entries, long firstIndex) {
    for (int i = 0; i < entries.size(); i++) {
      if (entries.get(i).index() != firstIndex + i) {
        return false;
      }
    }
    return true;
  }

  private static long entriesBytes(List<OutboxEntry> entries) {
    long bytes = 0;
    for (OutboxEntry entry : entries) {
      bytes += listBytes(fieldsBytes(entry));
    }
    return bytes;
  }

  private static long fieldsBytes(OutboxEntry entry) {
    return numberBytes(entry.index())
        + valueBytes(entry.sender())
        + valueBytes(entry.recipient())
        + numberBytes(entry.gasLimit())
        + numberBytes(entry.flags())
        + numberBytes(entry.deadlineSeconds())
        + (entry.fee().bitLength() < Long.SIZE
            ? numberBytes(entry.fee().longValue())
            : 1 + (entry.fee().bitLength() + 7) / 8)
        + valueBytes(entry.payload());
  }

  /** Returns the encoded length of an unsigned number. A number up to 0x7f takes a single byte. */
  private static long numberBytes(long number) {
    return number >= 0 && number <= SINGLE_MAX ? 1 : 1 + significantBytes(number);
  }

  private static long valueBytes(Bytes value) {
    return value.size() == 1 && value.get(0) >= 0 ? 1 : listBytes(value.size());
  }

  /**
   * Returns the length of an RLP list or byte string with {@code contentBytes} bytes of content,
   * including its length prefix. It does not apply to a single byte below 0x80, which has no
   * prefix.
   */
  private static long listBytes(long contentBytes) {
    return contentBytes <= SHORT_MAX
        ? 1 + contentBytes
        : 1 + significantBytes(contentBytes) + contentBytes;
  }

  private static void put(ByteBuffer out, OutboxEntry entry) {
    putLength(out, LIST_TAG, fieldsBytes(entry));
    putNumber(out, entry.index());
    putValue(out, entry.sender());
    putValue(out, entry.recipient());
    putNumber(out, entry.gasLimit());
    putNumber(out, entry.flags());
    putNumber(out, entry.deadlineSeconds());
    if (entry.fee().bitLength() < Long.SIZE) {
      putNumber(out, entry.fee().longValue());
    } else {
      putValue(out, Bytes.wrap(entry.fee().toByteArray()).trimLeadingZeros());
    }
    putValue(out, entry.payload());
  }

  private static void putNumber(ByteBuffer out, long number) {
    if (number < 1 || number > SINGLE_MAX) {
      putLength(out, VALUE_TAG, significantBytes(number));
    }
    putDigits(out, number);
  }

  private static void putValue(ByteBuffer out, Bytes value) {
    if (value.size() != 1 || value.get(0) < 0) {
      putLength(out, VALUE_TAG, value.size());
    }
    out.put(value.toArrayUnsafe());
  }

  private static void putLength(ByteBuffer out, int tag, long length) {
    if (length <= SHORT_MAX) {
      out.put((byte) (tag + length));
    } else {
      out.put((byte) (tag + SHORT_MAX + significantBytes(length)));
      putDigits(out, length);
    }
  }

  private static void putDigits(ByteBuffer out, long number) {
    for (int digit = significantBytes(number) - 1; digit >= 0; digit--) {
      out.put((byte) (number >>> (Byte.SIZE * digit)));
    }
  }

  /** Returns the number of bytes in an unsigned number, without leading zeros. */
  private static int significantBytes(long number) {
    return (Long.SIZE - Long.numberOfLeadingZeros(number) + 7) / 8;
  }

  private static OutboxEntry read(RLPReader reader) {
    OutboxEntry entry =
        new OutboxEntry(
            reader.readLong(),
            account(copyOfValue(reader)),
            account(copyOfValue(reader)),
            reader.readLong(),
            reader.readInt(),
            deadline(reader.readBigInteger()),
            fee(reader.readBigInteger()),
            copyOfValue(reader));
    if (!reader.isComplete()
        || entry.gasLimit() < 0
        || entry.flags() < 0
        || entry.flags() > FLAGS_MAX) {
      throw new IllegalArgumentException("not the " + FIELDS + " fields of an entry");
    }
    return entry;
  }

  private static Bytes copyOfValue(RLPReader reader) {
    return Bytes.wrap(reader.readValue().toArray());
  }

  private static Bytes account(Bytes bytes) {
    if (bytes.size() != ACCOUNT_BYTES) {
      throw new IllegalArgumentException("an account of " + bytes.size() + " bytes");
    }
    return bytes;
  }

  /**
   * Converts a deadline to an unsigned long. All 64 bits are used, because a sender may write the
   * largest value to mean "never".
   */
  private static long deadline(BigInteger deadline) {
    if (deadline.bitLength() > Long.SIZE) {
      throw new IllegalArgumentException("a deadline of " + deadline.bitLength() + " bits");
    }
    return deadline.longValue();
  }

  private static BigInteger fee(BigInteger fee) {
    if (fee.bitLength() > 8 * FEE_BYTES_MAX) {
      throw new IllegalArgumentException("a fee of " + fee.bitLength() + " bits");
    }
    return fee;
  }
}
