package dev.mallard.testnet.scenarios.attack;

import dev.mallard.chain.KeccakAccumulator;
import dev.mallard.chain.OutboxEntry;
import dev.mallard.picsou.internal.bundle.EntriesCodec;
import dev.mallard.picsou.internal.c3b.stream.Attestation;
import dev.mallard.picsou.internal.c3b.stream.BundleHeader;
import dev.mallard.picsou.internal.c3b.stream.Certificate;
import dev.mallard.picsou.internal.c3b.stream.OfferedBundle;
import dev.mallard.picsou.internal.c3b.stream.Signature;
import dev.mallard.picsou.internal.certify.Attestations;
import dev.mallard.stake.Epoch;
import dev.mallard.stake.Hash32;
import dev.mallard.stake.StreamId;
import java.math.BigInteger;
import java.util.BitSet;
import java.util.List;
import java.util.SplittableRandom;
import java.util.stream.Stream;
import org.apache.tuweni.bytes.Bytes;

/**
 * Generates well-formed but forged signatures, attestations, certificates and bundles. Not
 * thread-safe.
 */
final class MessageForger {
  private static final int ACCOUNT_BYTES = 20;
  private static final int HASH_BYTES = 32;

  private final SplittableRandom random;

  MessageForger(long seed) {
    random = new SplittableRandom(seed);
  }

  private Bytes bytes(int length) {
    byte[] bytes = new byte[length];
    random.nextBytes(bytes);
    return Bytes.wrap(bytes);
  }

  private Hash32 hash() {
    return Hash32.of(bytes(HASH_BYTES).toArrayUnsafe());
  }

  /** Returns a random signature that belongs to no validator. */
  Signature signature() {
    byte[] bytes = bytes(Signature.BYTES).toArrayUnsafe();
    // Keep the ECDSA value s in the lower half of its range. The signature then passes the cheap
    // malleability check, so the node must attempt the expensive key recovery.
    bytes[HASH_BYTES] &= (byte) 0xbf;
    return new Signature(Bytes.wrap(bytes));
  }

  /** Returns a first-epoch attestation for a bundle that was never sent. */
  Attestation attestation(StreamId stream, long sequence) {
    return attestation(stream, Epoch.FIRST, sequence);
  }

  Attestation attestation(StreamId stream, Epoch epoch, long sequence) {
    return new Attestation(stream, epoch, sequence, sequence, hash(), hash());
  }

  /**
   * Returns a certificate with random signatures that names the first {@code signers} validators of
   * a set.
   */
  Certificate certificate(Attestation attestation, int signers) {
    BitSet all = new BitSet();
    all.set(0, signers);
    return new Certificate(
        attestation, all, Stream.generate(this::signature).limit(signers).toList());
  }

  /**
   * Returns a first-epoch bundle that is consistent except for its signatures, so the receiver must
   * verify them to reject it.
   */
  OfferedBundle bundle(StreamId stream, long sequence, int signers) {
    return bundle(stream, Epoch.FIRST, sequence, signers);
  }

  OfferedBundle bundle(StreamId stream, Epoch epoch, long sequence, int signers) {
    OutboxEntry entry =
        new OutboxEntry(
            sequence,
            bytes(ACCOUNT_BYTES),
            bytes(ACCOUNT_BYTES),
            1,
            0,
            0,
            BigInteger.ZERO,
            bytes(HASH_BYTES));
    Hash32 before = hash();
    Hash32 after = new KeccakAccumulator().extend(stream, before, entry);
    BundleHeader header =
        new BundleHeader(stream, sequence, epoch, 1, hash(), sequence, sequence, before, after);
    return new OfferedBundle(
        header, EntriesCodec.encode(List.of(entry)), certificate(Attestations.of(header), signers));
  }
}
