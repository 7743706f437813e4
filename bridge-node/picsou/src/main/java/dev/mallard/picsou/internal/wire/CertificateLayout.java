package dev.mallard.picsou.internal.wire;

import dev.mallard.picsou.internal.c3b.stream.Attestation;
import dev.mallard.picsou.internal.c3b.stream.Certificate;
import dev.mallard.picsou.internal.c3b.stream.Signature;
import dev.mallard.stake.StakeTable;
import java.util.ArrayList;
import java.util.BitSet;
import java.util.List;
import org.apache.tuweni.bytes.Bytes;

/**
 * The wire layout of a certificate ([CERT-2]): the attestation, the {@code u16} length of the
 * signer bitmap, the bitmap, and a 64-byte signature for each signer. Bit i of bitmap byte b stands
 * for validator 8b + i, and the last byte must not be zero.
 */
final class CertificateLayout {
  static final int BITMAP_PREFIX_BYTES = 2;
  static final int BITMAP_BYTES_MAX = StakeTable.VALIDATORS_MAX / Byte.SIZE;

  private CertificateLayout() {}

  static int bytes(Certificate certificate) {
    return AttestationLayout.BYTES
        + BITMAP_PREFIX_BYTES
        + (certificate.signers().length() + Byte.SIZE - 1) / Byte.SIZE
        + certificate.signatures().size() * Signature.BYTES;
  }

  static void write(Certificate certificate, WireWriter out) {
    AttestationLayout.write(certificate.attestation(), out);
    byte[] bitmap = certificate.signers().toByteArray();
    out.u16(bitmap.length).bytes(Bytes.wrap(bitmap));
    for (Signature signature : certificate.signatures()) {
      out.bytes(signature.compact());
    }
  }

  static Certificate read(WireReader in, int signersMax) throws MalformedException {
    Attestation attestation = AttestationLayout.read(in);
    int bitmapBytes = in.u16();
    if (bitmapBytes > BITMAP_BYTES_MAX) {
      throw new MalformedException("a bitmap of " + bitmapBytes + " bytes");
    }
    byte[] bitmap = in.copy(bitmapBytes);
    if (bitmapBytes > 0 && bitmap[bitmapBytes - 1] == 0) {
      throw new MalformedException("a bitmap that ends in zeros");
    }
    BitSet signers = BitSet.valueOf(bitmap);
    if (signers.length() > signersMax) {
      throw new MalformedException(
          "a signer with index " + (signers.length() - 1) + " of " + signersMax + " validators");
    }
    return new Certificate(attestation, signers, readSignatures(signers.cardinality(), in));
  }

  /** Reads {@code count} signatures as views of a single copied array. */
  private static List<Signature> readSignatures(int count, WireReader in)
      throws MalformedException {
    byte[] all = in.copy(count * Signature.BYTES);
    List<Signature> signatures = new ArrayList<>(count);
    for (int i = 0; i < count; i++) {
      signatures.add(new Signature(Bytes.wrap(all, i * Signature.BYTES, Signature.BYTES)));
    }
    return signatures;
  }
}
