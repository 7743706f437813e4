package dev.mallard.chain.etcd.share;

import dev.mallard.chain.etcd.Key;
import dev.mallard.chain.etcd.KeyRange;
import java.nio.ByteBuffer;
import java.util.Optional;
import org.apache.tuweni.bytes.Bytes;

/**
 * Encodes and decodes the changes that are exchanged with a contract: {@code abi.encode(bytes key,
 * bytes value, bool isDeleted)}. The key is encoded without its shared prefix.
 */
final class ContractCodec {
  /** The maximum combined length of key and value. With their ABI padding they fit one message. */
  static final int BYTES_MAX = 7_900;

  /** The maximum number of changes in one ledger block. Each change is a separate message. */
  static final int CHANGES_MAX = 128;

  private static final int WORD = 32;

  private ContractCodec() {}

  static Bytes encode(Change change) {
    Bytes key = tail(change.keys().from().toBytes());
    return Bytes.concatenate(
        word(3 * WORD),
        word(3 * WORD + key.size()),
        word(change.kind() == Change.Kind.DELETE ? 1 : 0),
        key,
        tail(Protos.bytes(change.value())));
  }

  /** Decodes a change, or returns empty if the payload is malformed or too long. */
  static Optional<Change> decode(Bytes payload, int share) {
    try {
      Key key = Key.of(tailAt(payload, number(payload, 0)));
      Bytes value = tailAt(payload, number(payload, WORD));
      Change.Kind kind = number(payload, 2 * WORD) == 0 ? Change.Kind.PUT : Change.Kind.DELETE;
      boolean fits = key.size() <= Change.KEY_BYTES_MAX && key.size() + value.size() <= BYTES_MAX;
      return fits
          ? Optional.of(Change.of(kind, share, KeyRange.of(key), value, 0))
          : Optional.empty();
    } catch (IllegalArgumentException | IndexOutOfBoundsException | ArithmeticException malformed) {
      return Optional.empty();
    }
  }

  private static Bytes word(int number) {
    return Bytes.wrap(ByteBuffer.allocate(WORD).putInt(WORD - Integer.BYTES, number).array());
  }

  private static Bytes tail(Bytes content) {
    return Bytes.concatenate(
        word(content.size()), content, Bytes.wrap(new byte[Math.floorMod(-content.size(), WORD)]));
  }

  private static int number(Bytes payload, int offset) {
    return payload.slice(offset, WORD).toUnsignedBigInteger().shortValueExact();
  }

  private static Bytes tailAt(Bytes payload, int offset) {
    int length = number(payload, offset);
    return length == 0 ? Bytes.EMPTY : payload.slice(offset + WORD, length);
  }
}
