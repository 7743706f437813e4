package dev.mallard.picsou.internal.wire;

import java.io.Serial;

/**
 * Aborts decoding at the first invalid byte; {@link FrameCodec} converts it into a {@link
 * DecodedFrame.Malformed}. It has no stack trace, because a peer controls how often it is thrown.
 */
final class MalformedException extends Exception {
  @Serial private static final long serialVersionUID = 1;

  MalformedException(String reason) {
    super(reason, null, false, false);
  }
}
