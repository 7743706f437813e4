package dev.mallard.picsou.internal.wire;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertInstanceOf;
import static org.junit.jupiter.api.Assertions.assertNotNull;

import dev.mallard.chain.EntryFact.Refund;
import dev.mallard.stake.RsmId;
import dev.mallard.stake.StreamId;
import java.io.IOException;
import java.io.InputStream;
import java.nio.charset.StandardCharsets;
import java.util.List;
import org.apache.tuweni.bytes.Bytes;
import org.junit.jupiter.api.Test;

/**
 * Compares encoded frames with a golden file, which holds one frame per line in hex, as released
 * nodes expect it. An existing message's layout must never change: add a new message instead, and
 * raise {@link WireFormat#VERSION}.
 */
class GoldenFramesTest {
  private final FrameCodec codec = new FrameCodec(WireLimits.defaults());

  @Test
  void aConnectorMessageIsItsTypeItsLengthAndItsContent() {
    PeerMessage message = new PeerMessage.ConnectorMessage(Bytes.fromHexString("c0ffee"));

    assertEquals("00000008" + "10" + "00000003" + "c0ffee", hex(message));
  }

  @Test
  void statusMessagesKeepTheirLayout() {
    StreamId stream = new StreamId(new RsmId(1), new RsmId(2));
    String id = "0000000000000001" + "0000000000000002" + "0000000000000007";
    PeerMessage request = new PeerMessage.StatusRequest(stream, 7);
    PeerMessage response =
        new PeerMessage.StatusResponse(stream, 7, List.of(), 9, Refund.PAID, true);

    assertEquals("0000001d" + "11" + "00000018" + id, hex(request));
    assertEquals(
        "00000028" + "12" + "00000023" + id + "00" + "0000000000000009" + "02" + "01",
        hex(response));
  }

  @Test
  void messagesKeepTheirLayout() throws IOException {
    List<PeerMessage> messages = new PeerMessages(2026).oneOfEach().subList(0, 13);
    List<String> golden = golden("frames.hex");

    assertEquals(golden, messages.stream().map(this::hex).toList());
    for (int i = 0; i < messages.size(); i++) {
      Bytes content = Bytes.fromHexString(golden.get(i)).slice(WireFormat.FRAME_PREFIX_BYTES);
      DecodedFrame decoded = codec.decode(content);
      assertEquals(
          List.of(messages.get(i)),
          assertInstanceOf(DecodedFrame.Decoded.class, decoded).messages());
    }
  }

  private String hex(PeerMessage message) {
    return Bytes.wrap(FrameCodecTest.join(codec.encode(List.of(message)))).toUnprefixedHexString();
  }

  private static List<String> golden(String file) throws IOException {
    try (InputStream in = GoldenFramesTest.class.getResourceAsStream(file)) {
      assertNotNull(in, file);
      return new String(in.readAllBytes(), StandardCharsets.US_ASCII)
          .lines()
          .filter(line -> !line.startsWith("#"))
          .toList();
    }
  }
}
