package dev.mallard.operations.flow.audit;

import static dev.mallard.operations.family.model.Severity.ERROR;
import static dev.mallard.operations.family.model.Severity.UNVERIFIED;
import static dev.mallard.operations.family.model.Severity.WARNING;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.mallard.chain.model.StreamPosition;
import dev.mallard.operations.family.model.Finding;
import dev.mallard.operations.family.model.Severity;
import dev.mallard.operations.family.model.audit.Acknowledgement;
import dev.mallard.operations.family.model.audit.AuditCode;
import dev.mallard.operations.family.model.audit.AuditReport.InFlight;
import dev.mallard.operations.family.model.audit.OpenItem;
import dev.mallard.operations.family.model.audit.Shortfall;
import dev.mallard.operations.family.model.audit.TokenAccounts;
import dev.mallard.operations.family.model.audit.TokenEntry;
import dev.mallard.stake.Hash32;
import java.io.IOException;
import java.math.BigInteger;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Tests what an audit concludes when the origin chain's node has pruned its blocks. */
final class SolvencyTest {
  private final FakeSnapshot origin = new FakeSnapshot(1, 2);
  private final FakeSnapshot remote = new FakeSnapshot(2, 1);
  private final List<Finding> findings = new ArrayList<>();
  private List<Acknowledgement> acknowledged = List.of();

  @BeforeEach
  void prune() {
    origin.isPruned = true;
  }

  @Test
  void recordsProveUndeliveredAndPendingTransfers() throws IOException {
    origin.transfer(3);
    deliver();
    remote.pending.add(1L);
    origin.transfer(4);

    assertSolvent(InFlight.TRANSFERS, 7);
  }

  @Test
  void recordsExposeAForgery() throws IOException {
    origin.transfer(3);
    origin.transfer(4);
    remote.accepted = new StreamPosition(1, Hash32.ZERO);
    remote.amount += 3;

    check();

    assertFound(ERROR, "not match what chain 1 sent");
    assertCodes(AuditCode.STREAM_DIVERGED);
  }

  @Test
  void aCancelledRefundIsKnownWithoutTheAnswersBlock() throws IOException {
    TokenEntry.Transfer transfer = remote.transfer(5);
    Hash32 answer = origin.reject(transfer);
    remote.refundsByCause.put(answer, transfer.refund());
    origin.open.add(new OpenItem.KeptEntry(remote.cancel(answer)));
    deliver();

    assertSolvent(InFlight.CLAIMS, 5);
  }

  @Test
  void aRefundIsCountedOnce() throws IOException {
    TokenEntry.Transfer transfer = origin.transfer(5);
    origin.open.add(new OpenItem.KeptEntry(remote.reject(transfer)));
    origin.open.add(new OpenItem.KeptEntry(remote.reject(transfer)));
    deliver();

    assertSolvent(InFlight.RETRIES, 5);
  }

  @Test
  void aPrunedUndeliveredAnswerIsNeitherAMismatchNorASuccess() throws IOException {
    origin.transfer(0);
    TokenEntry.Transfer transfer = remote.transfer(5);
    deliver();
    origin.reject(transfer);

    check();

    assertFound(ERROR);
    assertFound(
        UNVERIFIED,
        "could not be compared",
        "5 T of the escrow may be in flight",
        "entry 2: pruned");
    assertCodes(AuditCode.STREAM_UNCHECKED, AuditCode.ESCROW_EXCESS, AuditCode.ENTRIES_UNREAD);
  }

  @Test
  void aGapDoesNotExcuseADeficit() throws IOException {
    origin.open.add(new OpenItem.Unreadable("a gap"));
    remote.amount++;

    check();

    assertFound(ERROR, "the escrow is 1 T short");
    assertFound(UNVERIFIED, "a gap");
  }

  @Test
  void aGapIsOnlyAWarningIfEverythingAddsUp() throws IOException {
    origin.open.add(new OpenItem.Unreadable("a gap"));

    check();

    assertFound(UNVERIFIED);
    assertFound(WARNING, "a gap");
  }

  @Test
  void afterARewindAGapCouldHideADeficit() throws IOException {
    origin.open.add(new OpenItem.Unreadable("a gap"));
    remote.voidUntil = 1;

    check();

    assertFound(UNVERIFIED, "a gap");
  }

  @Test
  void aFrozenEscrowAndAControlledWrappedTokenAreMismatches() throws IOException {
    origin.issuerAction = Optional.of(TokenAccounts.IssuerAction.FROZEN);
    remote.controllers.add("the manager M");

    check();

    assertFound(ERROR, "a shortfall of 100", "its wrapped token has the manager M");
    assertCodes(AuditCode.BALANCE_SHORT, AuditCode.WRAPPED_CONTROLLER);
  }

  @Test
  void balancesAreReadBeforeASlowSearchOutlastsTheirBlocksState() throws IOException {
    origin.isReorgSearchSlow = true;
    origin.transfer(3);
    assertSolvent(InFlight.TRANSFERS, 3);
  }

  @Test
  void anInboxWithoutEntriesMustHaveTheInitialAccumulator() throws IOException {
    TokenEntry.Transfer transfer = remote.transfer(3);
    origin.accepted = new StreamPosition(0, transfer.hash());
    check();
    assertFound(ERROR, "not match what chain 2 sent");
  }

  @ParameterizedTest
  @CsvSource({"8, a further 1 T", "6, less than the acknowledged 7 T", "0, the shortfall is 0 T"})
  void anyOtherAmountThanTheAcknowledgedIsAMismatch(long unbacked, String text) throws IOException {
    acknowledge("1:native:7");
    remote.amount += unbacked;
    check();
    assertFound(ERROR, text);
  }

  @Test
  void anAcknowledgementCoversOnlyItsOwnToken() throws IOException {
    acknowledge("2:native:7");
    remote.amount += 7;
    check();
    assertFound(ERROR, "7 T short", "2:native:7 names no token");
    assertCodes(AuditCode.ESCROW_DEFICIT, AuditCode.ACKNOWLEDGEMENT);
  }

  @Test
  void anAcknowledgementHidesNeitherAForgeryNorAFreeze() throws IOException {
    acknowledge("1:native:7");
    remote.amount += 7;
    remote.accepted = new StreamPosition(1, Hash32.ZERO);
    origin.issuerAction = Optional.of(TokenAccounts.IssuerAction.FROZEN);
    check();
    assertFound(ERROR, "not match what chain 1 sent", "has frozen");
    assertFound(WARNING, "7 T is acknowledged");
  }

  @Test
  void aGapLeavesASmallerShortfallUndecided() throws IOException {
    acknowledge("1:native:7");
    remote.amount += 5;
    origin.open.add(new OpenItem.Unreadable("a gap"));
    assertEquals(
        Optional.empty(),
        check().shortfalls(findings, /* isRewinding= */ false).getFirst().value());
    assertFound(ERROR);
    assertFound(UNVERIFIED, "the rest of the acknowledged 7 T", "a gap");
  }

  @Test
  void anUnknownBalanceHidesNoForgedPayout() throws IOException {
    origin.balanceFailure = Optional.of("it reverts");
    remote.amount += 7;
    Shortfall shortfall = check().shortfalls(findings, /* isRewinding= */ false).getFirst();
    assertEquals(BigInteger.valueOf(7), shortfall.amount());
    assertEquals(Optional.empty(), shortfall.value());
    assertFound(ERROR, "7 T short");
    assertFound(UNVERIFIED, "the deficit of 7 T");
    assertCodes(AuditCode.BALANCE_UNKNOWN, AuditCode.ESCROW_DEFICIT);
    assertFalse(findings.toString().contains("1:native:107"), findings::toString);
  }

  @ParameterizedTest
  @CsvSource({
    "0, false, false, true",
    "7, false, false, false",
    "0, true, false, false",
    "0, false, true, false"
  })
  void aWriteOffIsOfferedOnlyForFinalAmountsWithoutADeficit(
      long deficit, boolean isRewinding, boolean hasGap, boolean isOffered) throws IOException {
    origin.balanceFailure = Optional.of("it reverts");
    remote.amount += deficit;
    if (hasGap) {
      origin.open.add(new OpenItem.Unreadable("a gap"));
      remote.voidUntil = 1;
    }
    List<String> offers = Finding.sentences(check().writeOffs(findings, isRewinding), WARNING);
    assertFound(offers, isOffered ? new String[] {"1:native:100@2"} : new String[0]);
    assertFalse(findings.toString().contains(Acknowledgement.OPTION), findings::toString);
  }

  @Test
  void aWriteOffThatIncludesADeficitNamesIt() throws IOException {
    origin.balanceFailure = Optional.of("it reverts");
    remote.amount += 7;
    acknowledge("1:native:107");
    check();
    assertFound(ERROR);
    assertFound(WARNING, "the deficit of 7 T", "107 T is acknowledged");
  }

  @Test
  void noAcknowledgementIsOfferedDuringARewind() throws IOException {
    remote.amount += 7;
    Solvency solvency = check();
    assertEquals(
        Optional.empty(),
        solvency.shortfalls(findings, /* isRewinding= */ true).getFirst().value());
    assertEquals(
        Optional.of("1:native:7@2"),
        solvency.shortfalls(findings, /* isRewinding= */ false).getFirst().value());
  }

  private void acknowledge(String value) {
    acknowledged = List.of(Acknowledgement.parse(value));
  }

  private void deliver() {
    origin.accepted = remote.sent();
    remote.accepted = origin.sent();
  }

  private Solvency check() throws IOException {
    Solvency solvency = Solvency.read(new ConsistentCut(origin, remote), acknowledged);
    solvency.check(findings);
    return solvency;
  }

  private void assertSolvent(InFlight kind, long units) throws IOException {
    assertEquals(BigInteger.valueOf(units), check().tokens().getFirst().inFlight(kind));
    assertEquals(List.of(), findings);
  }

  private void assertCodes(AuditCode... codes) {
    assertEquals(
        Stream.of(codes).map(AuditCode::id).toList(),
        findings.stream().map(Finding::code).toList());
  }

  private void assertFound(Severity severity, String... parts) {
    assertFound(Finding.sentences(findings, severity), parts);
  }

  private static void assertFound(List<String> sentences, String... parts) {
    assertEquals(parts.length, sentences.size(), sentences::toString);
    for (int i = 0; i < parts.length; i++) {
      assertTrue(sentences.get(i).contains(parts[i]), sentences::toString);
    }
  }
}
