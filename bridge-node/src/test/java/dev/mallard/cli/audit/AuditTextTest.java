package dev.mallard.cli.audit;

import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.mallard.operations.family.model.audit.AuditReport;
import dev.mallard.operations.family.model.guide.Governance;
import dev.mallard.operations.family.model.guide.StakeCoverage;
import dev.mallard.operations.family.model.guide.StakeSource;
import dev.mallard.stake.RsmId;
import java.math.BigInteger;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Tests the text of an audit report. */
final class AuditTextTest {
  @ParameterizedTest
  @CsvSource({"COSMOS_STAKING, 10 ETH", "SONIC_SFC, 10 ETH", "QBFT_HEADERS, 10", "CUSTOM, 10"})
  void onlyAWeightInTokensHasASymbol(StakeSource source, String shown) {
    BigInteger stake = BigInteger.TEN.pow(19);
    var chain =
        new AuditReport.Chain(
            new RsmId(1),
            7,
            Instant.EPOCH,
            3,
            4,
            stake,
            Optional.of(stake),
            Optional.empty(),
            List.of(),
            List.of(),
            new Governance("2.0", List.of()),
            new AuditReport.ValidatorSource(
                new StakeCoverage(source, Optional.empty()), Optional.of("trust")),
            Optional.empty(),
            "ETH",
            "zkSync (chain 1)",
            "zkSync (chain 1)");
    var report =
        new AuditReport(
            List.of(chain),
            List.of(),
            List.of(),
            List.of(),
            List.of(),
            List.of(),
            List.of(),
            List.of());
    String text = String.join("\n", AuditText.lines(report, List.of()));
    assertTrue(text.contains("total voting weight " + shown + ", floor " + shown + ";"), text);
    assertTrue(text.startsWith("zkSync (chain 1) at block 7"), text);
  }
}
