package dev.mallard.chain.evm;

import dev.mallard.stake.BridgeAddress;
import dev.mallard.stake.Hash32;
import java.math.BigInteger;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.stream.IntStream;

/**
 * Decodes the ABI-encoded return data or event data of a contract, word by word. Every declared
 * length is checked against the available bytes before anything is copied. Malformed or
 * out-of-range data counts as a fault of the endpoint.
 */
final class AbiReader {
  private static final int WORD_BYTES = 32;

  private final byte[] bytes;

  /** The byte position of word 0, to which ABI offsets are relative. */
  private final int start;

  AbiReader(byte[] bytes) {
    this(bytes, 0);
  }

  private AbiReader(byte[] bytes, int start) {
    this.bytes = bytes;
    this.start = start;
  }

  /** Returns the unsigned number in the given word, which must fit in {@code bits} bits. */
  BigInteger unsigned(int word, int bits) throws EndpointFaultException {
    return unsignedAt(at(word), bits);
  }

  /** Returns the number in the given word, which must be below 2^63. */
  long number(int word) throws EndpointFaultException {
    return unsigned(word, Long.SIZE - 1).longValue();
  }

  Hash32 hash(int word) throws EndpointFaultException {
    requireWord(at(word));
    return Hash32.of(bytes, at(word));
  }

  BridgeAddress address(int word) throws EndpointFaultException {
    // This throws unless the padding is zero.
    BigInteger _ = unsigned(word, BridgeAddress.ADDRESS_BYTES * Byte.SIZE);
    return BridgeAddress.of(bytes, at(word + 1) - BridgeAddress.ADDRESS_BYTES);
  }

  boolean bool(int word) throws EndpointFaultException {
    return unsigned(word, 1).signum() != 0;
  }

  /** Returns the dynamic byte array whose offset is in the given word. */
  byte[] dynamicBytes(int word) throws EndpointFaultException {
    int at = follow(word);
    int length = lengthAt(at);
    int from = at + WORD_BYTES;
    if (length > bytes.length - from) {
      throw garbage("bytes beyond the end");
    }
    return Arrays.copyOfRange(bytes, from, from + length);
  }

  /**
   * Returns a reader for each element of the dynamic array of words whose offset is in the given
   * word. Each element is word 0 of its reader.
   */
  List<AbiReader> array(int word) throws EndpointFaultException {
    int at = follow(word);
    return IntStream.rangeClosed(1, elementsAt(at))
        .mapToObj(i -> new AbiReader(bytes, at + i * WORD_BYTES))
        .toList();
  }

  /**
   * Returns a reader for each element of the dynamic array of dynamic tuples whose offset is in the
   * given word.
   */
  List<AbiReader> tuples(int word) throws EndpointFaultException {
    int at = follow(word);
    int length = elementsAt(at);
    AbiReader offsets = new AbiReader(bytes, at + WORD_BYTES);
    List<AbiReader> tuples = new ArrayList<>(length);
    for (int i = 0; i < length; i++) {
      tuples.add(new AbiReader(bytes, offsets.follow(i)));
    }
    return tuples;
  }

  private int at(int word) {
    return start + word * WORD_BYTES;
  }

  private int follow(int word) throws EndpointFaultException {
    return start + lengthAt(at(word));
  }

  private int elementsAt(int at) throws EndpointFaultException {
    int length = lengthAt(at);
    if (length > (bytes.length - at) / WORD_BYTES - 1) {
      throw garbage("a list beyond the end");
    }
    return length;
  }

  private int lengthAt(int at) throws EndpointFaultException {
    BigInteger value = unsignedAt(at, Integer.SIZE - 1);
    if (value.intValue() > bytes.length) {
      throw garbage("a length beyond the end");
    }
    return value.intValue();
  }

  private BigInteger unsignedAt(int at, int bits) throws EndpointFaultException {
    requireWord(at);
    BigInteger value = new BigInteger(1, bytes, at, WORD_BYTES);
    if (value.bitLength() > bits) {
      throw garbage("a number of more than " + bits + " bits");
    }
    return value;
  }

  private void requireWord(int at) throws EndpointFaultException {
    if (at < 0 || at > bytes.length - WORD_BYTES) {
      throw garbage("no word where one must be");
    }
  }

  private EndpointFaultException garbage(String what) {
    return new EndpointFaultException(
        "malformed answer: ABI data of " + bytes.length + " bytes has " + what);
  }
}
