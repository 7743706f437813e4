package dev.mallard.chain.algorand.internal.codec;

import java.nio.charset.StandardCharsets;
import java.security.MessageDigest;
import java.security.NoSuchAlgorithmException;
import org.apache.tuweni.bytes.Bytes;
import org.apache.tuweni.bytes.Bytes32;

/** SHA-512/256, the hash function of Algorand's ids, addresses and blocks. */
public final class Sha512t256 {
  private Sha512t256() {}

  /** Hashes the parts after an ASCII prefix, which separates the kinds of hashed objects. */
  public static Bytes32 hash(String prefix, Bytes... parts) {
    try {
      MessageDigest digest = MessageDigest.getInstance("SHA-512/256");
      digest.update(prefix.getBytes(StandardCharsets.US_ASCII));
      for (Bytes part : parts) {
        digest.update(part.toArrayUnsafe());
      }
      return Bytes32.wrap(digest.digest());
    } catch (NoSuchAlgorithmException e) {
      throw new IllegalStateException("this JVM has no SHA-512/256", e);
    }
  }
}
