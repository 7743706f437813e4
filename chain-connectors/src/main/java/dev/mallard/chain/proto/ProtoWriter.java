package dev.mallard.chain.proto;

import java.io.ByteArrayOutputStream;
import java.nio.charset.StandardCharsets;
import org.apache.tuweni.bytes.Bytes;

/**
 * Writes a message of protocol buffers. Zeros and empty fields are left out, as the format wants
 * it; fields must be written in ascending order.
 *
 * @deprecated use the classes that protoc generates
 */
@Deprecated
public final class ProtoWriter {
  static final int VARINT = 0;
  static final int FIXED_64 = 1;
  static final int DELIMITED = 2;
  static final int FIXED_32 = 5;

  private final ByteArrayOutputStream written = new ByteArrayOutputStream();

  /** A varint. */
  public ProtoWriter number(int field, long value) {
    if (value != 0) {
      tag(field, VARINT);
      varint(value);
    }
    return this;
  }

  /** A bool. */
  public ProtoWriter flag(int field, boolean value) {
    return number(field, value ? 1 : 0);
  }

  /** A number of 64 bits. */
  public ProtoWriter fixed(int field, long value) {
    if (value != 0) {
      tag(field, FIXED_64);
      for (int shift = 0; shift < Long.SIZE; shift += Byte.SIZE) {
        written.write((int) (value >>> shift));
      }
    }
    return this;
  }

  /** Bytes. */
  public ProtoWriter bytes(int field, Bytes value) {
    return value.isEmpty() ? this : delimited(field, value);
  }

  /** A string. */
  public ProtoWriter text(int field, String value) {
    return bytes(field, Bytes.wrap(value.getBytes(StandardCharsets.UTF_8)));
  }

  /** Written even when it is empty. */
  public ProtoWriter message(int field, ProtoWriter message) {
    return delimited(field, message.toBytes());
  }

  /** What was written. */
  public Bytes toBytes() {
    return Bytes.wrap(written.toByteArray());
  }

  /** With its length in front, as CometBFT signs it. */
  public Bytes toDelimitedBytes() {
    ProtoWriter length = new ProtoWriter();
    length.varint(written.size());
    return Bytes.concatenate(length.toBytes(), toBytes());
  }

  private ProtoWriter delimited(int field, Bytes value) {
    tag(field, DELIMITED);
    varint(value.size());
    written.writeBytes(value.toArrayUnsafe());
    return this;
  }

  private void tag(int field, int type) {
    varint(((long) field << 3) | type);
  }

  private void varint(long value) {
    long rest = value;
    while ((rest & ~0x7FL) != 0) {
      written.write((int) ((rest & 0x7F) | 0x80));
      rest >>>= 7;
    }
    written.write((int) rest);
  }
}
