package dev.mallard.node.store.index;

import static dev.mallard.picsou.internal.journal.StoreFixtures.IN;
import static dev.mallard.picsou.internal.journal.StoreFixtures.OUT;
import static dev.mallard.picsou.internal.journal.StoreFixtures.bytes;

import dev.mallard.node.store.StoreSample;
import dev.mallard.node.store.index.rows.Position;
import dev.mallard.operations.family.model.transfer.TransferAccounts;
import dev.mallard.picsou.internal.journal.JournalColumns;
import dev.mallard.picsou.internal.journal.StoreFixtures;
import dev.mallard.picsou.internal.journal.StoreWrite;
import dev.mallard.picsou.internal.kv.RecordReader;
import dev.mallard.picsou.internal.kv.RecordWriter;
import dev.mallard.picsou.internal.kv.StoreException;
import dev.mallard.picsou.internal.kv.StoreKeys;
import dev.mallard.stake.Epoch;
import dev.mallard.stake.EpochStart;
import dev.mallard.stake.Hash32;
import java.util.List;
import java.util.Optional;
import org.apache.tuweni.bytes.Bytes;

/**
 * Fuzzes the store's record decoders. A damaged record must be rejected with a {@link
 * StoreException}, and the accessors of a decoded record must not throw.
 */
public final class StoreRecordFuzzer {
  private static final StageTable.StreamKind DELAYS =
      new StageTable.StreamKind(OUT, StageTable.DELAY);
  private static final List<RecordReader.Decoder<?>> DECODERS =
      List.of(
          in -> JournalColumns.CURSOR.decode(key(), in),
          in -> JournalColumns.EXECUTED.decode(key(), in),
          in -> JournalColumns.OUTBOUND.decode(key(), in),
          in -> JournalColumns.INBOUND.decode(StoreKeys.numbered(IN, 1), in),
          in -> JournalColumns.decodeHeader(StoreKeys.numbered(IN, 1), in),
          in -> JournalColumns.ATTESTED.decode(key(), in),
          in -> JournalColumns.CERTIFICATE.decode(key(), in),
          in -> JournalColumns.FRONTIER.decode(key(), in),
          in -> JournalColumns.EVIDENCE.decode(key(), in),
          in -> JournalColumns.STAKES.decode(StoreKeys.numbered(OUT, Epoch.FIRST.number()), in),
          in -> IndexColumns.MESSAGE.decode(key(), in).message().transfer().map(String::valueOf),
          in -> MessageRun.decode(OUT, 64, in).get(64).ticket(),
          in -> callAccessors(IndexColumns.STAGE.decode(DELAYS.key(1), in).range()),
          in -> in.decodeAll(1, r -> JournalOneMessage.read(key(), r)));

  private StoreRecordFuzzer() {}

  /** Returns the seed corpus: valid encoded records of the journal and the message index. */
  public static List<byte[]> seeds() {

    Optional<Hash32> transaction = Optional.of(StoreFixtures.hash(1));
    Bytes account = Bytes.wrap(StoreFixtures.address(1).toBytes());
    MessageRecord message =
        new MessageRecord(
            OUT,
            1,
            1,
            1,
            account,
            account,
            1,
            0,
            9,
            Optional.empty(),
            transaction,
            MessageOutcome.UNKNOWN,
            TransferAccounts.NONE);
    StoreWrite.Outbound outbound =
        new StoreWrite.Outbound(StoreFixtures.header(OUT, 1), StoreFixtures.body(1, 8));
    return List.of(
        bytes(JournalColumns.CURSOR, new StoreWrite.Cursor(OUT, StoreFixtures.cursor(1), 1)),
        bytes(JournalColumns.OUTBOUND, outbound),
        bytes(JournalColumns.INBOUND, StoreFixtures.inbound(1)),
        bytes(JournalColumns.ATTESTED, StoreFixtures.attestation(OUT, 1)),
        bytes(JournalColumns.CERTIFICATE, StoreFixtures.certificate(OUT, 1)),
        bytes(JournalColumns.FRONTIER, new StoreWrite.QuackFrontier(OUT, 2, StoreSample.acks())),
        bytes(JournalColumns.EVIDENCE, StoreSample.evidence()),
        bytes(
            JournalColumns.STAKES,
            new StoreWrite.Stakes(OUT, new EpochStart(StoreSample.table(), 1))),
        new MessageRun(Position.live(1), List.of(message)).encode(new RecordWriter(1_024)),
        bytes(IndexColumns.MESSAGE, new IndexColumns.StoredMessage(1, message)),
        bytes(
            IndexColumns.STAGE,
            new IndexColumns.StoredRange(
                DELAYS, new StageRange(1, 2, 3, transaction, Bytes.of(1, 2), Bytes.EMPTY))));
  }

  /** Passes the input to each of the record decoders under test. */
  public static void fuzzerTestOneInput(byte[] input) {
    for (RecordReader.Decoder<?> decoder : DECODERS) {
      try {
        var _ = decoder.decode(new RecordReader(input, () -> "the record"));
      } catch (StoreException refused) {
        // StoreException is the only exception that a decoder may throw for damaged input.
      }
    }
  }

  private static List<?> callAccessors(StageRange range) {
    return List.of(range.outcome(range.first()), range.outcome(range.last()), range.delay());
  }

  private static byte[] key() {
    return StoreKeys.numbered(OUT, 1);
  }
}
