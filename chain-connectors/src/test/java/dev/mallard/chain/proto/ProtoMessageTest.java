package dev.mallard.chain.proto;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.util.List;
import org.apache.tuweni.bytes.Bytes;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

@SuppressWarnings("deprecation") // The deprecated classes under test are still released API.
final class ProtoMessageTest {
  private static final Bytes MESSAGE =
      Bytes.fromHexString(
          "089601"
              + "1001"
              + "190201000000000000"
              + "2202abcd"
              + "2a02c3a9"
              + "32020807"
              + "3200"
              + "38ffffffffffffffffff01");

  @Test
  void writesTheWireFormatWithoutDefaults() {
    ProtoWriter writer =
        new ProtoWriter()
            .number(1, 150)
            .flag(2, true)
            .fixed(3, 0x102)
            .bytes(4, Bytes.of(0xab, 0xcd))
            .text(5, "é")
            .message(6, new ProtoWriter().number(1, 7))
            .message(6, new ProtoWriter().number(1, 0).fixed(2, 0).text(3, "").flag(4, false))
            .number(7, -1);
    assertEquals(MESSAGE, writer.toBytes());
    assertEquals(Bytes.concatenate(Bytes.of(MESSAGE.size()), MESSAGE), writer.toDelimitedBytes());
  }

  @Test
  void readsFieldsAndTakesMissingOnesAsEmpty() {
    ProtoMessage message = new ProtoMessage(MESSAGE);
    assertEquals(150, message.number(1));
    assertTrue(message.flag(2));
    assertEquals("b", message.oneOf(2, List.of("a", "b")));
    assertEquals(Bytes.of(0xab, 0xcd), message.bytes(4));
    assertEquals("é", message.text(5));
    assertEquals(7, message.message(6).number(1));
    assertEquals(List.of(7L, 0L), message.messages(6, 2).stream().map(m -> m.number(1)).toList());
    assertEquals(-1, message.number(7));
    assertEquals(MESSAGE, message.toBytes());
    assertFalse(message.flag(8));
    assertEquals("", message.text(1));
  }

  @Test
  void rejectsValuesBeyondTheCallersBounds() {
    ProtoMessage message = new ProtoMessage(MESSAGE);
    assertThrows(IllegalArgumentException.class, () -> message.messages(6, 1));
    assertThrows(IllegalArgumentException.class, () -> message.oneOf(1, List.of("a")));
  }

  @ParameterizedTest
  @ValueSource(
      strings = {"08", "0880", "0a05ab", "0affffffff0f", "0901", "0d01", "0b0c", "0c", "0f"})
  void refusesMalformedBytes(String hex) {
    ProtoMessage message = new ProtoMessage(Bytes.fromHexString(hex));
    assertThrows(IllegalArgumentException.class, () -> message.number(1));
    assertThrows(IllegalArgumentException.class, () -> message.bytes(1));
  }
}
