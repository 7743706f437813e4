package dev.mallard.picsou.internal.wire;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertInstanceOf;
import static org.junit.jupiter.api.Assertions.assertSame;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.mallard.chain.PeerChannel;
import dev.mallard.picsou.internal.buffer.PooledBytes;
import dev.mallard.picsou.internal.c3b.stream.Attestation;
import dev.mallard.picsou.internal.c3b.stream.Certificate;
import dev.mallard.picsou.internal.c3b.stream.Signature;
import dev.mallard.stake.BridgeAddress;
import dev.mallard.stake.Epoch;
import dev.mallard.stake.Hash32;
import dev.mallard.stake.RsmId;
import dev.mallard.stake.StreamId;
import java.nio.ByteBuffer;
import java.util.Arrays;
import java.util.BitSet;
import java.util.Collections;
import java.util.List;
import java.util.Random;
import net.jqwik.api.ForAll;
import net.jqwik.api.Property;
import org.apache.tuweni.bytes.Bytes;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

class FrameCodecTest {
  private static final WireLimits LIMITS = WireLimits.defaults();

  private final FrameCodec codec = new FrameCodec(LIMITS);

  @Property(tries = 500)
  void messagesSurviveARoundTrip(@ForAll long seed) {
    List<PeerMessage> messages = new PeerMessages(seed).some(12);

    assertEquals(messages, decode(content(codec.encode(messages))));
  }

  @Property(tries = 50)
  void aConflictHasOneOrTwoStatementsOfOneStream(@ForAll long seed) {
    PeerMessage.ConflictMessage conflict = new PeerMessages(seed).conflict();
    byte[] content = content(codec.encode(List.of(conflict)));
    assertEquals(List.of(conflict), decode(content));
    assertEquals(MessageSize.bytes(conflict), content.length);

    int countAt = WireFormat.MESSAGE_PREFIX_BYTES + BridgeAddress.ADDRESS_BYTES;
    for (int count : new int[] {0, 3}) {
      byte[] wrong = content.clone();
      wrong[countAt] = (byte) count;
      assertMalformed(wrong);
    }
    if (conflict.statements().size() == 2) {
      // Change the first attestation's source chain, so that the two are of different streams.
      content[countAt + Long.BYTES] ^= 1;
      assertMalformed(content);
    }
  }

  @Test
  void aConnectorMessageHasAtMostTwoMebibytes() {
    PeerMessage largest =
        new PeerMessage.ConnectorMessage(Bytes.wrap(new byte[PeerChannel.MESSAGE_BYTES_MAX]));
    byte[] content = content(codec.encode(List.of(largest)));
    assertEquals(List.of(largest), decode(content));

    byte[] longer = Arrays.copyOf(content, content.length + 1);
    ByteBuffer.wrap(longer).putInt(1, PeerChannel.MESSAGE_BYTES_MAX + 1);
    assertMalformed(longer);
    assertThrows(
        IllegalArgumentException.class, () -> new PeerMessage.ConnectorMessage(Bytes.wrap(longer)));
  }

  @Property(tries = 300)
  void sizesAreKnownWithoutEncoding(@ForAll long seed) {
    PeerMessage message = new PeerMessages(seed).any();

    EncodedFrame frame = codec.encode(List.of(message));

    assertEquals(WireFormat.FRAME_PREFIX_BYTES + MessageSize.bytes(message), join(frame).length);
    assertEquals(join(frame).length, frame.sizeBytes());
  }

  @Property(tries = 200)
  void everyWellFormedFrameHasOneEncoding(@ForAll long seed) {
    byte[] content = content(codec.encode(new PeerMessages(seed).some(6)));
    Random random = new Random(seed);
    for (int i = 0; i < 50; i++) {
      byte[] mutant = content.clone();
      mutant[random.nextInt(mutant.length)] ^= (byte) (1 << random.nextInt(8));
      if (codec.decode(Bytes.wrap(mutant)) instanceof DecodedFrame.Decoded(var messages)
          && messages.stream().noneMatch(PeerMessage.ForeignHello.class::isInstance)) {
        assertTrue(Arrays.equals(mutant, content(codec.encode(messages))));
      }
    }
  }

  @Property(tries = 100)
  void truncatedFramesAreMalformed(@ForAll long seed) {
    PeerMessage message = new PeerMessages(seed).any();
    byte[] content = content(codec.encode(List.of(message)));

    for (int length = 0; length < content.length; length += 1 + content.length / 500) {
      assertMalformed(Arrays.copyOf(content, length));
    }
  }

  @Test
  @Tag("RECV-1")
  void tenThousandRandomFramesNeverThrow() {
    Random random = new Random(7);
    for (int i = 0; i < 10_000; i++) {
      byte[] content = new byte[random.nextInt(400)];
      random.nextBytes(content);
      if (content.length > 5) {
        // A valid type and length let the random bytes reach the content decoders.
        content[0] = (byte) (1 + random.nextInt(12));
        ByteBuffer.wrap(content).putInt(1, content.length - WireFormat.MESSAGE_PREFIX_BYTES);
      }
      codec.decode(Bytes.wrap(content));
    }
  }

  @Test
  void aDeclaredLengthBeyondTheFrameIsMalformed() {
    for (int declared : new int[] {Integer.MAX_VALUE, -1, Integer.MIN_VALUE, 1 << 20}) {
      byte[] content = {WireFormat.BUNDLE, 0, 0, 0, 0, 1, 2, 3};
      ByteBuffer.wrap(content).putInt(1, declared);
      assertMalformed(content);
    }
  }

  @Test
  void aHelloOfAnotherVersionDecodesToItsVersionNumber() {
    byte[] ofVersion2 =
        Bytes.fromHexString("01000000194d4c524402000000032a5c2c4d00000ca5000000019728eb64")
            .toArrayUnsafe();

    assertEquals(List.of(new PeerMessage.ForeignHello(2)), decode(ofVersion2));
  }

  @Test
  void moreMessagesThanAllowedAreMalformed() {
    int pings = LIMITS.frameMessagesMax() + 1;
    byte[] one = content(codec.encode(List.of(new PeerMessage.Ping())));
    ByteBuffer content = ByteBuffer.allocate(pings * one.length);
    for (int i = 0; i < pings; i++) {
      content.put(one);
    }

    assertMalformed(content.array());
    assertThrows(
        IllegalArgumentException.class,
        () -> codec.encode(Collections.nCopies(pings, new PeerMessage.Ping())));
  }

  @Test
  @Tag("SEND-1")
  void largePayloadsAreEncodedAndDecodedWithoutACopy() {
    PeerMessage.BundleMessage bundle = new PeerMessages(1).bundle(1, 1 << 20);
    byte[] payload = entries(bundle).toArrayUnsafe();

    EncodedFrame frame = codec.encode(List.of(bundle, new PeerMessage.Ping()));

    assertSame(payload, frame.parts().get(1).toArrayUnsafe());
    Bytes sent = Bytes.wrap(content(frame));
    Bytes received = PooledBytes.write(sent.size(), sent::appendTo);
    byte[] frameArray = PooledBytes.read(received, (array, _, _) -> array);
    Bytes decoded = entries(((DecodedFrame.Decoded) codec.decode(received)).messages().getFirst());
    PooledBytes.release(received);
    assertEquals(entries(bundle), decoded);
    assertSame(frameArray, PooledBytes.read(decoded, (array, _, _) -> array));
  }

  @Test
  @Tag("G-4")
  void aSmallPayloadDoesNotKeepALargeFrameAlive() {
    PeerMessages messages = new PeerMessages(1);
    List<PeerMessage> sent = List.of(messages.bundle(1, 100), messages.bundle(2, 1 << 20));
    byte[] content = content(codec.encode(sent));

    Bytes small = entries(decode(content).get(0));

    assertEquals(100, small.toArrayUnsafe().length);
    Arrays.fill(content, (byte) 0);
    assertEquals(entries(sent.get(0)), small);
  }

  @Test
  void aBundleAboveTheLimitIsMalformed() {
    WireLimits small = new WireLimits(1 << 20, 1100, 1000, 16, 64, 16, 4096);
    byte[] content = content(codec.encode(List.of(new PeerMessages(1).bundle(1, 1001))));

    assertInstanceOf(
        DecodedFrame.Malformed.class, new FrameCodec(small).decode(Bytes.wrap(content)));
  }

  /**
   * Without a limit on signers, a Byzantine peer could fill a node's queues with certificates of
   * thousands of signatures each.
   */
  @Test
  @Tag("G-4")
  void aCertificateWithMoreSignersThanValidatorsIsMalformed() {
    List<Signature> junk =
        Collections.nCopies(5, new Signature(Bytes.wrap(new byte[Signature.BYTES])));
    BitSet signers = new BitSet();
    signers.set(0, 5);
    Attestation any =
        new Attestation(
            new StreamId(new RsmId(1), new RsmId(2)), Epoch.FIRST, 1, 1, Hash32.ZERO, Hash32.ZERO);
    byte[] content =
        content(
            codec.encode(
                List.of(new PeerMessage.CertificateMessage(new Certificate(any, signers, junk)))));

    assertInstanceOf(
        DecodedFrame.Malformed.class,
        new FrameCodec(LIMITS.withSigners(4)).decode(Bytes.wrap(content)));
    assertInstanceOf(
        DecodedFrame.Decoded.class,
        new FrameCodec(LIMITS.withSigners(5)).decode(Bytes.wrap(content)));
  }

  @Test
  void limitsThatContradictEachOtherAreRefused() {
    assertThrows(
        IllegalArgumentException.class,
        () -> new WireLimits(1 << 20, 256, 1 << 20, 16, 64, 16, 4096));
    assertThrows(
        IllegalArgumentException.class,
        () -> new WireLimits(4 << 20, 8, 1 << 20, 16, 64, 16, 4096));
    assertThrows(
        IllegalArgumentException.class,
        () -> new WireLimits(4 << 20, 256, 1 << 20, 0, 64, 16, 4096));
    assertThrows(
        IllegalArgumentException.class,
        () -> new WireLimits(4 << 20, 256, 1 << 20, 16, 1 << 16, 16, 4096));
  }

  private List<PeerMessage> decode(byte[] content) {
    return assertInstanceOf(DecodedFrame.Decoded.class, codec.decode(Bytes.wrap(content)))
        .messages();
  }

  private void assertMalformed(byte[] content) {
    DecodedFrame.Malformed malformed =
        assertInstanceOf(DecodedFrame.Malformed.class, codec.decode(Bytes.wrap(content)));
    assertTrue(malformed.reason().length() < 200, malformed.reason());
  }

  private static Bytes entries(PeerMessage message) {
    return ((PeerMessage.BundleMessage) message).bundle().body().encoded();
  }

  private static byte[] content(EncodedFrame frame) {
    byte[] all = join(frame);
    return Arrays.copyOfRange(all, WireFormat.FRAME_PREFIX_BYTES, all.length);
  }

  static byte[] join(EncodedFrame frame) {
    ByteBuffer all = ByteBuffer.allocate(frame.sizeBytes());
    frame.parts().forEach(part -> part.appendTo(all));
    assertEquals(0, all.remaining());
    return all.array();
  }
}
