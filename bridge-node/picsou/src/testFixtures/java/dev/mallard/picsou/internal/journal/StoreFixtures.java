package dev.mallard.picsou.internal.journal;

import dev.mallard.chain.BlockRef;
import dev.mallard.chain.OutboxCursor;
import dev.mallard.picsou.internal.c3b.ack.SignedAck;
import dev.mallard.picsou.internal.c3b.stream.Attestation;
import dev.mallard.picsou.internal.c3b.stream.BundleHeader;
import dev.mallard.picsou.internal.c3b.stream.Certificate;
import dev.mallard.picsou.internal.c3b.stream.CertifiedBundle;
import dev.mallard.picsou.internal.c3b.stream.EncodedEntries;
import dev.mallard.picsou.internal.c3b.stream.Signature;
import dev.mallard.picsou.internal.kv.Column;
import dev.mallard.picsou.internal.kv.RecordWriter;
import dev.mallard.stake.BridgeAddress;
import dev.mallard.stake.Epoch;
import dev.mallard.stake.Hash32;
import dev.mallard.stake.ReplicaId;
import dev.mallard.stake.RsmId;
import dev.mallard.stake.StreamId;
import java.nio.ByteBuffer;
import java.time.Duration;
import java.util.BitSet;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import org.apache.tuweni.bytes.Bytes;

/**
 * Test values that are derived from a bundle's number alone, so that tests can compare stored
 * records with the expected ones.
 */
public final class StoreFixtures {
  public static final StreamId OUT = StreamId.parse("1-2");
  public static final StreamId IN = OUT.reverse();
  public static final int ENTRIES = 3;

  private static final Duration TIMEOUT = Duration.ofSeconds(20);

  private StoreFixtures() {}

  public static StoreIdentity identity() {
    return new StoreIdentity(new RsmId(1), address(7), List.of(OUT, IN));
  }

  public static BridgeAddress address(int seed) {
    byte[] bytes = new byte[BridgeAddress.ADDRESS_BYTES];
    bytes[0] = (byte) seed;
    return BridgeAddress.of(bytes);
  }

  public static Hash32 hash(long seed) {
    byte[] bytes = new byte[Hash32.HASH_BYTES];
    for (int i = 0; i < bytes.length; i++) {
      bytes[i] = (byte) (seed >>> (8 * (i % 8)));
    }
    bytes[31] ^= 0x55;
    return Hash32.of(bytes);
  }

  public static BundleHeader header(StreamId stream, long sequence) {
    return new BundleHeader(
        stream,
        sequence,
        Epoch.FIRST,
        sequence + 100,
        hash(sequence + 100),
        (sequence - 1) * ENTRIES + 1,
        sequence * ENTRIES,
        hash(sequence - 1),
        hash(sequence));
  }

  public static EncodedEntries body(long sequence) {
    return body(sequence, 200);
  }

  public static EncodedEntries body(long sequence, int size) {
    byte[] bytes = new byte[size];
    for (int i = 0; i < size; i++) {
      bytes[i] = (byte) ((sequence * 31) + (i * (sequence | 1)));
    }
    return new EncodedEntries(Bytes.wrap(bytes));
  }

  public static Attestation attestation(StreamId stream, long sequence) {
    return new Attestation(
        stream, Epoch.FIRST, sequence, sequence * ENTRIES, hash(sequence), hash(~sequence));
  }

  public static Signature signature(long seed) {
    byte[] bytes = new byte[Signature.BYTES];
    bytes[0] = (byte) seed;
    bytes[63] = (byte) (seed >>> 8);
    return new Signature(Bytes.wrap(bytes));
  }

  public static Certificate certificate(StreamId stream, long sequence) {
    BitSet signers = new BitSet();
    signers.set(0);
    signers.set(2);
    signers.set(9);
    return new Certificate(
        attestation(stream, sequence),
        signers,
        List.of(signature(sequence), signature(sequence + 1), signature(sequence + 2)));
  }

  public static CertifiedBundle inbound(long sequence) {
    return new CertifiedBundle(header(IN, sequence), body(sequence), certificate(IN, sequence));
  }

  public static OutboxCursor cursor(long sequence) {
    return new OutboxCursor(
        new BlockRef(sequence + 100, hash(sequence + 100)), sequence * ENTRIES, hash(sequence));
  }

  /** Returns a replica id with a synthetic key that is derived from {@code number}. */
  public static ReplicaId replica(RsmId rsm, int number) {
    byte[] key = new byte[BridgeAddress.ADDRESS_BYTES];
    key[0] = (byte) (255 - number);
    return new ReplicaId(rsm, BridgeAddress.of(key));
  }

  public static Map<ReplicaId, SignedAck> acks(long cumulative) {
    return Map.of(
        replica(OUT.destination(), 0),
        new SignedAck(OUT, Epoch.FIRST, cumulative, signature(cumulative)),
        replica(OUT.destination(), 3),
        new SignedAck(OUT, Epoch.FIRST, cumulative + 1, signature(cumulative + 1)));
  }

  /** Returns the record that the column stores for a value. */
  public static <V> byte[] bytes(Column<V> column, V value) {
    ByteBuffer record = column.encode(new RecordWriter(1 << 20, ByteBuffer::allocate), value);
    byte[] bytes = new byte[record.remaining()];
    record.get(bytes);
    return bytes;
  }

  /** Returns the writes that a source replica commits when it has built a bundle. */
  public static List<StoreWrite> built(long sequence) {
    return List.of(
        new StoreWrite.Cursor(OUT, cursor(sequence), sequence),
        new StoreWrite.Outbound(header(OUT, sequence), body(sequence)),
        new StoreWrite.HighWater(attestation(OUT, sequence)));
  }

  public static void await(CompletableFuture<Void> future) throws Exception {
    future.get(TIMEOUT.toSeconds(), TimeUnit.SECONDS);
  }

  /**
   * Waits for a commit to fail, and returns the cause. Throws an {@code AssertionError} if the
   * commit succeeds.
   */
  public static Throwable failureOf(CompletableFuture<Void> future)
      throws InterruptedException, TimeoutException {
    try {
      future.get(TIMEOUT.toSeconds(), TimeUnit.SECONDS);
    } catch (ExecutionException e) {
      return e.getCause();
    }
    throw new AssertionError("the commit succeeded");
  }
}
