package dev.mallard.picsou.internal.wire;

import java.util.List;

/** The result of decoding a frame. */
public sealed interface DecodedFrame {
  /** A well-formed frame. The contents of its messages have not been verified yet. */
  record Decoded(List<PeerMessage> messages) implements DecodedFrame {
    public Decoded {
      messages = List.copyOf(messages);
    }
  }

  /**
   * A frame that violates the wire format. All its messages are discarded.
   *
   * @param reason a description of bounded length, for the log
   */
  record Malformed(String reason) implements DecodedFrame {}
}
