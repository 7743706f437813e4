package dev.mallard.operations.evm.report;

import static dev.mallard.operations.family.chain.ChainNames.chainLabel;

import dev.mallard.config.input.Eip55;
import dev.mallard.operations.evm.chainfile.ChainFile;
import dev.mallard.operations.evm.issuer.KnownChains;
import dev.mallard.operations.evm.issuer.PoolEnd;
import dev.mallard.operations.evm.issuer.PoolReport;
import dev.mallard.operations.family.chain.Currency;
import dev.mallard.stake.BridgeAddress;
import dev.mallard.text.Report;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.Consumer;

/** Verifies the listed gas pools and describes their state, for {@code mallard gas-pool status}. */
public final class PoolStatus {
  private PoolStatus() {}

  /**
   * The JSON document.
   *
   * @param problems the problems with the pools' entries in the chain files; each pool's own
   *     problems are in its report
   */
  record Document(boolean ok, List<PoolReport> pools, List<String> problems) {}

  /**
   * Checks the pools in turn, and passes the lines about each to {@code text}. The report fails if
   * there is a problem, or a pool is unverified.
   */
  public static Report read(KnownChains chains, Consumer<String> text) {
    List<PoolReport> reports = new ArrayList<>();
    List<String> problems = new ArrayList<>();
    for (ChainFile file : chains.files()) {
      for (BridgeAddress address : file.applications().gasPools()) {
        try {
          Optional<PoolEnd> pool = PoolEnd.read(chains.open(file.id()), address);
          if (pool.isPresent()) {
            reports.add(PoolReport.read(chains, pool.get()));
            lines(pool.get(), reports.getLast()).forEach(text);
            problems.addAll(unlistedPeers(chains, reports.getLast()));
          } else {
            problems.add(
                PoolEnd.describeForeign(file.id(), address)
                    + ": remove it with `mallard gas-pool unlist "
                    + address.toHex()
                    + "`");
          }
        } catch (IOException failure) {
          problems.add(file.label() + " could not be read: " + failure.getMessage());
        }
      }
    }
    List<String> distinct = problems.stream().distinct().toList();
    List<String> lines =
        reports.isEmpty() && problems.isEmpty()
            ? List.of(
                "The chain files list no gas pool; see `mallard gas-pool deploy` and `mallard gas-pool list`.")
            : distinct.stream().map(problem -> "Problem: " + problem + ".").toList();
    boolean isOk =
        problems.isEmpty()
            && reports.stream()
                .allMatch(report -> report.problems().isEmpty() && report.unverified().isEmpty());
    return Report.of(lines, new Document(isOk, reports, distinct), isOk);
  }

  private static List<String> unlistedPeers(KnownChains chains, PoolReport report)
      throws IOException {
    List<String> problems = new ArrayList<>();
    for (PoolReport.Link link : report.links()) {
      if (chains.has(link.chain())
          && !chains.file(link.chain()).applications().gasPools().contains(link.peer())) {
        problems.add(
            ("the file of "
                    + chainLabel(link.chain())
                    + " does not list the linked pool: run `mallard gas-pool list ")
                + (link.peer().toHex() + " --at " + link.chain() + "`"));
      }
    }
    return problems;
  }

  private static List<String> lines(PoolEnd pool, PoolReport report) {
    Currency currency = pool.chain().currency();
    List<String> lines = new ArrayList<>();
    lines.add(
        "Gas pool "
            + pool.label()
            + ": "
            + StatusText.verdict(report.problems(), report.unverified()));
    lines.add(
        ("  sponsor "
                + Eip55.checksummed(pool.sponsor())
                + "; "
                + currency.balance(report.available())
                + " available")
            + (report.held().signum() == 0
                ? ""
                : ", " + currency.balance(report.held()) + " held for purchases in flight"));
    for (PoolReport.Link link : report.links()) {
      lines.add(
          "  link with "
              + chainLabel(link.chain())
              + ": caps of "
              + pool.describe(new PoolEnd.Caps(link.purchaseMax(), link.dailyMax())));
      lines.add(
          "    left today: "
              + currency.balance(link.payoutsLeft())
              + " for payouts, "
              + currency.balance(link.refundsLeft())
              + " for refunds");
      if (link.offer().isPresent()) {
        lines.add("    sells " + pool.describe(link.chain(), link.offer().get()));
        lines.add("    a purchase gets " + link.arrivalGas() + " gas there");
      }
    }
    lines.addAll(StatusText.lines(report.problems(), report.unverified(), report.warnings()));
    return lines;
  }
}
