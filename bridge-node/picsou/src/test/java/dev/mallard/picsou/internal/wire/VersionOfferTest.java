package dev.mallard.picsou.internal.wire;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertInstanceOf;
import static org.junit.jupiter.api.Assertions.assertThrows;

import dev.mallard.picsou.internal.wire.PeerMessage.VersionOffer;
import java.util.List;
import org.apache.tuweni.bytes.Bytes;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

@Tag("WIRE-1")
class VersionOfferTest {
  /**
   * An encoded announcement of supported wire versions: type, length, and one contact with chain 1,
   * the zero key, endpoint "version:1", versions 9 to 10 and release "0.2.0".
   */
  private static final String OFFER =
      "09"
          + "00000071"
          + "0001"
          + "0000000000000001"
          + "00".repeat(20)
          + "000976657273696f6e3a31"
          + "000000000000090a"
          + "302e322e30"
          + "00".repeat(59);

  private final FrameCodec codec = new FrameCodec(WireLimits.defaults());

  @Test
  void anOfferHasTheLayoutOfAContact() {
    VersionOffer offer = new VersionOffer(9, 10, "0.2.0");

    Bytes frame = Bytes.wrap(FrameCodecTest.join(codec.encode(List.of(offer))));

    assertEquals(OFFER, frame.slice(WireFormat.FRAME_PREFIX_BYTES).toUnprefixedHexString());
    assertEquals(offer, decode(OFFER));
  }

  @Test
  void controlCharactersAndEmptyRangesInvalidateAnOffer() {
    assertThrows(IllegalArgumentException.class, () -> new VersionOffer(9, 10, "1\n2"));
    for (String other :
        List.of(OFFER.replace("302e322e30", "301b322e30"), OFFER.replace("090a", "0a09"))) {
      assertInstanceOf(PeerMessage.ContactsMessage.class, decode(other));
    }
  }

  private PeerMessage decode(String hex) {
    return assertInstanceOf(DecodedFrame.Decoded.class, codec.decode(Bytes.fromHexString(hex)))
        .messages()
        .getFirst();
  }
}
