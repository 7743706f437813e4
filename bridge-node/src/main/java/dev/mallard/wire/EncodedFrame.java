package dev.mallard.wire;

import java.util.List;

/**
 * A frame that is ready to be sent, including its length prefix.
 *
 * @param parts the frame's bytes, in order. Large payloads are the original arrays and not copies,
 *     so no part may be modified
 * @param sizeBytes the total size of all parts
 */
public record EncodedFrame(List<byte[]> parts, int sizeBytes) {
  public EncodedFrame {
    parts = List.copyOf(parts);
  }
}
