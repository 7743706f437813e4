package dev.mallard.chain.proto;

import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import org.apache.tuweni.bytes.Bytes;

/**
 * A message of protocol buffers that nobody has checked. A field is looked for when it is asked
 * for, so nothing is allocated for what nobody wants. A field that is missing is zero or empty.
 * Every method throws an {@link IllegalArgumentException} for malformed bytes.
 *
 * @deprecated use the classes that protoc generates
 */
@Deprecated
public final class ProtoMessage {
  private final byte[] bytes;
  private final int from;
  private final int to;

  /** Reads nothing yet. */
  public ProtoMessage(Bytes message) {
    this(message.toArrayUnsafe(), 0, message.size());
  }

  private ProtoMessage(byte[] bytes, int from, int to) {
    this.bytes = bytes;
    this.from = from;
    this.to = to;
  }

  /** A varint. */
  public long number(int field) {
    Scan scan = new Scan();
    return scan.find(field, ProtoWriter.VARINT) ? scan.value : 0;
  }

  /** A bool. */
  public boolean flag(int field) {
    return number(field) != 0;
  }

  /** The constant in that place of a list. */
  public <T> T oneOf(int field, List<T> constants) {
    long place = number(field);
    require(place >= 0 && place < constants.size());
    return constants.get((int) place);
  }

  /** A copy, which keeps no more in memory than itself. */
  public Bytes bytes(int field) {
    return message(field).toBytes();
  }

  /** A string. */
  public String text(int field) {
    return message(field).toText();
  }

  /** A message within this one. */
  public ProtoMessage message(int field) {
    Scan scan = new Scan();
    return scan.find(field, ProtoWriter.DELIMITED) ? scan.content() : new ProtoMessage(bytes, 0, 0);
  }

  /** A repeated field; more than {@code countMax} of it are malformed. */
  public List<ProtoMessage> messages(int field, int countMax) {
    List<ProtoMessage> found = new ArrayList<>();
    for (Scan scan = new Scan(); scan.find(field, ProtoWriter.DELIMITED); ) {
      require(found.size() < countMax);
      found.add(scan.content());
    }
    return found;
  }

  /** All of it, copied. */
  public Bytes toBytes() {
    return Bytes.wrap(Arrays.copyOfRange(bytes, from, to));
  }

  /** All of it, where it is a string. */
  public String toText() {
    return new String(bytes, from, to - from, StandardCharsets.UTF_8);
  }

  private static void require(boolean isSound) {
    if (!isSound) {
      throw new IllegalArgumentException("malformed protocol buffer");
    }
  }

  private final class Scan {
    private int at = from;

    /** Of the field that was found: the number, or the length of its content. */
    private long value;

    boolean find(int field, int type) {
      while (at < to) {
        long tag = varint();
        switch ((int) (tag & 7)) {
          case ProtoWriter.VARINT -> value = varint();
          case ProtoWriter.DELIMITED -> pass(varint());
          case ProtoWriter.FIXED_64 -> pass(Long.BYTES);
          case ProtoWriter.FIXED_32 -> pass(Integer.BYTES);
          default -> require(false);
        }
        if (tag == (((long) field << 3) | type)) {
          return true;
        }
      }
      return false;
    }

    ProtoMessage content() {
      return new ProtoMessage(bytes, at - (int) value, at);
    }

    private void pass(long length) {
      require(length >= 0 && length <= to - at);
      value = length;
      at += (int) length;
    }

    private long varint() {
      long number = 0;
      for (int shift = 0; ; shift += 7) {
        require(at < to && shift < Long.SIZE);
        byte next = bytes[at++];
        number |= (next & 0x7FL) << shift;
        if (next >= 0) {
          return number;
        }
      }
    }
  }
}
