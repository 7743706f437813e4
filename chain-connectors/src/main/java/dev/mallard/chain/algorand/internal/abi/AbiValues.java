package dev.mallard.chain.algorand.internal.abi;

import dev.mallard.chain.algorand.internal.codec.Address;
import java.util.List;
import org.apache.tuweni.bytes.Bytes;

/** Decoded ARC-4 values, by position. */
public record AbiValues(List<Object> values) {
  public AbiValues {
    values = List.copyOf(values);
  }

  /** Returns a {@code uint64}. Values from 2^63 are negative as a {@code long}. */
  public long uint64(int index) {
    return (Long) values.get(index);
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
