package dev.mallard.chain.evm;

import static org.junit.jupiter.api.Assertions.assertEquals;

import java.util.List;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

final class ContractsWeaknessesTest {
  private static final List<ContractsVersion> VERSIONS =
      List.of(
          ContractsVersion.UNVERSIONED,
          new ContractsVersion(2, 0),
          new ContractsVersion(2, 1),
          new ContractsVersion(2, 2),
          new ContractsVersion(2, 3));

  @ParameterizedTest
  @CsvSource({
    "without notice, 1.0",
    "block exits during a notice, 2.0",
    "bypass a rate limit, 1.0 2.0 2.1",
    "refunded twice, 1.0 2.0 2.1",
    "one large payout delays, 1.0 2.0 2.1",
    "own validator set has expired, 1.0 2.0 2.1",
    "store failed transfers, 2.0 2.1",
    "stake floor, 2.0 2.1"
  })
  void eachWeaknessIsNamedForTheVersionsThatHaveIt(String weakness, String versions) {
    assertEquals(
        List.of(versions.split(" ")),
        VERSIONS.stream()
            .filter(version -> version.weaknesses().stream().anyMatch(w -> w.contains(weakness)))
            .map(ContractsVersion::toString)
            .toList());
  }
}
