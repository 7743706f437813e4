package dev.mallard.store;

import static dev.mallard.store.StoreFixtures.IN;
import static dev.mallard.store.StoreFixtures.OUT;

import dev.mallard.stake.Epoch;
import dev.mallard.stake.EpochStart;
import dev.mallard.stake.Hash32;
import java.nio.ByteBuffer;
import java.util.List;
import java.util.Optional;
import org.apache.tuweni.bytes.Bytes;

/** A damaged record is refused with a {@link StoreException}, and one that is read can be used. */
public final class StoreRecordFuzzer {
  private static final List<RecordReader.Decoder<?>> DECODERS =
      List.of(
          StoreCodec::decodeCursor,
          StoreCodec::decodeExecuted,
          in -> StoreCodec.decodeOutbound(OUT, 1, in),
          in -> StoreCodec.decodeInbound(IN, 1, in),
          in -> StoreCodec.decodeHeader(IN, 1, in),
          in -> StoreCodec.decodeAttestation(OUT, in),
          in -> StoreCodec.decodeCertificate(OUT, in),
          in -> StoreCodec.decodeFrontier(OUT, in),
          in -> StoreCodec.decodeEvidence(OUT, in),
          in -> StakesCodec.decode(OUT, Epoch.FIRST, in),
          in -> MessageCodec.decode(OUT, 1, in).message().transfer().map(String::valueOf),
          in -> used(StageRange.decode(StageTable.DELAY, 1, in)),
          in -> in.whole(JournalOne.VERSION, r -> JournalOneMessage.read(key(), r)));

  private StoreRecordFuzzer() {}

  /** One record of each kind. */
  public static List<byte[]> seeds() {
    RecordWriter out = new RecordWriter(1 << 20);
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
            MessageFate.UNKNOWN);
    StoreWrite.Outbound outbound =
        new StoreWrite.Outbound(StoreFixtures.header(OUT, 1), StoreFixtures.body(1, 8));
    return List.of(
        copy(StoreCodec.encode(out, new StoreWrite.Cursor(OUT, StoreFixtures.cursor(1), 1))),
        copy(StoreCodec.encode(out, outbound)),
        copy(StoreCodec.encode(out, StoreFixtures.inbound(1))),
        copy(StoreCodec.encode(out, StoreFixtures.attestation(OUT, 1))),
        copy(StoreCodec.encode(out, StoreFixtures.certificate(OUT, 1))),
        copy(StoreCodec.encode(out, new StoreWrite.QuackFrontier(OUT, 2, StoreSample.acks()))),
        copy(StoreCodec.encode(out, StoreSample.evidence())),
        copy(StakesCodec.encode(out, new EpochStart(StoreSample.table(), 1))),
        MessageCodec.encode(out, 1, message),
        new StageRange(1, 2, 3, transaction, Bytes.of(1, 2), Bytes.EMPTY).encode(out));
  }

  /** Reads the input as a record of each kind. */
  public static void fuzzerTestOneInput(byte[] input) {
    for (RecordReader.Decoder<?> decoder : DECODERS) {
      try {
        var _ = decoder.decode(new RecordReader(input, () -> "the record"));
      } catch (StoreException refused) {
        // The only failure allowed.
      }
    }
  }

  private static List<?> used(StageRange range) {
    return List.of(range.outcome(range.first()), range.outcome(range.last()), range.delay());
  }

  private static byte[] key() {
    return StoreKeys.numbered(OUT, 1);
  }

  private static byte[] copy(ByteBuffer record) {
    byte[] bytes = new byte[record.remaining()];
    record.get(bytes);
    return bytes;
  }
}
