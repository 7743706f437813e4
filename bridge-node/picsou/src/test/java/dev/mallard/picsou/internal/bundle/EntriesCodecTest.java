package dev.mallard.picsou.internal.bundle;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.mallard.chain.KeccakAccumulator;
import dev.mallard.chain.OutboxEntry;
import java.math.BigInteger;
import java.util.Arrays;
import java.util.List;
import java.util.Optional;
import net.jqwik.api.ForAll;
import net.jqwik.api.Property;
import net.jqwik.api.constraints.BigRange;
import net.jqwik.api.constraints.IntRange;
import net.jqwik.api.constraints.LongRange;
import net.jqwik.api.constraints.Size;
import org.apache.tuweni.bytes.Bytes;
import org.apache.tuweni.rlp.RLP;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

class EntriesCodecTest {
  private final BuiltBundle bundle = Blocks.bundleOf(3);

  @Property(tries = 2000)
  @net.jqwik.api.Tag("RECV-1")
  void garbageIsRejectedWithoutAnException(@ForAll @Size(max = 300) byte[] garbage) {
    assertTrue(EntriesCodec.decode(Bytes.wrap(garbage), 1, 1).isEmpty());
  }

  @Test
  @Tag("RECV-1")
  @Tag("G-1")
  void changingAnyByteChangesOrInvalidatesTheEntries() {
    OutboxEntry honest = bundle.entries().getFirst();
    OutboxEntry zeros =
        new OutboxEntry(
            1, honest.sender(), honest.recipient(), 0, 0, 0, BigInteger.ZERO, Bytes.of(0));
    for (List<OutboxEntry> entries : List.of(bundle.entries(), List.of(zeros))) {
      byte[] bytes = EntriesCodec.encode(entries).encoded().toArray();
      for (int at = 0; at < bytes.length; at++) {
        for (int flip = 0; flip < 256; flip++) {
          bytes[at] ^= (byte) flip;
          Optional<List<OutboxEntry>> decoded =
              EntriesCodec.decode(Bytes.wrap(bytes), 1, entries.size());
          assertEquals(flip == 0, decoded.equals(Optional.of(entries)), at + " ^ " + flip);
          bytes[at] ^= (byte) flip;
        }
      }
    }
  }

  /**
   * The decoder rejects input whose length differs from the length that it computes for the decoded
   * entries. A wrong computation for any field value would therefore make this round trip fail.
   */
  @Property(tries = 2000)
  @net.jqwik.api.Tag("G-1")
  void entriesSurviveARoundTrip(
      @ForAll @LongRange(min = 0) long gas,
      @ForAll @IntRange(max = 255) int flags,
      @ForAll long deadline,
      @ForAll @BigRange(min = "0", max = "79228162514264337593543950335") BigInteger fee,
      @ForAll @Size(max = 300) byte[] payload) {
    OutboxEntry honest = bundle.entries().getFirst();
    OutboxEntry entry =
        new OutboxEntry(
            1, honest.sender(), honest.recipient(), gas, flags, deadline, fee, Bytes.wrap(payload));
    assertEquals(
        Optional.of(List.of(entry)),
        EntriesCodec.decode(EntriesCodec.encode(List.of(entry)).encoded(), 1, 1));
    assertEncodedAsByTheLibrary(List.of(entry, honest));
  }

  @Test
  @Tag("G-1")
  void lengthsAtTheBoundariesOfRlpAreEncodedAsByTheLibrary() {
    for (int bytes : new int[] {0, 1, 55, 56, 255, 256, 65_535, 65_536}) {
      assertEncodedAsByTheLibrary(
          List.of(Blocks.entry(127, bytes, 0), Blocks.entry(128, bytes, 256)));
    }
  }

  private static void assertEncodedAsByTheLibrary(List<OutboxEntry> entries) {
    Bytes expected =
        RLP.encodeList(all ->
            entries.forEach(entry ->
                all.writeList(w -> {
                  w.writeLong(entry.index());
                  w.writeValue(entry.sender());
                  w.writeValue(entry.recipient());
                  w.writeLong(entry.gasLimit());
                  w.writeInt(entry.flags());
                  w.writeBigInteger(new BigInteger(Long.toUnsignedString(entry.deadlineSeconds())));
                  w.writeBigInteger(entry.fee());
                  w.writeValue(entry.payload());
                })));
    assertEquals(Bytes.wrap(expected.toArray()), EntriesCodec.encode(entries).encoded());
  }

  @Test
  @Tag("RECV-1")
  void truncatedAndExtendedBodiesAreRejected() {
    Bytes body = bundle.body().encoded();
    for (int length = 0; length < body.size(); length++) {
      assertTrue(EntriesCodec.decode(body.slice(0, length), 1, 3).isEmpty());
    }
    assertTrue(EntriesCodec.decode(Bytes.concatenate(body, Bytes.of(0)), 1, 3).isEmpty());
  }

  @Test
  @Tag("RECV-1")
  void entriesMustMatchTheHeadersIndexAndCount() {
    Bytes body = bundle.body().encoded();
    assertEquals(bundle.entries(), EntriesCodec.decode(body, 1, 3).orElseThrow());
    assertTrue(EntriesCodec.decode(body, 2, 3).isEmpty());
    assertTrue(EntriesCodec.decode(body, 1, 2).isEmpty());
    assertTrue(EntriesCodec.decode(body, 1, 4).isEmpty());
    assertTrue(EntriesCodec.decode(body, 1, Long.MAX_VALUE).isEmpty());
  }

  /**
   * An entry whose sender address has an extra leading zero byte hashes like the genuine entry, so
   * it would match the same certificate. It must be rejected, because it could not be submitted to
   * the Inbox.
   */
  @Test
  @Tag("G-1")
  void aZeroPaddedAccountIsRejectedAlthoughItHashesAlike() {
    OutboxEntry honest = bundle.entries().getFirst();
    OutboxEntry padded =
        new OutboxEntry(
            honest.index(),
            Bytes.concatenate(Bytes.of(0), honest.sender()),
            honest.recipient(),
            honest.gasLimit(),
            honest.flags(),
            honest.deadlineSeconds(),
            honest.fee(),
            honest.payload());
    KeccakAccumulator accumulator = new KeccakAccumulator();
    assertEquals(
        accumulator.entryHash(Blocks.STREAM, honest), accumulator.entryHash(Blocks.STREAM, padded));
    assertTrue(EntriesCodec.decode(EntriesCodec.encode(List.of(padded)).encoded(), 1, 1).isEmpty());
  }

  @Test
  @Tag("RECV-1")
  void fieldsBeyondTheContractsTypesAreRejected() {
    assertTrue(decode(fields(1, 256, BigInteger.ONE, 20)).isEmpty());
    assertTrue(decode(fields(1, 1, BigInteger.ONE.shiftLeft(96), 20)).isEmpty());
    assertTrue(decode(fields(1, 1, BigInteger.ONE, 19)).isEmpty());
    assertTrue(
        decode(fields(1, 255, BigInteger.ONE.shiftLeft(96).subtract(BigInteger.ONE), 20))
            .isPresent());
  }

  private static Optional<List<OutboxEntry>> decode(Bytes body) {
    return EntriesCodec.decode(body, 1, 1);
  }

  private static Bytes fields(long index, int flags, BigInteger fee, int accountBytes) {
    return RLP.encodeList(all ->
        all.writeList(w -> {
          w.writeLong(index);
          w.writeValue(Bytes.repeat((byte) 7, accountBytes));
          w.writeValue(Bytes.repeat((byte) 8, accountBytes));
          w.writeLong(21_000);
          w.writeInt(flags);
          w.writeBigInteger(BigInteger.ZERO);
          w.writeBigInteger(fee);
          w.writeValue(Bytes.EMPTY);
        }));
  }

  @Test
  void decodedEntriesShareNoMemoryWithTheBody() {
    byte[] body = bundle.body().encoded().toArray();
    Optional<List<OutboxEntry>> decoded = EntriesCodec.decode(Bytes.wrap(body), 1, 3);

    Arrays.fill(body, (byte) 0xee);

    assertEquals(Optional.of(bundle.entries()), decoded);
  }
}
