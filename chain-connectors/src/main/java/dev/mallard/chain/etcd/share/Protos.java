package dev.mallard.chain.etcd.share;

import com.google.protobuf.ByteString;
import com.google.protobuf.CodedInputStream;
import com.google.protobuf.InvalidProtocolBufferException;
import com.google.protobuf.MessageLite;
import com.google.protobuf.Parser;
import com.google.protobuf.UnsafeByteOperations;
import dev.mallard.chain.etcd.Key;
import java.nio.charset.StandardCharsets;
import org.apache.tuweni.bytes.Bytes;

/** Converts between the generated protobuf messages and this package's types. */
final class Protos {
  private Protos() {}

  /**
   * Parses a message. Empty input gives a message with default values; malformed input throws an
   * {@link IllegalArgumentException}. The message's byte fields share the input's array.
   */
  static <T> T parse(Parser<T> parser, Bytes bytes) {
    try {
      CodedInputStream in = of(bytes).newCodedInput();
      in.enableAliasing(true);
      T message = parser.parseFrom(in);
      in.checkLastTagWas(0);
      return message;
    } catch (InvalidProtocolBufferException e) {
      throw new IllegalArgumentException("malformed protocol buffer", e);
    }
  }

  static Bytes bytes(MessageLite.Builder message) {
    return Bytes.wrap(message.build().toByteArray());
  }

  static Bytes bytes(ByteString bytes) {
    return Bytes.wrap(bytes.toByteArray());
  }

  static Key key(ByteString bytes) {
    return new Key(bytes.toString(StandardCharsets.ISO_8859_1));
  }

  static ByteString of(Bytes bytes) {
    return UnsafeByteOperations.unsafeWrap(bytes.toArrayUnsafe());
  }

  static ByteString of(Key key) {
    return of(key.toBytes());
  }
}
