package dev.mallard.chain.proto;

import com.google.protobuf.ByteString;
import com.google.protobuf.CodedInputStream;
import com.google.protobuf.WireFormat;
import java.io.IOException;
import java.util.ArrayList;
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
  private static final String MALFORMED = "malformed protocol buffer";

  private final ByteString bytes;

  /** Reads nothing yet. */
  public ProtoMessage(Bytes message) {
    this(ByteString.copyFrom(message.toArrayUnsafe()));
  }

  private ProtoMessage(ByteString bytes) {
    this.bytes = bytes;
  }

  /** A varint. */
  public long number(int field) {
    List<Long> found = first(1, field, WireFormat.WIRETYPE_VARINT, CodedInputStream::readInt64);
    return found.isEmpty() ? 0 : found.getFirst();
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
    return firstMessages(1, field).stream().findFirst().orElse(new ProtoMessage(ByteString.EMPTY));
  }

  /** A repeated field; more than {@code countMax} of it are malformed. */
  public List<ProtoMessage> messages(int field, int countMax) {
    List<ProtoMessage> found = firstMessages(countMax + 1L, field);
    require(found.size() <= countMax);
    return found;
  }

  /** All of it, copied. */
  public Bytes toBytes() {
    return Bytes.wrap(bytes.toByteArray());
  }

  /** All of it, where it is a string. */
  public String toText() {
    return bytes.toStringUtf8();
  }

  private static void require(boolean isSound) {
    if (!isSound) {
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

  /** The first {@code count} values of a field, or all if it has fewer. */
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
          require(in.skipField(tag)); // false at the end of a group
        }
      }
      return found;
    } catch (IOException malformed) {
      throw new IllegalArgumentException(MALFORMED, malformed);
    }
  }
}
