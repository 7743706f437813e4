package dev.mallard.picsou.internal.certify;

import dev.mallard.chain.KeccakAccumulator;
import dev.mallard.chain.TypedData;
import dev.mallard.stake.Epoch;
import dev.mallard.stake.Hash32;
import dev.mallard.stake.RsmId;
import dev.mallard.stake.StreamId;
import java.util.concurrent.atomic.AtomicReferenceArray;
import org.jspecify.annotations.Nullable;

/**
 * Computes the EIP-712 digest that a destination replica signs for a cumulative ack. The digest is
 * bound to the source's chain id ([ACK-1]).
 */
public final class AckDigest {
  private static final Hash32 TYPE =
      TypedData.hash("Ack(uint64 source,uint64 destination,uint64 epoch,uint64 cumulative)");

  /**
   * The size of the digest cache, which must be a power of two. Caching pays off because replicas
   * acknowledge the same numbers at about the same time.
   */
  private static final int CACHE_SIZE = 64;

  private record CachedDigest(StreamId stream, Epoch epoch, long cumulative, Hash32 digest) {
    boolean matches(StreamId other, Epoch otherEpoch, long otherCumulative) {
      return cumulative == otherCumulative && epoch.equals(otherEpoch) && stream.equals(other);
    }
  }

  private final Hash32 domain;
  private final AtomicReferenceArray<@Nullable CachedDigest> cache =
      new AtomicReferenceArray<>(CACHE_SIZE);

  /** Creates a digest calculator for the streams of one source chain. */
  public AckDigest(RsmId source) {
    domain = TypedData.domain(source);
  }

  /** Returns the 32-byte digest to sign. Thread-safe. */
  public Hash32 of(StreamId stream, Epoch epoch, long cumulative) {
    int slot = (int) cumulative & (CACHE_SIZE - 1);
    CachedDigest known = cache.get(slot);
    if (known == null || !known.matches(stream, epoch, cumulative)) {
      Hash32 digest = KeccakAccumulator.keccak(text(stream, epoch, cumulative));
      known = new CachedDigest(stream, epoch, cumulative, digest);
      cache.set(slot, known);
    }
    return known.digest();
  }

  /** Returns the EIP-712 encoding of an ack, whose keccak256 hash is the digest. */
  public byte[] text(StreamId stream, Epoch epoch, long cumulative) {
    return TypedData.text(
        domain,
        TypedData.hash(
            TYPE.toBytes(),
            TypedData.word(stream.source().value()),
            TypedData.word(stream.destination().value()),
            TypedData.word(epoch.number()),
            TypedData.word(cumulative)));
  }
}
