package dev.mallard.stake;

import java.util.HexFormat;

/**
 * A 20-byte Ethereum address of a bridge key, another account or a contract. A replica's secp256k1
 * signatures recover to the address of its bridge key. Addresses compare as unsigned big-endian
 * numbers, as they do in the contracts.
 */
public final class BridgeAddress implements Comparable<BridgeAddress> {

  public static final int ADDRESS_BYTES = 20;

  public static final BridgeAddress ZERO = new BridgeAddress(0, 0, 0);

  private final long high;
  private final long middle;
  private final int low;

  private BridgeAddress(long high, long middle, int low) {
    this.high = high;
    this.middle = middle;
    this.low = low;
  }

  /**
   * Returns the address with the given bytes, which are copied.
   *
   * @throws IllegalArgumentException unless there are exactly 20 bytes
   */
  public static BridgeAddress of(byte[] bytes) {
    if (bytes.length != ADDRESS_BYTES) {
      throw new IllegalArgumentException("an address must be 20 bytes, got " + bytes.length);
    }
    return of(bytes, 0);
  }

  /**
   * Returns the address in the 20 bytes at {@code offset}, so that a decoder can read it from the
   * middle of a frame.
   */
  public static BridgeAddress of(byte[] bytes, int offset) {
    return new BridgeAddress(
        BigEndian.longAt(bytes, offset),
        BigEndian.longAt(bytes, offset + 8),
        BigEndian.intAt(bytes, offset + 16));
  }

  /**
   * Parses {@code 0x} followed by 40 hex digits in either case. The mixed-case checksum of EIP-55
   * needs Keccak, so it is verified where user input is parsed, not here.
   *
   * @throws IllegalArgumentException if {@code hex} has any other form
   */
  public static BridgeAddress fromHex(String hex) {
    return of(BigEndian.bytesOfHex(hex, ADDRESS_BYTES, "an address"));
  }

  /**
   * Returns a copy of the 20 bytes, most significant first, as contracts and signatures use them.
   */
  public byte[] toBytes() {
    byte[] bytes = new byte[ADDRESS_BYTES];
    copyTo(bytes, 0);
    return bytes;
  }

  /** Writes the 20 bytes to {@code target}, starting at {@code offset}. */
  public void copyTo(byte[] target, int offset) {
    BigEndian.putLong(high, target, offset);
    BigEndian.putLong(middle, target, offset + 8);
    BigEndian.putInt(low, target, offset + 16);
  }

  /** Returns {@code 0x} followed by 40 lower-case hex digits. */
  public String toHex() {
    return "0x" + HexFormat.of().formatHex(toBytes());
  }

  @Override
  public int compareTo(BridgeAddress other) {
    int order = Long.compareUnsigned(high, other.high);
    order = order != 0 ? order : Long.compareUnsigned(middle, other.middle);
    return order != 0 ? order : Integer.compareUnsigned(low, other.low);
  }

  @Override
  public boolean equals(Object other) {
    return other instanceof BridgeAddress that
        && high == that.high
        && middle == that.middle
        && low == that.low;
  }

  @Override
  public int hashCode() {
    return Long.hashCode(high ^ Long.rotateLeft(middle, 24)) ^ low;
  }

  @Override
  public String toString() {
    return toHex();
  }
}
