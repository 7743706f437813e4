package dev.mallard.chain.cometbft;

import com.google.protobuf.ByteString;
import dev.mallard.chain.generated.cometbft.PublicKey;
import dev.mallard.chain.generated.cometbft.SimpleValidator;
import org.apache.tuweni.bytes.Bytes;
import org.bouncycastle.math.ec.rfc8032.Ed25519;

/**
 * A validator as a header's hash of the set knows it.
 *
 * @param publicKey Ed25519, 32 bytes
 */
record CometValidator(Bytes publicKey, long power) {
  CometValidator {
    if (publicKey.size() != Ed25519.PUBLIC_KEY_SIZE) {
      throw new IllegalArgumentException("a public key of " + publicKey.size() + " bytes");
    }
  }

  Bytes proto() {
    return Bytes.wrap(
        SimpleValidator.newBuilder()
            .setPublicKey(
                PublicKey.newBuilder().setEd25519(ByteString.copyFrom(publicKey.toArrayUnsafe())))
            .setVotingPower(power)
            .build()
            .toByteArray());
  }

  /**
   * Whether a signature is this validator's, by RFC 8032. CometBFT is more generous (ZIP-215): it
   * takes unusual encodings and ignores small factors. So whatever passes here passes there, and
   * never the other way round. A validator that makes such odd signatures on purpose only withholds
   * its own vote from us.
   */
  boolean hasSigned(Bytes message, Bytes signature) {
    return signature.size() == Ed25519.SIGNATURE_SIZE
        && Ed25519.verify(
            signature.toArrayUnsafe(),
            0,
            publicKey.toArrayUnsafe(),
            0,
            message.toArrayUnsafe(),
            0,
            message.size());
  }
}
