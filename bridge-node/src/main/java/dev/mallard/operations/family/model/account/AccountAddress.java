package dev.mallard.operations.family.model.account;

import dev.mallard.config.input.Eip55;
import dev.mallard.operations.family.chain.ChainDescriptor;
import dev.mallard.stake.BridgeAddress;
import java.util.function.Function;
import org.apache.tuweni.bytes.Bytes;

/**
 * An account's address.
 *
 * @param family the name of the family that uses it
 * @param text its canonical spelling, with a checksum
 * @param address its 20-byte form in messages
 * @param bytes its full form, which may be longer
 */
public record AccountAddress(String family, String text, BridgeAddress address, Bytes bytes) {
  /** Returns an account of the default family. */
  public static AccountAddress of(BridgeAddress address) {
    return new AccountAddress(
        ChainDescriptor.DEFAULT_FAMILY,
        Eip55.checksummed(address),
        address,
        Bytes.wrap(address.toBytes()));
  }

  /** Returns the spelling in reports of transfers, which write hex in lower case. */
  public String plain() {
    return text.equalsIgnoreCase(address.toHex()) ? address.toHex() : text;
  }

  /** Throws a usage error unless the address belongs to the given family. */
  public void requireFamily(String expected, Function<String, RuntimeException> usageError) {
    if (!family.equals(expected)) {
      throw usageError.apply(
          (text + " is an address of the family " + family)
              + (", but the chain's family is " + expected)
              + "; `mallard key show` prints a key's address for each family");
    }
  }
}
