package dev.mallard.cli.holder;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.mallard.chain.MessageId;
import dev.mallard.chain.Outcome;
import dev.mallard.chain.algorand.AlgorandNotation;
import dev.mallard.chain.spi.Notation;
import dev.mallard.cli.client.MessageLifecycle;
import dev.mallard.node.api.json.Json;
import dev.mallard.node.api.json.TransferJson;
import dev.mallard.node.status.MessageVerdict;
import dev.mallard.operations.family.model.message.Arrival;
import dev.mallard.operations.family.model.message.ChainLocation;
import dev.mallard.operations.family.model.message.ClaimState;
import dev.mallard.operations.family.model.message.Lookup;
import dev.mallard.operations.family.model.token.TokenMetadata;
import dev.mallard.operations.family.model.transfer.PayoutStatus;
import dev.mallard.operations.family.model.transfer.PayoutStatus.State;
import dev.mallard.operations.flow.message.MessageTrace;
import dev.mallard.stake.BridgeAddress;
import java.math.BigInteger;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

final class TraceReportTest {
  private static final MessageId ID = MessageId.parse("1-2-7").orElseThrow();
  private static final String HEX = "0x" + "00".repeat(32);
  private static final String BASE32 = "A".repeat(52);
  private static final ChainLocation MARK = new ChainLocation(Instant.EPOCH, 9, HEX);

  @Test
  void aSystemEntryIsExplained() {
    assertEquals(
        List.of(MessageLifecycle.SYSTEM_LINE), TransferTrace.Fields.withoutTokens(true).lines(ID));
    assertEquals(List.of(), TransferTrace.Fields.NONE.lines(ID));
  }

  @Test
  void releasedFieldsStayInHex() {
    TraceReport report =
        report(
            new Lookup.Found<>(MARK), new Lookup.Found<>(new Arrival(MARK, Outcome.FAILED, "no")));
    assertEquals(
        List.of(
            "  sent      1970-01-01T00:00:00Z  chain 1, block 9",
            "            transaction " + HEX,
            "  failed    1970-01-01T00:00:00Z  chain 2, block 9",
            "            transaction " + BASE32),
        report.lines().subList(1, 5),
        "the command replaces a line break within a line");
    assertEquals(Optional.of(HEX), report.toJson().deliveryTransaction());
    assertEquals(Map.of("deliveryTransaction", BASE32), report.toJson().display());
  }

  @Test
  void aPrunedOutcomeIsNeitherInFlightNorExecuted() {
    TraceReport report = report(new Lookup.Unavailable<>("a"), new Lookup.Unavailable<>("b"));
    assertEquals(
        List.of(
            "message 1-2-7: arrived",
            "  it was sent, but its transaction is unknown: a",
            "  it may have been executed, or have failed or expired: b",
            "  status: unknown"),
        report.lines());
    assertEquals(
        "{'state':'arrived','status':'unknown','unknown':{'reason':'pruned','detail':'b'},"
            + "'stages':[],'unavailable':{'sent':'a','executed':'b'}}",
        Json.write(report.toJson()).replace('"', '\''));
  }

  @Test
  void aPendingMessageNamesItsComingClaim() {
    List<String> inFlight = report(new Lookup.Found<>(MARK), new Lookup.NotYet<>()).lines();
    Settlement settlement =
        new Settlement(Optional.of("waits"), Optional.of(ClaimState.EXPECTED), Optional.empty());
    List<String> lines = settlement.addTo(ID, inFlight);
    assertEquals("message 1-2-7: pending", lines.getFirst());
    assertTrue(lines.getLast().contains("`mallard claim 1-2-7`"), lines::toString);
    assertEquals("{\"pending\":\"waits\",\"claim\":\"expected\"}", Json.write(settlement));
  }

  private static TraceReport report(Lookup<ChainLocation> departure, Lookup<Arrival> arrival) {
    return new TraceReport(
        ID,
        new MessageTrace(departure, Optional.empty(), arrival),
        Notation.HEX,
        new AlgorandNotation(),
        TransferTrace.Fields.NONE);
  }

  @Test
  void aWaitingOrCancelledPayoutIsNeverShownAsExecuted() {
    MessageId id = MessageId.parse("1-2-3").orElseThrow();
    assertEquals(
        "executed delivered", words(Outcome.EXECUTED, tokens(State.PAID, Optional.empty())));
    assertEquals(
        "delayed payout-delayed", words(Outcome.EXECUTED, tokens(State.DELAYED, Optional.empty())));
    assertEquals(
        "failed cancelled",
        words(Outcome.EXECUTED, tokens(State.CANCELLED, Optional.of(State.PAID))));
    assertEquals(
        List.of("  payout: cancelled; see `mallard claim 1-2-3`"),
        tokens(State.CANCELLED, Optional.empty()).lines(id));
    assertEquals(
        List.of("  payout: cancelled", "  refund: delayed; see `mallard release 1-2-3`"),
        tokens(State.CANCELLED, Optional.of(State.DELAYED)).lines(id));
  }

  @Test
  void anUnknownRefundOfAFailedTransferIsExplained() {
    assertTrue(explainsRefund(Outcome.FAILED, Optional.empty()));
    assertTrue(explainsRefund(Outcome.EXPIRED, Optional.empty()));
    assertFalse(explainsRefund(Outcome.EXECUTED, Optional.empty()));
    assertFalse(explainsRefund(Outcome.FAILED, Optional.of(State.PAID)));
    Lookup<Arrival> failed = new Lookup.Found<>(new Arrival(MARK, Outcome.FAILED, "no"));
    assertFalse(report(new Lookup.Found<>(MARK), failed).lines().toString().contains("refund"));
  }

  @Test
  void aRefundThatOnlyNodesCanConfirmIsNoReasonToWait() {
    TraceReport.Fields report = transferReport(Outcome.FAILED, Optional.empty()).toJson();
    assertEquals("remote", report.unknown().orElseThrow().reason());
  }

  @Test
  void aClaimReplacesTheUnconfirmedRefund() {
    List<String> lines =
        new Settlement(Optional.empty(), Optional.of(ClaimState.EXPECTED), Optional.empty())
            .addTo(
                ID,
                List.of("message 1-2-7: failed", MessageLifecycle.unconfirmedRefundLine("1-2-7")));
    assertEquals(List.of("message 1-2-7: failed", "  " + ClaimState.EXPECTED.describe(ID)), lines);
  }

  @Test
  void anUnreadablePayoutIsNotDelivered() {
    TransferTrace.Fields unreadable =
        new TransferTrace.Fields(
            Optional.empty(),
            Optional.empty(),
            Optional.empty(),
            Optional.of("timeout"),
            TokenMetadata.UNKNOWN);
    assertEquals("executed unknown", words(Outcome.EXECUTED, unreadable));
    assertEquals("failed unknown", words(Outcome.FAILED, unreadable));
    assertEquals("failed failed", words(Outcome.FAILED, TransferTrace.Fields.NONE));
  }

  @Test
  void aWaitEndsWithTheStatusOfThePayout() {
    Arrival executed = new Arrival(MARK, Outcome.EXECUTED, "");
    assertEquals(
        List.of("delivered", "payout-delayed", "cancelled", "unknown"),
        Stream.of(State.PAID, State.DELAYED, State.CANCELLED, State.UNKNOWN)
            .map(
                state -> ChainVerdict.ofArrival(executed, Optional.of(new PayoutStatus(state, ""))))
            .map(verdict -> verdict.status().word())
            .toList());
  }

  private static String words(Outcome outcome, TransferTrace.Fields tokens) {
    MessageVerdict verdict =
        ChainVerdict.of(new Lookup.Found<>(new Arrival(MARK, outcome, "")), tokens);
    return verdict.commandState().word() + " " + verdict.status().word();
  }

  private static boolean explainsRefund(Outcome outcome, Optional<State> refund) {
    return transferReport(outcome, refund)
        .lines()
        .contains(MessageLifecycle.unconfirmedRefundLine("1-2-7"));
  }

  private static TraceReport transferReport(Outcome outcome, Optional<State> refund) {
    BridgeAddress account = BridgeAddress.fromHex("0x" + "11".repeat(20));
    TransferJson transfer =
        new TransferJson(
            null,
            BigInteger.ONE,
            account,
            account,
            account,
            false,
            Optional.empty(),
            Optional.empty(),
            false,
            Optional.empty(),
            Optional.empty(),
            Optional.empty());
    Lookup<Arrival> arrival = new Lookup.Found<>(new Arrival(MARK, outcome, ""));
    return new TraceReport(
        ID,
        new MessageTrace(new Lookup.Found<>(MARK), Optional.empty(), arrival),
        Notation.HEX,
        Notation.HEX,
        new TransferTrace.Fields(
            Optional.of(transfer),
            Optional.empty(),
            refund,
            Optional.empty(),
            TokenMetadata.UNKNOWN));
  }

  private static TransferTrace.Fields tokens(State payout, Optional<State> refund) {
    return new TransferTrace.Fields(
        Optional.empty(), Optional.of(payout), refund, Optional.empty(), TokenMetadata.UNKNOWN);
  }
}
