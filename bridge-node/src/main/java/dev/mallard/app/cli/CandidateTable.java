package dev.mallard.app.cli;

import dev.mallard.config.Amounts;
import dev.mallard.evm.admin.FirstEpoch;
import dev.mallard.stake.registry.Endpoint;
import dev.mallard.text.TextTable;
import java.math.BigInteger;
import java.util.List;

/** Who would validate from a chain's first epoch on: the administrator looks at each of them. */
final class CandidateTable {
  private static final BigInteger HUNDRED = BigInteger.valueOf(100);

  private CandidateTable() {}

  /** Strangers' words are shown only if they are an endpoint: they end in a terminal. */
  static List<String> lines(FirstEpoch epoch) {
    TextTable table = new TextTable(List.of("bridge key", "coins", "stake", "endpoint"));
    for (FirstEpoch.Candidate candidate : epoch.candidates()) {
      table.row(
          List.of(
              candidate.key().toHex(),
              Amounts.rounded(candidate.stake()),
              candidate.isLeftOut() ? "left out" : share(candidate.stake(), epoch.total()),
              candidate.endpoint().map(Endpoint::toString).orElse("not readable")));
    }
    return table.lines();
  }

  static String share(BigInteger stake, BigInteger total) {
    return stake.multiply(HUNDRED).divide(total) + " %";
  }
}
