package dev.mallard.chain.proto;

import com.google.protobuf.CodedOutputStream;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import org.apache.tuweni.bytes.Bytes;

/**
 * Writes a protocol buffers message. Zero and empty fields are omitted, except for embedded
 * messages. Callers must write fields in ascending order.
 *
 * @deprecated use the classes that protoc generates
 */
@Deprecated
public final class ProtoWriter {
  private final ByteArrayOutputStream written = new ByteArrayOutputStream();

  /** Writes a varint field. */
  public ProtoWriter number(int field, long value) {
    return value == 0 ? this : write(out -> out.writeInt64(field, value));
  }

  /** Writes a bool field. */
  public ProtoWriter flag(int field, boolean value) {
    return number(field, value ? 1 : 0);
  }

  /** Writes a fixed64 field. */
  public ProtoWriter fixed(int field, long value) {
    return value == 0 ? this : write(out -> out.writeFixed64(field, value));
  }

  /** Writes a bytes field. */
  public ProtoWriter bytes(int field, Bytes value) {
    return value.isEmpty() ? this : delimited(field, value);
  }

  /** Writes a string field. */
  public ProtoWriter text(int field, String value) {
    return bytes(field, Bytes.wrap(value.getBytes(StandardCharsets.UTF_8)));
  }

  /** Writes an embedded message, even if it is empty. */
  public ProtoWriter message(int field, ProtoWriter message) {
    return delimited(field, message.toBytes());
  }

  /** Returns the encoded message. */
  public Bytes toBytes() {
    return Bytes.wrap(written.toByteArray());
  }

  /** Returns the encoded message with a length prefix, which is the form that CometBFT signs. */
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
