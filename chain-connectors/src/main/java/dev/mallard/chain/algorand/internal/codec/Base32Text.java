package dev.mallard.chain.algorand.internal.codec;

import java.util.Optional;
import org.apache.tuweni.bytes.Bytes;
import org.bouncycastle.util.encoders.Base32;

/** Base32 without padding, in which Algorand writes addresses, transaction ids and block hashes. */
public final class Base32Text {
  private Base32Text() {}

  public static String encode(Bytes bytes) {
    return Base32.toBase32String(bytes.toArrayUnsafe()).replace("=", "");
  }

  /** Returns the bytes, or empty unless the text is the canonical form of {@code size} bytes. */
  public static Optional<Bytes> decode(String text, int size) {
    if (text.length() != Math.ceilDiv(size * 8, 5) || !text.matches("[A-Z2-7]*")) {
      return Optional.empty();
    }
    String wholeBlocks = text + "A".repeat(Math.floorMod(-text.length(), 8));
    return Optional.of(Bytes.wrap(Base32.decode(wholeBlocks), 0, size))
        .filter(bytes -> encode(bytes).equals(text));
  }
}
