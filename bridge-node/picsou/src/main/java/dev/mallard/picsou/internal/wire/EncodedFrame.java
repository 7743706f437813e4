package dev.mallard.picsou.internal.wire;

import java.util.List;
import org.apache.tuweni.bytes.Bytes;

/**
 * A frame that is ready to be sent, including its length prefix.
 *
 * @param parts the frame's bytes, in order. Large payloads are not copies, so a pooled one must be
 *     held until the frame is written
 * @param sizeBytes the total size of all parts
 */
public record EncodedFrame(List<Bytes> parts, int sizeBytes) {
  public EncodedFrame {
    parts = List.copyOf(parts);
  }
}
