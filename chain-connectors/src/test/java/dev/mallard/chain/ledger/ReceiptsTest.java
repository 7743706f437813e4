package dev.mallard.chain.ledger;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertInstanceOf;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.mallard.chain.Delivery;
import dev.mallard.chain.OutboxEntry;
import dev.mallard.chain.Outcome;
import dev.mallard.chain.Submission;
import dev.mallard.chain.log.LogLedger;
import dev.mallard.stake.BridgeAddress;
import dev.mallard.stake.Epoch;
import dev.mallard.stake.FaultModel;
import dev.mallard.stake.Hash32;
import dev.mallard.stake.RsmId;
import dev.mallard.stake.Stake;
import dev.mallard.stake.StakeTable;
import dev.mallard.stake.StreamId;
import dev.mallard.stake.Validator;
import java.io.IOException;
import java.math.BigInteger;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.apache.tuweni.bytes.Bytes;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/**
 * Tests the system entries that a ledger sends back to a chain with contracts, byte for byte as
 * {@code SystemPayload.sol} reads them.
 */
final class ReceiptsTest {
  private static final RsmId OWN = new RsmId(1);
  private static final RsmId CHAIN = new RsmId(2);
  private static final BridgeAddress DAPP = BridgeAddress.fromHex("0x" + "aa".repeat(20));

  private Instant now = Instant.ofEpochSecond(1_000);
  private LedgerDesk client;

  @BeforeEach
  void connect(@TempDir Path folder) throws IOException {
    LogLedger.create(folder.resolve("log"));
    client = new LedgerDesk(OWN, new LogLedger(folder.resolve("log")), () -> now);
    client.connect(table(1), true);
  }

  private static NamedTable table(long epoch) {
    Stake one = new Stake(BigInteger.ONE);
    return new NamedTable(
        new StakeTable(
            CHAIN, new Epoch(epoch), List.of(new Validator(0, DAPP, one)), FaultModel.cft(one)),
        2_000 * epoch);
  }

  private static OutboxEntry message(long index, int flags, long deadline) {
    Bytes dapp = Bytes.wrap(DAPP.toBytes());
    return new OutboxEntry(
        index, dapp, dapp, 0, flags, deadline, BigInteger.TWO.pow(70), Bytes.of(0xcc));
  }

  private Submission deliver(OutboxEntry... entries) throws IOException {
    return new LedgerSubmitter(client, Optional.empty(), DAPP, () -> {})
        .submit(
            new Delivery(
                new StreamId(CHAIN, OWN),
                0,
                Hash32.ZERO,
                List.of(entries),
                Epoch.FIRST,
                1,
                Hash32.ZERO,
                Bytes.EMPTY,
                Bytes.EMPTY));
  }

  @Test
  @Tag("DLV-4")
  void refundsFeesAndConfirmationsAreSentBack() throws IOException {
    deliver(
        message(1, OutboxEntry.REFUND, 0),
        message(2, OutboxEntry.REFUND, 999),
        NextBlock.systemEntry(CHAIN, table(2).toUpdate()).at(3, 0));
    assertEquals(
        List.of(
            "0x02" + "0000000000000002" + "03" + "aa".repeat(20) + "0000" + "cc",
            "0x04" + "0000000000000002",
            "0x01" + "0000000000000001" + "00000000000000800000000000000000" + "010301"),
        client.blocks().newest().sentTo(CHAIN).entries().stream()
            .map(entry -> entry.payload().toHexString())
            .toList());
    assertFalse(
        client.connect(table(1), true), "an older validator set does not replace a newer one");
  }

  @Test
  @Tag("DLV-6")
  void disturbancesCancellationsAndReceiptsThatNameASubmitterAreAcceptedAndUnanswered()
      throws IOException {
    Bytes dapp = Bytes.wrap(DAPP.toBytes());
    Bytes report = Receipts.report(List.of(message(1, 0, 0)), List.of(Outcome.EXECUTED));
    deliver(
        NextBlock.systemEntry(CHAIN, Bytes.of(5)).at(1, 0),
        NextBlock.systemEntry(CHAIN, Bytes.concatenate(Bytes.of(6), Bytes.repeat((byte) 1, 32)))
            .at(2, 0),
        new OutboxEntry(3, dapp, dapp, 0, OutboxEntry.SYSTEM, 0, BigInteger.ZERO, report));
    LinkState link = client.blocks().newest().links().get(CHAIN);
    assertEquals(3, link.accepted().count());
    assertEquals(0, link.sent().count());
  }

  @Test
  @Tag("DLV-4")
  void aNoticeIsIgnoredAndASystemEntryThatAsksForAReceiptGetsOne() throws IOException {
    Bytes epochZero = Bytes.concatenate(Bytes.of(4), Bytes.ofUnsignedLong(0));
    deliver(
        NextBlock.systemEntry(CHAIN, Bytes.of(7, 1)).at(1, 0),
        NextBlock.systemEntry(CHAIN, epochZero).at(2, OutboxEntry.RECEIPT));
    assertEquals(
        List.of("0x01" + "0000000000000001" + "00".repeat(16) + "0101"),
        client.blocks().newest().sentTo(CHAIN).entries().stream()
            .map(entry -> entry.payload().toHexString())
            .toList());
  }

  @Test
  @Tag("EPOCH-5")
  void theFirstValidatorSetExpires() throws IOException {
    now = Instant.ofEpochSecond(2_001);
    assertInstanceOf(Submission.Refused.class, deliver(message(1, 0, 0)));
  }

  @Test
  @Tag("EPOCH-5")
  void anUnchangedValidatorSetIsRenewedBeforeItExpires() throws IOException {
    assertTrue(client.name(Map.of(DAPP, "host:1")));
    assertFalse(client.name(Map.of(DAPP, "host:1")));
    now = now.plus(Duration.ofDays(184));
    assertTrue(client.name(Map.of(DAPP, "host:1")));
  }

  @Test
  @Tag("G-4")
  void duplicateReceiptsAndReceiptsForUnsentEntriesAreNotStored() throws IOException {
    client.send(CHAIN, List.of(new LedgerMessage(DAPP, DAPP, 0, Bytes.EMPTY)));
    deliver(receipt(1, 1), receipt(2, 1), receipt(3, 2));
    assertEquals(1, client.blocks().newest().arrival().orElseThrow().storedEntries().size());
    assertEquals(1, client.link(CHAIN).confirmed());
  }

  private static OutboxEntry receipt(long index, long confirmedIndex) {
    return NextBlock.systemEntry(
            CHAIN,
            Receipts.report(List.of(message(confirmedIndex, 0, 0)), List.of(Outcome.EXECUTED)))
        .at(index, 0);
  }

  @Test
  void aMessageTooLargeForTheDestinationIsRejected() {
    LedgerMessage tooLong =
        new LedgerMessage(
            DAPP, DAPP, 0, Bytes.wrap(new byte[LedgerMessage.CONTRACT_BYTES_MAX + 1]));
    assertThrows(IllegalArgumentException.class, () -> client.send(CHAIN, List.of(tooLong)));
  }
}
