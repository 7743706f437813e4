package dev.mallard.operations.algorand.node;

import static org.junit.jupiter.api.Assertions.assertEquals;

import dev.mallard.chain.OutboxEntry;
import dev.mallard.chain.algorand.internal.contracts.model.StreamBox;
import dev.mallard.operations.algorand.node.MessageTerms.Recipient;
import dev.mallard.operations.family.model.Finding;
import dev.mallard.operations.family.model.guide.Governance;
import dev.mallard.operations.family.model.guide.Governance.Kind;
import dev.mallard.operations.family.model.guide.Quote;
import dev.mallard.operations.family.model.guide.QuoteRequest;
import dev.mallard.stake.RsmId;
import java.math.BigInteger;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Collectors;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/**
 * Tests the fee quotes and governance warnings that follow from the state of an Algorand chain's
 * connection with another chain. Times are in days.
 */
final class ConnectionRulesTest {
  private static final long DAY = 86_400;
  private static final RsmId LOCAL = new RsmId(1);
  private static final RsmId REMOTE = new RsmId(2);

  private long blockTime = 100;
  private long wallTime = 100;
  private long trustedUntil = 200;
  private long pausedUntil;
  private long announcedAt;
  private long segments;
  private long confirmedEnd;

  private static Instant day(long number) {
    return Instant.ofEpochSecond(number * DAY);
  }

  private ConnectionState state() {
    StreamBox stream =
        TestStreams.of(
            pausedUntil * DAY,
            announcedAt * DAY,
            segments,
            trustedUntil * DAY,
            confirmedEnd * DAY,
            0);
    return new ConnectionState(stream, day(trustedUntil), day(blockTime), day(wallTime));
  }

  private MessageTerms terms(int flags, int bytes) {
    return new MessageTerms(
        new QuoteRequest.OfMessage(
            LOCAL, REMOTE, 100_000, flags, bytes, Optional.empty(), Optional.empty()),
        state());
  }

  private Quote quote(int flags, int bytes) {
    return terms(flags, bytes).sending(Optional.empty());
  }

  private long fee(int flags) {
    return quote(flags, 3_000).price().orElseThrow().fee().longValueExact();
  }

  /** Lists the codes, with "!" after the fatal ones. */
  private static String codes(List<Finding> warnings) {
    return warnings.stream()
        .map(warning -> warning.code() + (warning.fails() ? "!" : ""))
        .collect(Collectors.joining(" "));
  }

  private Map<Kind, Instant> notices() {
    return new GovernanceNotices(LOCAL, REMOTE, state())
        .all(Duration.ofDays(7)).stream()
            .collect(
                Collectors.toMap(Governance.Notice::kind, notice -> notice.time().orElseThrow()));
  }

  @Test
  void theFeeIncludesTheAnswerTheSurchargeAndTheDeposit() {
    assertEquals(200_001, fee(0));
    assertEquals(220_482 + 15_700, fee(OutboxEntry.ANSWER));
    segments = 2;
    assertEquals(3 * 200_001 + 15_700, fee(OutboxEntry.REFUND));
  }

  @Test
  void whatTheOutboxRefusesHasNoPrice() {
    assertEquals("payload-too-long!", codes(quote(0, 3_001).warnings()));
    assertEquals(Optional.empty(), quote(0, 3_001).price());
    segments = 8;
    assertEquals("backlog!", codes(quote(0, 0).warnings()));
    assertEquals(Optional.empty(), quote(0, 0).price());
  }

  @Test
  void theBalanceMustCoverTheValue() {
    BigInteger value = quote(0, 0).price().orElseThrow().value();

    assertEquals("", codes(terms(0, 0).sending(Optional.of(value)).warnings()));
    assertEquals(
        "balance!",
        codes(terms(0, 0).sending(Optional.of(value.subtract(BigInteger.ONE))).warnings()));
  }

  @ParameterizedTest
  @CsvSource({
    "4, 3000, APPLICATION, ''",
    "0, 3001, UNKNOWN, payload-too-long!",
    "8, 0, APPLICATION, unsupported-flag!",
    "16, 0, APPLICATION, unsupported-flag",
    "0, 0, NO_APPLICATION, recipient-has-no-receiver!",
    "0, 0, PART_OF_BRIDGE, recipient-not-allowed!"
  })
  void theRulesOfTheInboxGiveWarnings(int flags, int bytes, Recipient recipient, String expected) {
    assertEquals(expected, codes(terms(flags, bytes).delivery(recipient)));
  }

  @Test
  void aWarningOfBothEndsIsGivenOnce() {
    pausedUntil = 101;
    Quote both = quote(0, 3_001).withWarnings(terms(0, 3_001).delivery(Recipient.UNKNOWN));

    assertEquals("paused! payload-too-long!", codes(both.warnings()));
  }

  @Test
  void aPauseEndsByTheTimeOfBlocks() {
    pausedUntil = 101;
    wallTime = 102;
    assertEquals("paused", codes(terms(0, 0).delivery(Recipient.UNKNOWN)));
    assertEquals(Map.of(Kind.PAUSE, day(101)), notices());
    blockTime = 101;
    assertEquals(Map.of(), notices());
  }

  @Test
  void theExpiryOfTheOwnConfirmedSetIsANotice() {
    confirmedEnd = 100;
    assertEquals(Map.of(), notices());
    blockTime = 101;
    assertEquals(Map.of(Kind.EXPIRY, day(100)), notices());
  }

  @Test
  void aSetExpiresAlsoWhileBlockTimesLag() {
    trustedUntil = 102;
    assertEquals(Map.of(Kind.EXPIRY, day(102)), notices());
    assertEquals("", codes(quote(0, 0).warnings()));
    wallTime = 103;
    assertEquals("set-expired", codes(quote(0, 0).warnings()));
    assertEquals("set-expired", codes(terms(0, 0).delivery(Recipient.UNKNOWN)));
  }

  @Test
  void aPauseRestartsTheNoticeWhichLapsesLater() {
    announcedAt = 90;
    assertEquals(Map.of(Kind.REPLACEMENT, day(97)), notices());
    pausedUntil = 99;
    blockTime = 120;
    assertEquals(Map.of(Kind.REPLACEMENT, day(106)), notices());
    blockTime = 121;
    assertEquals(Map.of(Kind.LAPSED, day(120)), notices());
  }
}
