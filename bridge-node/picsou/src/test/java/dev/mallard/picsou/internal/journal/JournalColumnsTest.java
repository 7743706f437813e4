package dev.mallard.picsou.internal.journal;

import static dev.mallard.picsou.internal.journal.StoreFixtures.IN;
import static dev.mallard.picsou.internal.journal.StoreFixtures.OUT;
import static dev.mallard.picsou.internal.journal.StoreFixtures.bytes;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.mallard.picsou.internal.kv.RecordReader;
import dev.mallard.picsou.internal.kv.StoreException;
import dev.mallard.picsou.internal.kv.StoreKeys;
import java.util.Arrays;
import java.util.List;
import net.jqwik.api.ForAll;
import net.jqwik.api.Property;
import net.jqwik.api.constraints.IntRange;
import net.jqwik.api.constraints.LongRange;
import net.jqwik.api.constraints.Size;

/**
 * Tests that journal records survive a round trip, and that a damaged record causes only a {@link
 * StoreException}.
 */
class JournalColumnsTest {

  private static RecordReader reader(byte[] record) {
    return new RecordReader(record, () -> "record x");
  }

  private List<byte[]> records(long sequence) {
    return List.of(
        bytes(JournalColumns.CURSOR, new StoreWrite.Cursor(OUT, StoreFixtures.cursor(sequence), 1)),
        bytes(
            JournalColumns.OUTBOUND,
            new StoreWrite.Outbound(
                StoreFixtures.header(OUT, sequence), StoreFixtures.body(sequence))),
        bytes(JournalColumns.INBOUND, StoreFixtures.inbound(sequence)),
        bytes(JournalColumns.ATTESTED, StoreFixtures.attestation(OUT, sequence)),
        bytes(JournalColumns.CERTIFICATE, StoreFixtures.certificate(OUT, sequence)),
        bytes(
            JournalColumns.FRONTIER,
            new StoreWrite.QuackFrontier(OUT, sequence, StoreFixtures.acks(sequence))));
  }

  private static Object decode(int kind, long sequence, byte[] record) throws StoreException {
    RecordReader in = reader(record);
    return switch (kind) {
      case 0 -> JournalColumns.CURSOR.decode(StoreKeys.stream(OUT), in);
      case 1 -> JournalColumns.OUTBOUND.decode(StoreKeys.numbered(OUT, sequence), in);
      case 2 -> JournalColumns.INBOUND.decode(StoreKeys.numbered(IN, sequence), in);
      case 3 -> JournalColumns.ATTESTED.decode(StoreKeys.numbered(OUT, sequence), in);
      case 4 -> JournalColumns.CERTIFICATE.decode(StoreKeys.numbered(OUT, sequence), in);
      default -> JournalColumns.FRONTIER.decode(StoreKeys.stream(OUT), in);
    };
  }

  @Property(tries = 100)
  void recordsSurviveARoundTrip(@ForAll @LongRange(min = 1, max = Long.MAX_VALUE / 8) long sequence)
      throws Exception {
    List<byte[]> records = records(sequence);
    assertEquals(
        new StoreWrite.Cursor(OUT, StoreFixtures.cursor(sequence), 1),
        decode(0, sequence, records.get(0)));
    assertEquals(
        new StoreWrite.Outbound(StoreFixtures.header(OUT, sequence), StoreFixtures.body(sequence)),
        decode(1, sequence, records.get(1)));
    assertEquals(StoreFixtures.inbound(sequence), decode(2, sequence, records.get(2)));
    assertEquals(StoreFixtures.attestation(OUT, sequence), decode(3, sequence, records.get(3)));
    assertEquals(StoreFixtures.certificate(OUT, sequence), decode(4, sequence, records.get(4)));
    assertEquals(
        new StoreWrite.QuackFrontier(OUT, sequence, StoreFixtures.acks(sequence)),
        decode(5, sequence, records.get(5)));
    assertEquals(
        StoreFixtures.header(IN, sequence),
        JournalColumns.decodeHeader(StoreKeys.numbered(IN, sequence), reader(records.get(2))));
  }

  @Property(tries = 300)
  void truncatedOrExtendedRecordsAreReportedAsDamaged(
      @ForAll @IntRange(max = 5) int kind, @ForAll @IntRange(min = 1, max = 2_000) int change) {
    byte[] record = records(9).get(kind);
    byte[] cut = Arrays.copyOf(record, record.length - Math.min(change, record.length));
    byte[] longer = Arrays.copyOf(record, record.length + change);
    assertThrows(StoreException.class, () -> decode(kind, 9, cut));
    StoreException damage = assertThrows(StoreException.class, () -> decode(kind, 9, longer));
    assertTrue(damage.getMessage().startsWith("record x is damaged"), damage.getMessage());
  }

  @Property(tries = 500)
  void randomBytesDecodeOrAreReportedAsDamaged(
      @ForAll @IntRange(max = 5) int kind, @ForAll @Size(max = 400) byte[] noise) throws Exception {
    byte[] record = Arrays.copyOf(noise, Math.max(1, noise.length));
    record[0] = JournalColumns.VERSION;
    try {
      decode(kind, 9, record);
    } catch (StoreException damage) {
      assertTrue(damage.getMessage().contains("damaged"), damage.getMessage());
    }
  }

  @Property(tries = 20)
  void anUnknownRecordVersionIsReported(@ForAll @IntRange(min = 3, max = 255) int version) {
    byte[] record = records(9).get(3);
    record[0] = (byte) version;
    StoreException damage = assertThrows(StoreException.class, () -> decode(3, 9, record));
    assertTrue(damage.getMessage().contains("version " + version), damage.getMessage());
    assertTrue(damage.getMessage().contains("newer version"), damage.getMessage());
  }
}
