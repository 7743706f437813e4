package dev.mallard.operations.flow.guide;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.mallard.chain.algorand.internal.contracts.model.Generation;
import dev.mallard.chain.evm.ContractsVersion;
import dev.mallard.operations.family.model.Finding;
import dev.mallard.operations.family.model.guide.OldContracts;
import dev.mallard.operations.family.model.trust.ReplacementNotice;
import dev.mallard.operations.family.model.trust.SetTrust;
import dev.mallard.stake.RsmId;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

final class TrustWarningsTest {
  private static final RsmId SOURCE = new RsmId(1);
  private static final RsmId DESTINATION = new RsmId(2);

  private static SetTrust trust(RsmId chain, boolean isExpired, boolean isOwnSetExpired) {
    return trust(chain, isExpired, isOwnSetExpired, Optional.empty());
  }

  private static SetTrust trust(
      RsmId chain, boolean isExpired, boolean isOwnSetExpired, Optional<OldContracts> old) {
    return new SetTrust(
        chain,
        chain.equals(SOURCE) ? DESTINATION : SOURCE,
        Optional.of(Instant.EPOCH),
        isExpired,
        Optional.of(Instant.EPOCH).filter(_ -> isOwnSetExpired),
        ReplacementNotice.none(/* isAnnouncedThere= */ false),
        old);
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
            .map(warning -> warning.code() + (warning.fails() ? "!" : ""))
            .collect(Collectors.joining(" ")));
  }

  @Test
  void theDestinationsNoticeRefusesADepositBeforeTheSourceKnowsOfIt() {
    SetTrust announced =
        new SetTrust(
            DESTINATION,
            SOURCE,
            Optional.empty(),
            /* isExpired= */ false,
            Optional.empty(),
            ReplacementNotice.announced(Instant.MAX, Optional.empty(), Instant.EPOCH),
            released("2.0"));
    assertEquals(
        List.of("set-replacement"),
        TrustWarnings.of(trust(SOURCE, false, false), Optional.of(announced), true).stream()
            .filter(Finding::fails)
            .map(Finding::code)
            .toList());
  }

  @Test
  void aRouteRefusesEvenAnExitWhileItsOwnSetHasExpired() {
    assertEquals(
        List.of(true),
        TrustWarnings.ofRoute(trust(SOURCE, false, true), trust(DESTINATION, false, false), false)
            .stream()
            .map(Finding::fails)
            .toList());
  }

  @Test
  void anExitIsNotSaidToWaitForASetThatOnlyItsRefundNeeds() {
    Finding warning =
        TrustWarnings.of(trust(SOURCE, true, false), Optional.empty(), false).getFirst();
    assertTrue(warning.toString().contains("only affects refunds"), warning::toString);
    assertTrue(warning.toString().contains("its refund waits"), warning::toString);
  }

  @Test
  void theDestinationsOwnSetDoesNotConcernTheTransfer() {
    assertEquals(
        List.of(),
        TrustWarnings.of(
            trust(SOURCE, false, false), Optional.of(trust(DESTINATION, false, true)), true));
  }

  @ParameterizedTest
  @CsvSource({
    "1.0, 2.0, 1.0 2.0",
    "2.0, 1.0, 2.0 1.0",
    "2.1, 0.3.0, 2.1 0.3.0",
    "2.1, 2.1, 2.1",
    "2.2, 0.3.0, 0.3.0"
  })
  void eachOldVersionIsNamedOnce(String source, String destination, String named) {
    List<Finding> warnings =
        TrustWarnings.of(
            trust(SOURCE, false, false, released(source)),
            Optional.of(trust(DESTINATION, false, false, released(destination))),
            true);
    assertEquals(
        Stream.of(named.split(" "))
            .map(version ->
                ("Chain " + (version.equals(source) ? SOURCE : DESTINATION))
                    + (" has version " + version + " contracts: ")
                    + (released(version).orElseThrow().weaknesses().getFirst() + "."))
            .toList(),
        warnings.stream().map(Finding::detail).toList());
  }

  private static Optional<OldContracts> released(String version) {
    String[] parts = version.split("\\.", -1);
    return OldContracts.of(
        version,
        version.equals(Generation.V0_3_0.name())
            ? Generation.V0_3_0.weaknesses()
            : new ContractsVersion(Long.parseLong(parts[0]), Long.parseLong(parts[1]))
                .weaknesses());
  }
}
