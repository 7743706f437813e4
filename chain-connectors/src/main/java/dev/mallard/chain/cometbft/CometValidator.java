package dev.mallard.chain.cometbft;

import com.google.protobuf.ByteString;
import dev.mallard.chain.generated.cometbft.PublicKey;
import dev.mallard.chain.generated.cometbft.SimpleValidator;
import org.apache.tuweni.bytes.Bytes;
import org.bouncycastle.math.ec.rfc8032.Ed25519;

/**
 * A CometBFT validator, with the fields that a header's validator set hash covers.
 *
 * @param publicKey the 32-byte Ed25519 key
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
   * Returns whether the signature is this validator's, according to RFC 8032. CometBFT is more
   * permissive (ZIP-215): for example, it accepts non-canonical encodings. So every signature that
   * is valid here is valid for CometBFT, but not the reverse. A validator that deliberately creates
   * signatures that only CometBFT accepts merely hides its own vote from this client.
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
