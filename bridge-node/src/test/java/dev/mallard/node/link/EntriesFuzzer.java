package dev.mallard.node.link;

import static org.junit.jupiter.api.Assertions.assertArrayEquals;

import dev.mallard.chain.KeccakAccumulator;
import dev.mallard.chain.OutboxEntry;
import dev.mallard.chain.TableUpdate;
import dev.mallard.chain.ledger.Receipts;
import dev.mallard.picsou.internal.bundle.EntriesCodec;
import dev.mallard.stake.BridgeAddress;
import dev.mallard.stake.Epoch;
import dev.mallard.stake.FaultModel;
import dev.mallard.stake.Hash32;
import dev.mallard.stake.Stake;
import dev.mallard.stake.StakeTable;
import dev.mallard.stake.StreamId;
import dev.mallard.stake.Validator;
import java.math.BigInteger;
import java.util.List;
import org.apache.tuweni.bytes.Bytes;

/**
 * A fuzz target that checks that decoding a bundle's body never throws, that a decoded body has
 * exactly one encoding, and that its entries can be hashed.
 */
public final class EntriesFuzzer {
  private static final StreamId STREAM = StreamId.parse("1-2");
  private static final int ENTRIES_MAX = 3;

  private EntriesFuzzer() {}

  /** Returns the seed inputs: a message, and a message followed by a validator set update. */
  public static List<byte[]> seeds() {
    BridgeAddress key = BridgeAddress.fromHex("0x" + "ab".repeat(20));
    StakeTable validators =
        new StakeTable(
            STREAM.source(),
            Epoch.FIRST,
            List.of(new Validator(0, key, Stake.of(4))),
            FaultModel.bft(Stake.of(4)));
    Bytes account = Bytes.wrap(key.toBytes());
    OutboxEntry message =
        new OutboxEntry(1, account, account, 90_000, 1, -1, BigInteger.TEN, Bytes.of(2, 200));
    Bytes payload = TableUpdate.write(validators, 99);
    OutboxEntry update =
        new OutboxEntry(2, account, account, 0, OutboxEntry.SYSTEM, 0, BigInteger.ZERO, payload);
    return List.of(encoded(List.of(message)), encoded(List.of(message, update)));
  }

  /** Decodes the input as the first entries of a stream. */
  public static void fuzzerTestOneInput(byte[] input) {
    for (int count = 1; count <= ENTRIES_MAX; count++) {
      EntriesCodec.decode(Bytes.wrap(input), 1, count)
          .ifPresent(entries -> {
            assertArrayEquals(input, encoded(entries));
            entries.forEach(EntriesFuzzer::use);
          });
    }
  }

  private static void use(OutboxEntry entry) {
    Hash32 _ = new KeccakAccumulator().extend(STREAM, Hash32.ZERO, entry);
    TableUpdate.read(STREAM.source(), entry)
        .ifPresent(table ->
            assertArrayEquals(
                entry.payload().toArray(),
                TableUpdate.write(table, TableUpdate.end(entry)).toArray()));
    var _ = Receipts.returnedIn(entry);
  }

  private static byte[] encoded(List<OutboxEntry> entries) {
    return EntriesCodec.encode(entries).encoded().toArray();
  }
}
