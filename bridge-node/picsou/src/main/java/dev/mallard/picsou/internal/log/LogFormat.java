package dev.mallard.picsou.internal.log;

import dev.mallard.chain.BlockHead;
import dev.mallard.chain.BlockRef;
import dev.mallard.chain.KeccakAccumulator;
import dev.mallard.chain.OutboxEntry;
import dev.mallard.chain.Sha256;
import dev.mallard.picsou.internal.buffer.PooledBytes;
import dev.mallard.picsou.internal.bundle.BuiltBundle;
import dev.mallard.picsou.internal.bundle.BundleFormat;
import dev.mallard.picsou.internal.c3b.stream.BundleHeader;
import dev.mallard.picsou.internal.c3b.stream.EncodedEntries;
import dev.mallard.picsou.internal.certify.Protection;
import dev.mallard.stake.BridgeAddress;
import dev.mallard.stake.Epoch;
import dev.mallard.stake.Hash32;
import dev.mallard.stake.StreamId;
import dev.mallard.stake.registry.Registry;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.security.MessageDigest;
import java.util.List;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.zip.CRC32C;
import org.apache.tuweni.bytes.Bytes;

/**
 * The bundles of an application's log ([LOG-1]). A body is one byte for its kind, followed by an
 * entry's payload or a cluster's members. The header has the body's digest in place of a block
 * hash, and no accumulator, so a replica can join at any index.
 */
public enum LogFormat implements BundleFormat {
  /** For signed streams. */
  SHA_256 {
    @Override
    Hash32 digest(byte[] array, int offset, int length) {
      MessageDigest sha = Sha256.newDigest();
      sha.update(array, offset, length);
      return Hash32.of(sha.digest());
    }
  },

  /** For streams whose members are trusted: the length and CRC-32C. */
  CHECKSUM {
    @Override
    Hash32 digest(byte[] array, int offset, int length) {
      CRC32C crc = new CRC32C();
      crc.update(array, offset, length);
      return Hash32.of(
          ByteBuffer.allocate(Hash32.HASH_BYTES)
              .putInt(length)
              .putInt((int) crc.getValue())
              .array());
    }
  };

  /** Takes the place of an Inbox's address, so that no signature is valid for a chain or ledger. */
  public static final BridgeAddress DOMAIN =
      BridgeAddress.of(
          KeccakAccumulator.keccak("picsou log 1".getBytes(StandardCharsets.UTF_8)).toBytes(), 0);

  private static final byte ENTRY = 1;
  private static final byte MEMBERS = 2;

  /** Takes the content of a body. */
  public interface Visitor {
    /** Takes a read-only view, which is valid only during the call. */
    void onEntry(ByteBuffer payload) throws Exception;

    /** Takes a change of members. */
    void onMembers(Registry members) throws Exception;
  }

  /** Returns the format for a level of protection. */
  public static LogFormat of(Protection protection) {
    return protection.isSigned() ? SHA_256 : CHECKSUM;
  }

  abstract Hash32 digest(byte[] array, int offset, int length);

  /**
   * Builds the bundle of an entry, whose payload the writer puts into pooled memory.
   *
   * @throws IllegalArgumentException if the writer leaves bytes remaining
   */
  public BuiltBundle entry(
      StreamId stream, long index, Epoch epoch, int size, Consumer<ByteBuffer> writer) {
    return bundle(stream, index, epoch, body(ENTRY, size, writer), List.of());
  }

  /** Builds the bundle of a change of members. */
  public BuiltBundle members(StreamId stream, long index, Epoch epoch, Registry next) {
    byte[] encoded = MembersCodec.encode(next);
    Bytes body = body(MEMBERS, encoded.length, out -> out.put(encoded));
    return bundle(stream, index, epoch, body, List.of(MembersCodec.update(index, next.table())));
  }

  private static Bytes body(byte kind, int size, Consumer<ByteBuffer> writer) {
    return PooledBytes.write(
        1 + size,
        out -> {
          ByteBuffer payload = out.put(kind).slice();
          try {
            writer.accept(payload);
            if (payload.position() != size) {
              throw new IllegalArgumentException(
                  "the writer has put "
                      + payload.position()
                      + " of the entry's "
                      + size
                      + " bytes");
            }
          } finally {
            payload.limit(0);
          }
          out.position(1 + size);
        });
  }

  private BuiltBundle bundle(
      StreamId stream, long index, Epoch epoch, Bytes body, List<OutboxEntry> updates) {
    Hash32 digest = PooledBytes.read(body, this::digest);
    return new BuiltBundle(
        new BundleHeader(
            stream, index, epoch, index, digest, index, index, Hash32.ZERO, Hash32.ZERO),
        new EncodedEntries(body),
        new BlockHead(new BlockRef(index, digest), Hash32.ZERO, 0),
        updates,
        List.of());
  }

  @Override
  public Optional<List<OutboxEntry>> read(BundleHeader header, EncodedEntries body) {
    return PooledBytes.read(
        body.encoded(),
        (array, offset, length) -> {
          if (length == 0 || !digest(array, offset, length).equals(header.blockHash())) {
            return Optional.empty();
          }
          return switch (array[offset]) {
            case ENTRY -> Optional.of(List.of());
            case MEMBERS -> update(header, ByteBuffer.wrap(array, offset + 1, length - 1));
            default -> Optional.empty();
          };
        });
  }

  private static Optional<List<OutboxEntry>> update(BundleHeader header, ByteBuffer encoded) {
    try {
      return Optional.of(MembersCodec.decode(encoded).table())
          .filter(next ->
              next.rsm().equals(header.stream().source())
                  && next.epoch().number() == header.sequence() + 1)
          .map(next -> List.of(MembersCodec.update(header.sequence(), next)));
    } catch (IllegalArgumentException malformed) {
      return Optional.empty();
    }
  }

  /** Passes a verified body to a visitor, without a copy. The caller must own the body. */
  public static void open(EncodedEntries body, Visitor visitor) throws Exception {
    ByteBuffer view =
        PooledBytes.read(
            body.encoded(),
            (array, offset, length) -> ByteBuffer.wrap(array, offset, length).asReadOnlyBuffer());
    byte kind = view.get();
    ByteBuffer content = view.slice();
    try {
      if (kind == MEMBERS) {
        visitor.onMembers(MembersCodec.decode(content));
      } else {
        visitor.onEntry(content);
      }
    } finally {
      // A receiver that has kept the buffer gets an error, and not a later entry's bytes.
      content.limit(0);
    }
  }
}
