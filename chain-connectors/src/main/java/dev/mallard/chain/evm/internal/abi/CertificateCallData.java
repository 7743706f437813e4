package dev.mallard.chain.evm.internal.abi;

import org.apache.tuweni.bytes.Bytes;
import org.apache.tuweni.bytes.MutableBytes;

/**
 * A certificate in the encoding that the Inbox reads. EIP-2098 stores a signature's y-parity in the
 * highest bit of s. This encoding moves it next to the signer's bit, so that the Inbox can pass r
 * and s to the precompile unchanged.
 *
 * @param signers two bits per validator, starting at the highest bit of the first byte: 00 if it
 *     has not signed, 10 if it has signed with even parity, 11 with odd parity
 * @param signatures r and s of each signature, 32 bytes each
 */
public record CertificateCallData(Bytes signers, Bytes signatures) {
  private static final int SIGNATURE_BYTES = 64;
  private static final int S_OFFSET = 32;
  private static final int PARITY = 0x80;
  private static final int CODES_PER_BYTE = 4;
  private static final int HAS_SIGNED = 0b10;

  /**
   * Converts a bitmap of signers and their compact (EIP-2098) signatures. The number of signatures
   * is not checked: a missing one is encoded with even parity, and the Inbox rejects the mismatch.
   */
  public static CertificateCallData of(Bytes bitmap, Bytes compact) {
    byte[] codes = new byte[bitmap.size() * Byte.SIZE / CODES_PER_BYTE];
    MutableBytes plain = compact.mutableCopy();
    int length = 0;
    int at = S_OFFSET;
    for (int i = 0; i < bitmap.size() * Byte.SIZE; i++) {
      if ((bitmap.get(i / Byte.SIZE) >> i % Byte.SIZE & 1) == 0) {
        continue;
      }
      int parity = 0;
      if (at < plain.size()) {
        parity = (plain.get(at) & PARITY) == 0 ? 0 : 1;
        plain.set(at, (byte) (plain.get(at) & ~PARITY));
      }
      int shift = Byte.SIZE - 2 - 2 * (i % CODES_PER_BYTE);
      codes[i / CODES_PER_BYTE] |= (byte) ((HAS_SIGNED | parity) << shift);
      length = i / CODES_PER_BYTE + 1;
      at += SIGNATURE_BYTES;
    }
    return new CertificateCallData(Bytes.wrap(codes, 0, length), plain);
  }
}
