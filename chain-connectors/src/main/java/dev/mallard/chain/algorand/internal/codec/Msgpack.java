package dev.mallard.chain.algorand.internal.codec;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.math.BigInteger;
import java.util.List;
import org.apache.tuweni.bytes.Bytes;
import org.msgpack.core.MessageBufferPacker;
import org.msgpack.core.MessagePack;
import org.msgpack.core.MessagePacker;

/** Encodes msgpack values in their shortest form. {@link MsgpackMap} encodes maps. */
public final class Msgpack {
  interface Writer {
    void write(MessagePacker out) throws IOException;
  }

  private static final MessagePack.PackerConfig SMALL_BUFFERS =
      new MessagePack.PackerConfig().withBufferSize(256);

  private Msgpack() {}

  /** Encodes the 64 bits as an unsigned integer. */
  public static MsgpackValue uint64(long number) {
    return encode(out -> out.packBigInteger(new BigInteger(Long.toUnsignedString(number))));
  }

  public static MsgpackValue bool(boolean value) {
    return encode(out -> out.packBoolean(value));
  }

  public static MsgpackValue binary(Bytes bytes) {
    return encode(out -> out.packBinaryHeader(bytes.size()).writePayload(bytes.toArrayUnsafe()));
  }

  public static MsgpackValue text(String text) {
    return encode(out -> out.packString(text));
  }

  public static MsgpackValue array(List<MsgpackValue> elements) {
    return encode(out -> {
      out.packArrayHeader(elements.size());
      for (MsgpackValue element : elements) {
        out.writePayload(element.encoded().toArrayUnsafe());
      }
    });
  }

  static MsgpackValue encode(Writer writer) {
    try (MessageBufferPacker out = SMALL_BUFFERS.newBufferPacker()) {
      writer.write(out);
      return new MsgpackValue(out.toByteArray());
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }
}
