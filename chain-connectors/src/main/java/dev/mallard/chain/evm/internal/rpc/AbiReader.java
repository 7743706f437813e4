package dev.mallard.chain.evm.internal.rpc;

import dev.mallard.stake.BridgeAddress;
import dev.mallard.stake.Hash32;
import java.math.BigInteger;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;

/**
 * Decodes the ABI-encoded return data or event data of a contract, word by word. Every declared
 * length is checked against the available bytes before anything is copied. Malformed or
 * out-of-range data counts as a fault of the endpoint.
 */
public final class AbiReader {
  private static final int WORD_BYTES = 32;

  private final byte[] bytes;

  /** The byte position of word 0, to which ABI offsets are relative. */
  private final int start;

  public AbiReader(byte[] bytes) {
    this(bytes, 0);
  }

  private AbiReader(byte[] bytes, int start) {
    this.bytes = bytes;
    this.start = start;
  }

  /** Returns the unsigned number in the given word, which must fit in {@code bits} bits. */
  public BigInteger unsigned(int word, int bits) throws EndpointFaultException {
    return unsignedAt(positionOf(word), bits);
  }

  /** Returns the number in the given word, which must be below 2^63. */
  public long number(int word) throws EndpointFaultException {
    return numberAt(positionOf(word), Long.SIZE - 1);
  }

  /** Returns the number in the given word, which must fit in {@code bits} bits, at most 64. */
  public long number(int word, int bits) throws EndpointFaultException {
    return numberAt(positionOf(word), bits);
  }

  /** Narrows a decoded number, which must be below 2^63. */
  public static long toLong(BigInteger number) throws EndpointFaultException {
    if (number.bitLength() >= Long.SIZE) {
      throw new EndpointFaultException(
          "malformed response: ABI data has a number of more than 63 bits");
    }
    return number.longValue();
  }

  /** Returns the length of the whole data in bytes. */
  public int size() {
    return bytes.length;
  }

  public Hash32 hash(int word) throws EndpointFaultException {
    requireWord(positionOf(word));
    return Hash32.of(bytes, positionOf(word));
  }

  public BridgeAddress address(int word) throws EndpointFaultException {
    requireFits(positionOf(word), BridgeAddress.ADDRESS_BYTES * Byte.SIZE);
    return BridgeAddress.of(bytes, positionOf(word + 1) - BridgeAddress.ADDRESS_BYTES);
  }

  public boolean bool(int word) throws EndpointFaultException {
    return unsigned(word, 1).signum() != 0;
  }

  /** Returns a reader of the dynamic tuple whose offset is in the given word. */
  public AbiReader tuple(int word) throws EndpointFaultException {
    return new AbiReader(bytes, resolveOffset(word));
  }

  /** Returns the dynamic byte array whose offset is in the given word. */
  public byte[] dynamicBytes(int word) throws EndpointFaultException {
    return tuple(word).asBytes();
  }

  /** Returns the dynamic byte array whose length is word 0. */
  public byte[] asBytes() throws EndpointFaultException {
    int length = lengthAt(start);
    int from = start + WORD_BYTES;
    if (length > bytes.length - from) {
      throw malformed("a byte array that exceeds the data");
    }
    return Arrays.copyOfRange(bytes, from, from + length);
  }

  /**
   * Returns a reader for each element of the dynamic array of words whose offset is in the given
   * word. Each element is word 0 of its reader.
   */
  public List<AbiReader> array(int word) throws EndpointFaultException {
    int position = resolveOffset(word);
    return IntStream.rangeClosed(1, elementCountAt(position))
        .mapToObj(i -> new AbiReader(bytes, position + i * WORD_BYTES))
        .toList();
  }

  /**
   * Returns a reader for each element of the dynamic array of dynamic tuples whose offset is in the
   * given word.
   */
  public List<AbiReader> tuples(int word) throws EndpointFaultException {
    int length = length(word);
    List<AbiReader> tuples = new ArrayList<>(length);
    for (int i = 0; i < length; i++) {
      tuples.add(element(word, i));
    }
    return tuples;
  }

  /** Returns the length of the dynamic array whose offset is in the given word. */
  public int length(int word) throws EndpointFaultException {
    return elementCountAt(resolveOffset(word));
  }

  /** Returns one element of {@link #tuples}, whose index must be below {@link #length}. */
  public AbiReader element(int word, int index) throws EndpointFaultException {
    AbiReader offsets = new AbiReader(bytes, resolveOffset(word) + WORD_BYTES);
    return offsets.tuple(index);
  }

  private int positionOf(int word) {
    return start + word * WORD_BYTES;
  }

  private int resolveOffset(int word) throws EndpointFaultException {
    return start + lengthAt(positionOf(word));
  }

  private int elementCountAt(int position) throws EndpointFaultException {
    int length = lengthAt(position);
    if (length > (bytes.length - position) / WORD_BYTES - 1) {
      throw malformed("an array that exceeds the data");
    }
    return length;
  }

  private int lengthAt(int position) throws EndpointFaultException {
    int value = (int) numberAt(position, Integer.SIZE - 1);
    if (value > bytes.length) {
      throw malformed("a length or offset that exceeds the data");
    }
    return value;
  }

  private BigInteger unsignedAt(int position, int bits) throws EndpointFaultException {
    requireFits(position, bits);
    return new BigInteger(1, bytes, position, WORD_BYTES);
  }

  private long numberAt(int position, int bits) throws EndpointFaultException {
    requireFits(position, bits);
    long value = 0;
    for (int i = WORD_BYTES - Long.BYTES; i < WORD_BYTES; i++) {
      value = value << Byte.SIZE | (bytes[position + i] & 0xff);
    }
    return value;
  }

  private void requireFits(int position, int bits) throws EndpointFaultException {
    requireWord(position);
    int highBytes = WORD_BYTES - bits / Byte.SIZE;
    int excess =
        highBytes == 0 ? 0 : (bytes[position + highBytes - 1] & 0xff) >>> (bits % Byte.SIZE);
    for (int i = 0; i < highBytes - 1; i++) {
      excess |= bytes[position + i];
    }
    if (excess != 0) {
      throw malformed("a number of more than " + bits + " bits");
    }
  }

  private void requireWord(int position) throws EndpointFaultException {
    if (position < 0 || position > bytes.length - WORD_BYTES) {
      throw malformed("a missing word");
    }
  }

  private EndpointFaultException malformed(String problem) {
    return new EndpointFaultException(
        "malformed response: ABI data of " + bytes.length + " bytes has " + problem);
  }

  /** Returns a copy of the data from word 0 on. */
  byte[] toBytes() {
    return Arrays.copyOfRange(bytes, start, bytes.length);
  }

  @Override
  public boolean equals(@Nullable Object other) {
    return other instanceof AbiReader reader
        && start == reader.start
        && Arrays.equals(bytes, reader.bytes);
  }

  /**
   * Hashes only the length of the data, because the data may be long. Readers are hashed as part of
   * a {@link LogRecord}, whose other fields already tell logs apart.
   */
  @Override
  public int hashCode() {
    return bytes.length;
  }
}
