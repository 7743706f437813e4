package dev.mallard.chain.proto;

import com.google.protobuf.ByteString;
import com.google.protobuf.CodedInputStream;
import com.google.protobuf.WireFormat;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import org.apache.tuweni.bytes.Bytes;

/**
 * An untrusted protocol buffers message. Fields are parsed on demand, so nothing is allocated for
 * fields that are not read. A missing field reads as zero or empty. Reading a field throws an
 * {@link IllegalArgumentException} if it meets malformed bytes.
 *
 * @deprecated use the classes that protoc generates
 */
@Deprecated
public final class ProtoMessage {
  private static final String MALFORMED = "malformed protocol buffer";

  private final ByteString bytes;

  /** Copies the encoded message without parsing it. */
  public ProtoMessage(Bytes message) {
    this(ByteString.copyFrom(message.toArrayUnsafe()));
  }

  private ProtoMessage(ByteString bytes) {
    this.bytes = bytes;
  }

  /** Returns the value of a varint field. */
  public long number(int field) {
    List<Long> found = first(1, field, WireFormat.WIRETYPE_VARINT, CodedInputStream::readInt64);
    return found.isEmpty() ? 0 : found.getFirst();
  }

  /** Returns the value of a bool field. */
  public boolean flag(int field) {
    return number(field) != 0;
  }

  /** Returns the element of {@code constants} whose index is the value of a varint field. */
  public <T> T oneOf(int field, List<T> constants) {
    long index = number(field);
    require(index >= 0 && index < constants.size());
    return constants.get((int) index);
  }

  /** Returns a copy of a bytes field, which does not keep the rest of the message in memory. */
  public Bytes bytes(int field) {
    return message(field).toBytes();
  }

  /** Returns the value of a string field. */
  public String text(int field) {
    return message(field).toText();
  }

  /** Returns an embedded message. */
  public ProtoMessage message(int field) {
    return firstMessages(1, field).stream().findFirst().orElse(new ProtoMessage(ByteString.EMPTY));
  }

  /**
   * Returns the messages of a repeated field. Throws an {@link IllegalArgumentException} if there
   * are more than {@code countMax}.
   */
  public List<ProtoMessage> messages(int field, int countMax) {
    List<ProtoMessage> found = firstMessages(countMax + 1L, field);
    require(found.size() <= countMax);
    return found;
  }

  /** Returns a copy of this message's encoded bytes. */
  public Bytes toBytes() {
    return Bytes.wrap(bytes.toByteArray());
  }

  /** Returns this message's bytes as UTF-8 text, for an element of a repeated string field. */
  public String toText() {
    return bytes.toStringUtf8();
  }

  private static void require(boolean isValid) {
    if (!isValid) {
      throw new IllegalArgumentException(MALFORMED);
    }
  }

  private List<ProtoMessage> firstMessages(long count, int field) {
    return first(
        count, field, WireFormat.WIRETYPE_LENGTH_DELIMITED, in -> new ProtoMessage(in.readBytes()));
  }

  private interface Value<T> {
    T read(CodedInputStream in) throws IOException;
  }

  /** Returns the first {@code count} values of a field, or all of them if it has fewer. */
  private <T> List<T> first(long count, int field, int type, Value<T> value) {
    CodedInputStream in = bytes.newCodedInput();
    in.enableAliasing(true);
    List<T> found = new ArrayList<>();
    try {
      while (found.size() < count && !in.isAtEnd()) {
        int tag = in.readTag();
        if (tag == ((field << 3) | type)) {
          found.add(value.read(in));
        } else {
          require(WireFormat.getTagWireType(tag) != WireFormat.WIRETYPE_START_GROUP);
          require(in.skipField(tag)); // skipField returns false for an end-group tag.
        }
      }
      return found;
    } catch (IOException malformed) {
      throw new IllegalArgumentException(MALFORMED, malformed);
    }
  }
}
