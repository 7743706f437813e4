package dev.mallard.chain.proto;

import com.google.protobuf.CodedOutputStream;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.UncheckedIOException;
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
  private final ByteArrayOutputStream written = new ByteArrayOutputStream();

  /** A varint. */
  public ProtoWriter number(int field, long value) {
    return value == 0 ? this : write(out -> out.writeInt64(field, value));
  }

  /** A bool. */
  public ProtoWriter flag(int field, boolean value) {
    return number(field, value ? 1 : 0);
  }

  /** A number of 64 bits. */
  public ProtoWriter fixed(int field, long value) {
    return value == 0 ? this : write(out -> out.writeFixed64(field, value));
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
    return new ProtoWriter().write(out -> out.writeByteArrayNoTag(written.toByteArray())).toBytes();
  }

  private ProtoWriter delimited(int field, Bytes value) {
    return write(out -> out.writeByteArray(field, value.toArrayUnsafe()));
  }

  private interface Field {
    void writeTo(CodedOutputStream out) throws IOException;
  }

  private ProtoWriter write(Field field) {
    try {
      CodedOutputStream out = CodedOutputStream.newInstance(written);
      field.writeTo(out);
      out.flush();
      return this;
    } catch (IOException notInMemory) {
      throw new UncheckedIOException(notInMemory);
    }
  }
}
