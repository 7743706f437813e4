package dev.mallard.chain.algorand.internal.contracts.model;

import dev.mallard.chain.Printable;
import dev.mallard.chain.TypedData;
import java.nio.charset.StandardCharsets;
import java.util.Arrays;
import org.apache.tuweni.bytes.Bytes;
import org.apache.tuweni.bytes.Bytes32;

/**
 * Reads the reason of a failed entry. The Inbox logs plain text, the TokenBridge returns Solidity's
 * {@code Error(string)}, and other recipients may return any bytes.
 */
final class FailureReasons {
  /** The selector of {@code Error(string)}, and the offset of its argument. */
  private static final Bytes ERROR_HEAD =
      Bytes.concatenate(Bytes.fromHexString("08c379a0"), Bytes.wrap(TypedData.word(Bytes32.SIZE)));

  private static final int TEXT_OFFSET = ERROR_HEAD.size() + Bytes32.SIZE;

  private FailureReasons() {}

  /** Returns printable text, which is hexadecimal for binary data of an unknown form. */
  static String text(Bytes reason) {
    if (reason.size() >= TEXT_OFFSET) {
      int length = reason.getInt(TEXT_OFFSET - Integer.BYTES);
      Bytes text = reason.slice(TEXT_OFFSET);
      if (length >= 0 && length <= text.size()) {
        text = Bytes.wrap(Arrays.copyOf(text.toArray(), length));
        if (error(text).equals(reason)) {
          return printable(text);
        }
      }
    }
    return isText(reason) ? printable(reason) : reason.toHexString();
  }

  /** Returns plain text as {@code Error(string)}, and binary data unchanged. */
  static Bytes revertData(Bytes reason) {
    return isText(reason) ? error(reason) : reason;
  }

  private static Bytes error(Bytes text) {
    return Bytes.concatenate(
        ERROR_HEAD,
        Bytes.wrap(TypedData.word(text.size())),
        text,
        Bytes.repeat((byte) 0, Math.floorMod(-text.size(), Bytes32.SIZE)));
  }

  private static boolean isText(Bytes reason) {
    return Arrays.equals(reason.toArray(), printable(reason).getBytes(StandardCharsets.UTF_8));
  }

  private static String printable(Bytes text) {
    return Printable.of(new String(text.toArray(), StandardCharsets.UTF_8));
  }
}
