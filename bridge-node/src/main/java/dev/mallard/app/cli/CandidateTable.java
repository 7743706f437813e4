package dev.mallard.app.cli;

import dev.mallard.config.input.Amounts;
import dev.mallard.evm.admin.FirstEpoch;
import dev.mallard.stake.registry.Endpoint;
import dev.mallard.text.TextTable;
import java.math.BigInteger;
import java.util.List;

/**
 * Formats the candidates for a chain's first validator set as a table, for the administrator to
 * review.
 */
public final class CandidateTable {
  private static final BigInteger HUNDRED = BigInteger.valueOf(100);

  private CandidateTable() {}

  /**
   * Returns the table's lines. A candidate's self-declared endpoint is untrusted text bound for a
   * terminal, so it is shown only if it is well-formed.
   */
  public static List<String> lines(FirstEpoch epoch) {
    TextTable table = new TextTable(List.of("bridge key", "stake", "share", "endpoint"));
    for (FirstEpoch.Candidate candidate : epoch.candidates()) {
      table.row(
          List.of(
              candidate.key().toHex(),
              Amounts.rounded(candidate.stake()),
              candidate.isExcluded() ? "excluded" : share(candidate.stake(), epoch.totalStake()),
              candidate.endpoint().map(Endpoint::toString).orElse("malformed")));
    }
    return table.lines();
  }

  public static String share(BigInteger stake, BigInteger total) {
    return stake.multiply(HUNDRED).divide(total) + " %";
  }
}
