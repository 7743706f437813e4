package dev.mallard.testnet.campaign.chain;

import dev.mallard.stake.BridgeAddress;
import dev.mallard.stake.Hash32;
import java.math.BigInteger;
import java.util.stream.Stream;
import org.apache.tuweni.bytes.Bytes;
import org.apache.tuweni.bytes.Bytes32;
import org.web3j.crypto.Hash;

/** Encodes and decodes the 32-byte words of the contract ABI, independently of the node's code. */
public final class AbiWords {

  /** The size of an ABI word. */
  public static final int BYTES = 32;

  private AbiWords() {}

  /**
   * ABI-encodes the values in hex: numbers, addresses and hashes as one word each, and byte strings
   * with length and padding.
   */
  public static String hex(Object... values) {
    return Bytes.concatenate(Stream.of(values).map(AbiWords::encode).toArray(Bytes[]::new))
        .toHexString();
  }

  private static Bytes encode(Object value) {
    return switch (value) {
      case BigInteger number -> Bytes32.leftPad(Bytes.wrap(number.toByteArray()));
      case Number number -> Bytes32.leftPad(Bytes.ofUnsignedLong(number.longValue()));
      case BridgeAddress address -> Bytes32.leftPad(Bytes.wrap(address.toBytes()));
      case Hash32 hash -> Bytes.wrap(hash.toBytes());
      case Bytes bytes ->
          Bytes.concatenate(
              encode(bytes.size()),
              bytes,
              Bytes.wrap(new byte[Math.floorMod(-bytes.size(), BYTES)]));
      default -> throw new IllegalArgumentException("cannot ABI-encode " + value);
    };
  }

  /** Returns the four-byte selector of a function or error signature, in hex. */
  public static String selector(String signature) {
    return Hash.sha3String(signature).substring(0, 10);
  }

  static int number(Bytes data, int offset) {
    return data.getInt(offset + BYTES - Integer.BYTES);
  }
}
