package dev.mallard.picsou.internal.wire;

import dev.mallard.picsou.internal.c3b.stream.Attestation;
import dev.mallard.picsou.internal.c3b.stream.Signature;
import dev.mallard.stake.Hash32;
import org.apache.tuweni.bytes.Bytes;

/**
 * The wire layout of an attestation ([CERT-1]): {@code source, destination, epoch, sequence, count:
 * i64; acc, header: 32 bytes}.
 */
final class AttestationLayout {
  static final int BYTES = 5 * Long.BYTES + 2 * Hash32.HASH_BYTES;

  private AttestationLayout() {}

  static void write(Attestation attestation, WireWriter out) {
    out.stream(attestation.stream()).epoch(attestation.epoch());
    out.i64(attestation.sequence()).i64(attestation.count());
    out.hash(attestation.acc()).hash(attestation.header());
  }

  static Attestation read(WireReader in) throws MalformedException {
    return new Attestation(
        in.stream(),
        in.epoch(),
        in.atLeast("sequence", 1),
        in.atLeast("count", 1),
        in.hash(),
        in.hash());
  }

  static Signature readSignature(WireReader in) throws MalformedException {
    return new Signature(Bytes.wrap(in.copy(Signature.BYTES)));
  }
}
