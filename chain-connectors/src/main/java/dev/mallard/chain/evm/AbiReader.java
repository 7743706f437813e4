package dev.mallard.chain.evm;

import dev.mallard.stake.BridgeAddress;
import dev.mallard.stake.Hash32;
import java.math.BigInteger;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.stream.IntStream;

/**
 * ABI-encoded bytes of a contract's answer or event, read word by word. A claimed length is checked
 * against what is there before anything is copied; whatever is not canonical is a fault of the
 * endpoint.
 */
final class AbiReader {
  private static final int WORD_BYTES = 32;

  private final byte[] bytes;

  /** Where word 0 stands, from which offsets count. */
  private final int start;

  AbiReader(byte[] bytes) {
    this(bytes, 0);
  }

  private AbiReader(byte[] bytes, int start) {
    this.bytes = bytes;
    this.start = start;
  }

  /** The unsigned number in the given word, of at most {@code bits} bits. */
  BigInteger unsigned(int word, int bits) throws EndpointFaultException {
    return unsignedAt(at(word), bits);
  }

  /** A number below 2^63 in the given word. */
  long number(int word) throws EndpointFaultException {
    return unsigned(word, Long.SIZE - 1).longValue();
  }

  Hash32 hash(int word) throws EndpointFaultException {
    requireWord(at(word));
    return Hash32.of(bytes, at(word));
  }

  BridgeAddress address(int word) throws EndpointFaultException {
    BigInteger _ = unsigned(word, BridgeAddress.ADDRESS_BYTES * Byte.SIZE); // or it throws
    return BridgeAddress.of(bytes, at(word + 1) - BridgeAddress.ADDRESS_BYTES);
  }

  boolean bool(int word) throws EndpointFaultException {
    return unsigned(word, 1).signum() != 0;
  }

  /** The dynamic bytes whose offset stands in the given word. */
  byte[] dynamicBytes(int word) throws EndpointFaultException {
    int at = follow(word);
    int length = lengthAt(at);
    int from = at + WORD_BYTES;
    if (length > bytes.length - from) {
      throw garbage("bytes beyond the end");
    }
    return Arrays.copyOfRange(bytes, from, from + length);
  }

  /** The dynamic array of words whose offset stands in the given word; each is its own word 0. */
  List<AbiReader> array(int word) throws EndpointFaultException {
    int at = follow(word);
    return IntStream.rangeClosed(1, elementsAt(at))
        .mapToObj(i -> new AbiReader(bytes, at + i * WORD_BYTES))
        .toList();
  }

  /** The dynamic array of dynamic tuples whose offset stands in the given word. */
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
