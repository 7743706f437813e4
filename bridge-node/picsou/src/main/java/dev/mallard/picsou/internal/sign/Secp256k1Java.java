package dev.mallard.picsou.internal.sign;

import dev.mallard.chain.KeccakAccumulator;
import dev.mallard.picsou.internal.c3b.stream.Signature;
import dev.mallard.stake.BridgeAddress;
import dev.mallard.stake.Hash32;
import java.math.BigInteger;
import java.util.Arrays;
import java.util.Optional;
import org.apache.tuweni.bytes.Bytes;
import org.bouncycastle.asn1.x9.X9ECParameters;
import org.bouncycastle.crypto.digests.SHA256Digest;
import org.bouncycastle.crypto.ec.CustomNamedCurves;
import org.bouncycastle.crypto.params.ECDomainParameters;
import org.bouncycastle.crypto.params.ECPrivateKeyParameters;
import org.bouncycastle.crypto.signers.ECDSASigner;
import org.bouncycastle.crypto.signers.HMacDSAKCalculator;
import org.bouncycastle.math.ec.ECAlgorithms;
import org.bouncycastle.math.ec.ECPoint;
import org.bouncycastle.math.ec.FixedPointCombMultiplier;
import org.bouncycastle.util.BigIntegers;

/**
 * A pure Java secp256k1 implementation on Bouncy Castle. It is the fallback where the native
 * library is unavailable.
 */
final class Secp256k1Java implements SignatureScheme {
  private static final int HALF = 32;
  private static final int PARITY_BIT = 0x80;

  /** The first byte of a compressed point whose y is even. It is one more if y is odd. */
  private static final int EVEN_POINT = 2;

  private static final X9ECParameters CURVE = CustomNamedCurves.getByName("secp256k1");
  private static final BigInteger ORDER = CURVE.getN();
  private static final BigInteger HALF_ORDER = ORDER.shiftRight(1);

  @Override
  public Signature sign(Hash32 digest, byte[] privateKey) {
    return sign(digest, privateKey, addressOf(privateKey));
  }

  @Override
  public Signature sign(Hash32 digest, byte[] privateKey, BridgeAddress address) {
    ECDSASigner signer = new ECDSASigner(new HMacDSAKCalculator(new SHA256Digest()));
    signer.init(
        true, new ECPrivateKeyParameters(number(privateKey), new ECDomainParameters(CURVE)));
    BigInteger[] pair = signer.generateSignature(digest.toBytes());
    BigInteger s = pair[1].min(ORDER.subtract(pair[1]));
    byte[] compact = new byte[Signature.BYTES];
    BigIntegers.asUnsignedByteArray(pair[0], compact, 0, HALF);
    BigIntegers.asUnsignedByteArray(s, compact, HALF, HALF);
    if (!recover(digest, pair[0], s, false).equals(Optional.of(address))) {
      compact[HALF] |= (byte) PARITY_BIT;
    }
    return new Signature(Bytes.wrap(compact));
  }

  @Override
  public Optional<BridgeAddress> recover(Hash32 digest, Signature signature) {
    byte[] compact = signature.compact().toArray();
    boolean isOdd = (compact[HALF] & PARITY_BIT) != 0;
    compact[HALF] &= (byte) ~PARITY_BIT;
    BigInteger r = new BigInteger(1, compact, 0, HALF);
    BigInteger s = new BigInteger(1, compact, HALF, HALF);
    return isScalar(r) && isScalar(s) && s.compareTo(HALF_ORDER) <= 0
        ? recover(digest, r, s, isOdd)
        : Optional.empty();
  }

  /** Computes the public key (s R - e G) / r, as in section 4.1.6 of SEC 1. */
  private static Optional<BridgeAddress> recover(
      Hash32 digest, BigInteger r, BigInteger s, boolean isOdd) {
    byte[] compressed = BigIntegers.asUnsignedByteArray(1 + HALF, r);
    compressed[0] = (byte) (isOdd ? EVEN_POINT + 1 : EVEN_POINT);
    ECPoint nonce;
    try {
      nonce = CURVE.getCurve().decodePoint(compressed);
    } catch (IllegalArgumentException notOnCurve) {
      return Optional.empty();
    }
    BigInteger inverse = r.modInverse(ORDER);
    BigInteger e = new BigInteger(1, digest.toBytes());
    ECPoint key =
        ECAlgorithms.sumOfTwoMultiplies(
            CURVE.getG(),
            e.negate().multiply(inverse).mod(ORDER),
            nonce,
            s.multiply(inverse).mod(ORDER));
    return key.isInfinity() ? Optional.empty() : Optional.of(address(key));
  }

  @Override
  public BridgeAddress addressOf(byte[] privateKey) {
    return address(new FixedPointCombMultiplier().multiply(CURVE.getG(), number(privateKey)));
  }

  private static BigInteger number(byte[] privateKey) {
    BigInteger number = new BigInteger(1, privateKey);
    if (privateKey.length != HALF || !isScalar(number)) {
      throw new IllegalArgumentException("not a secp256k1 private key");
    }
    return number;
  }

  private static boolean isScalar(BigInteger number) {
    return number.signum() > 0 && number.compareTo(ORDER) < 0;
  }

  private static BridgeAddress address(ECPoint key) {
    byte[] encoded = key.getEncoded(false);
    Hash32 hash = KeccakAccumulator.keccak(Arrays.copyOfRange(encoded, 1, encoded.length));
    return BridgeAddress.of(hash.toBytes(), Hash32.HASH_BYTES - BridgeAddress.ADDRESS_BYTES);
  }
}
