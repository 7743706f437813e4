package dev.mallard.picsou.internal.wire;

import static org.junit.jupiter.api.Assertions.assertArrayEquals;
import static org.junit.jupiter.api.Assertions.assertEquals;

import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.List;
import org.apache.tuweni.bytes.Bytes;

/**
 * Fuzzes frame decoding. No input may cause an exception, and a well-formed frame must have exactly
 * one encoding.
 */
public final class FrameFuzzer {
  private static final FrameCodec CODEC = new FrameCodec(WireLimits.defaults());

  private FrameFuzzer() {}

  /**
   * Returns the seed corpus: valid frames without their length prefix, each holding one message of
   * a different kind.
   */
  public static List<byte[]> seeds() {
    List<PeerMessage> messages = new ArrayList<>(new PeerMessages(1, 8).oneOfEach());
    messages.add(PeerMessage.VersionOffer.own());
    return messages.stream().map(message -> content(List.of(message))).toList();
  }

  /** Decodes the input both as a frame's content and as a connection's byte stream. */
  public static void fuzzerTestOneInput(byte[] input) {
    if (CODEC.decode(Bytes.wrap(input)) instanceof DecodedFrame.Decoded(var messages)
        && messages.stream().noneMatch(PeerMessage.ForeignHello.class::isInstance)) {
      assertArrayEquals(input, content(messages));
    }
    assertEquals(frames(input, input.length), frames(input, 7));
  }

  private static byte[] content(List<PeerMessage> messages) {
    Bytes frame = Bytes.wrap(FrameCodecTest.join(CODEC.encode(messages)));
    return frame.slice(WireFormat.FRAME_PREFIX_BYTES).toArray();
  }

  private static List<FrameAssembler.Step> frames(byte[] input, int chunkBytes) {
    FrameAssembler assembler = new FrameAssembler();
    List<FrameAssembler.Step> steps = new ArrayList<>();
    for (int at = 0; at < input.length; at += chunkBytes) {
      ByteBuffer chunk = ByteBuffer.wrap(input, at, Math.min(chunkBytes, input.length - at));
      while (chunk.hasRemaining()) {
        FrameAssembler.Step step = assembler.read(chunk, CODEC.limits().frameBytesMax());
        if (!(step instanceof FrameAssembler.Step.NeedsMore)) {
          steps.add(step);
        }
        if (step instanceof FrameAssembler.Step.BadLength) {
          return steps;
        }
      }
    }
    return steps;
  }
}
