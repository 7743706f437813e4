package dev.mallard.family.quote;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.mallard.guide.OldContracts;
import dev.mallard.guide.Quote.Warning;
import dev.mallard.stake.RsmId;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.stream.Collectors;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

final class TrustWarningsTest {
  private static final RsmId SOURCE = new RsmId(1);
  private static final RsmId DESTINATION = new RsmId(2);

  private static SetTrust trust(
      RsmId chain, boolean isExpired, boolean isOwnSetExpired, String... weaknesses) {
    return new SetTrust(
        chain,
        chain.equals(SOURCE) ? DESTINATION : SOURCE,
        Optional.of(Instant.EPOCH).filter(_ -> isExpired),
        Optional.of(Instant.EPOCH).filter(_ -> isOwnSetExpired),
        Optional.empty(),
        Optional.empty(),
        /* isAnnouncedOnlyThere= */ false,
        /* sharesNotices= */ true,
        OldContracts.of("2.0", List.of(weaknesses)));
  }

  /** An exclamation mark stands for a fatal warning. */
  @ParameterizedTest
  @CsvSource({
    "renewed, true, set-expired!",
    "renewed, false, ''",
    "expired, true, set-expired!",
    "expired, false, set-expired",
    "unreachable, true, set-expired!",
    "unreachable, false, set-expired"
  })
  void anExpiredOwnSetIsReportedOnceAndStopsOnlyDeposits(
      String destination, boolean isDeposit, String expected) {
    Optional<SetTrust> onDestination =
        Optional.of(trust(DESTINATION, destination.equals("expired"), false))
            .filter(_ -> !destination.equals("unreachable"));
    assertEquals(
        expected,
        TrustWarnings.of(trust(SOURCE, false, true), onDestination, isDeposit).stream()
            .map(warning -> warning.code() + (warning.isFatal() ? "!" : ""))
            .collect(Collectors.joining(" ")));
  }

  @Test
  void theDestinationsOwnSetDoesNotConcernTheTransfer() {
    assertEquals(
        List.of(),
        TrustWarnings.of(
            trust(SOURCE, false, false), Optional.of(trust(DESTINATION, false, true)), true));
  }

  @Test
  void theWarningAboutOldContractsNamesTheWeakerChain() {
    List<Warning> warnings =
        TrustWarnings.of(
            trust(SOURCE, false, false, "shared"),
            Optional.of(trust(DESTINATION, false, false, "worst", "shared")),
            true);
    assertEquals(1, warnings.size());
    assertTrue(warnings.getFirst().text().matches("Chain 2 .*: worst\\."), warnings.toString());
  }
}
