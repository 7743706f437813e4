package dev.mallard.chain.algorand.internal.transactions;

import dev.mallard.chain.algorand.internal.codec.Base32Text;
import dev.mallard.chain.algorand.internal.codec.Sha512t256;
import org.apache.tuweni.bytes.Bytes;
import org.apache.tuweni.bytes.Bytes32;

/** The address of an Algorand account. Its text form is base32 with a checksum. */
public record Address(Bytes32 bytes) {
  public static final Address ZERO = new Address(Bytes32.ZERO);

  private static final int CHECKSUM_BYTES = 4;

  /** Returns the address of the account that an application controls. */
  public static Address ofApplication(long applicationId) {
    return new Address(Sha512t256.hash("appID", Bytes.ofUnsignedLong(applicationId)));
  }

  /** Returns the address of the account that a logic signature program controls. */
  public static Address ofProgram(Bytes program) {
    return new Address(Sha512t256.hash("Program", program));
  }

  /**
   * Parses the text form.
   *
   * @throws IllegalArgumentException if the text is not an address, or its checksum is wrong
   */
  public static Address parse(String text) {
    Bytes decoded =
        Base32Text.decode(text, Bytes32.SIZE + CHECKSUM_BYTES)
            .orElseThrow(() ->
                new IllegalArgumentException(
                    "not an Algorand address: expected 58 characters of base32"));
    Address address = new Address(Bytes32.wrap(decoded.slice(0, Bytes32.SIZE).toArray()));
    if (!address.toString().equals(text)) {
      throw new IllegalArgumentException("the Algorand address has a wrong checksum");
    }
    return address;
  }

  @Override
  public String toString() {
    Bytes checksum = Sha512t256.hash("", bytes).slice(Bytes32.SIZE - CHECKSUM_BYTES);
    return Base32Text.encode(Bytes.concatenate(bytes, checksum));
  }
}
