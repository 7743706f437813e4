package dev.mallard.chain.algorand.internal.abi;

import dev.mallard.chain.algorand.internal.transactions.Address;
import dev.mallard.stake.BridgeAddress;
import dev.mallard.stake.Hash32;
import java.math.BigInteger;
import java.util.List;
import org.apache.tuweni.bytes.Bytes;

/** Decoded ARC-4 values, by position. */
public record AbiValues(List<Object> values) {
  public AbiValues {
    values = List.copyOf(values);
  }

  /** Returns a number of up to 64 bits. Values from 2^63 are negative as a {@code long}. */
  public long uint64(int index) {
    return (Long) values.get(index);
  }

  /**
   * Returns a number of up to 64 bits that may exceed a {@code long}, such as an asset's amount.
   */
  public BigInteger unsigned(int index) {
    return new BigInteger(Long.toUnsignedString(uint64(index)));
  }

  /** Returns a number of more than 64 bits. */
  public BigInteger wide(int index) {
    return (BigInteger) values.get(index);
  }

  public AbiValues tuple(int index) {
    return (AbiValues) values.get(index);
  }

  /** Returns a {@code byte[32]}. */
  public Hash32 hash(int index) {
    return Hash32.of(bytes(index).toArray());
  }

  /** Returns a {@code byte[20]}. */
  public BridgeAddress bridgeAddress(int index) {
    return BridgeAddress.of(bytes(index).toArray());
  }

  public boolean bool(int index) {
    return (Boolean) values.get(index);
  }

  /** Returns a {@code byte[]} or a {@code byte[N]}. */
  public Bytes bytes(int index) {
    return (Bytes) values.get(index);
  }

  public Address address(int index) {
    return (Address) values.get(index);
  }

  public String string(int index) {
    return (String) values.get(index);
  }
}
