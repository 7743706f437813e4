package dev.mallard.picsou.internal.wire;

import dev.mallard.picsou.internal.buffer.PooledBytes;
import java.util.ArrayList;
import java.util.List;
import org.apache.tuweni.bytes.Bytes;

/**
 * Encodes messages into frames, and decodes frames into messages ([SEND-1]). Immutable and
 * thread-safe.
 */
public final class FrameCodec {
  private final WireLimits limits;
  private final MessageDecoder decoder;

  /** Creates a codec that rejects frames which exceed the given limits. */
  public FrameCodec(WireLimits limits) {
    this.limits = limits;
    this.decoder = new MessageDecoder(limits);
  }

  public WireLimits limits() {
    return limits;
  }

  /**
   * Returns a codec that accepts certificates from a set of {@code signers} validators, or this
   * codec if it already does.
   */
  public FrameCodec forSigners(int signers) {
    return signers <= limits.signersMax() ? this : new FrameCodec(limits.withSigners(signers));
  }

  /**
   * Encodes one or more messages as a single frame. Large payloads are not copied.
   *
   * @throws IllegalArgumentException if there is no message, or the frame exceeds the limits, which
   *     would make peers close the connection
   */
  public EncodedFrame encode(List<PeerMessage> messages) {
    if (messages.isEmpty() || messages.size() > limits.frameMessagesMax()) {
      throw new IllegalArgumentException("a frame of " + messages.size() + " messages");
    }
    long contentBytes = 0;
    for (PeerMessage message : messages) {
      contentBytes += MessageSize.bytes(message);
    }
    if (contentBytes > limits.frameBytesMax()) {
      throw new IllegalArgumentException(
          "a frame of " + contentBytes + " bytes, above " + limits.frameBytesMax());
    }
    WireWriter out = new WireWriter();
    out.i32((int) contentBytes);
    for (PeerMessage message : messages) {
      MessageEncoder.write(message, out);
    }
    return new EncodedFrame(out.parts(), WireFormat.FRAME_PREFIX_BYTES + (int) contentBytes);
  }

  /**
   * Decodes the messages of one frame, either all or none of them. Never throws, whatever the
   * input.
   *
   * @param content the frame without its length prefix; the decoded messages outlive its release.
   *     The caller owns their bundle bodies, which are {@link PooledBytes}
   */
  public DecodedFrame decode(Bytes content) {
    if (content.size() > limits.frameBytesMax()) {
      return new DecodedFrame.Malformed("a frame of " + content.size() + " bytes");
    }
    return PooledBytes.read(content, (array, at, _) -> decode(new WireReader(content, array, at)));
  }

  private DecodedFrame decode(WireReader in) {
    try {
      return new DecodedFrame.Decoded(readAll(in));
    } catch (MalformedException e) {
      return new DecodedFrame.Malformed(String.valueOf(e.getMessage()));
    }
  }

  private List<PeerMessage> readAll(WireReader in) throws MalformedException {
    List<PeerMessage> messages = new ArrayList<>();
    do {
      if (messages.size() == limits.frameMessagesMax()) {
        throw new MalformedException("more than " + messages.size() + " messages in a frame");
      }
      messages.add(decoder.read(in));
    } while (in.remaining() > 0);
    return messages;
  }
}
