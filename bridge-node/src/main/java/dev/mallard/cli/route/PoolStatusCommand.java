package dev.mallard.cli.route;

import static dev.mallard.operations.family.chain.ChainNames.chainLabel;

import dev.mallard.cli.common.BaseCommand;
import dev.mallard.cli.common.ExitCode;
import dev.mallard.cli.common.JsonOption;
import dev.mallard.config.input.Eip55;
import dev.mallard.operations.evm.chainfile.ChainFile;
import dev.mallard.operations.evm.issuer.KnownChains;
import dev.mallard.operations.evm.issuer.PoolEnd;
import dev.mallard.operations.evm.issuer.PoolReport;
import dev.mallard.operations.family.chain.Currency;
import dev.mallard.stake.BridgeAddress;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;

/** The {@code mallard gas-pool status} command. */
@Command(
    name = "status",
    description = {
      "Verify the listed gas pools, and show their funds, caps and rates. Needs no key.",
      "Exits with 1 if a pool is broken, empty or unverified, as when a linked chain's file is missing, or a chain or its creation cannot be read, if a rate has expired, or if its messages may be forged. A pause is only a warning."
    })
final class PoolStatusCommand extends BaseCommand {
  @Mixin private ChainOptions files = new ChainOptions();
  @Mixin private JsonOption json = new JsonOption();

  /**
   * The JSON document.
   *
   * @param problems those of the listing, apart from each pool's own
   */
  record Report(boolean ok, List<PoolReport> pools, List<String> problems) {}

  @Override
  public Integer call() throws IOException {
    KnownChains chains = files.chains();
    List<PoolReport> reports = new ArrayList<>();
    List<String> problems = new ArrayList<>();
    for (ChainFile file : chains.files()) {
      for (BridgeAddress address : file.applications().gasPools()) {
        try {
          Optional<PoolEnd> pool = PoolEnd.read(chains.open(file.id()), address);
          if (pool.isPresent()) {
            reports.add(PoolReport.read(chains, pool.get()));
            print(pool.get(), reports.getLast());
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
    distinct.forEach(problem -> json.printText("Problem: " + problem + "."));
    if (reports.isEmpty() && problems.isEmpty()) {
      json.printText(
          "The chain files list no gas pool; see `mallard gas-pool deploy` and `mallard gas-pool list`.");
    }
    boolean isOk =
        problems.isEmpty()
            && reports.stream()
                .allMatch(report -> report.problems().isEmpty() && report.unverified().isEmpty());
    json.print(new Report(isOk, reports, distinct));
    return isOk ? ExitCode.OK : ExitCode.FAILED;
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

  private void print(PoolEnd pool, PoolReport report) {
    Currency currency = pool.chain().currency();
    json.printText(
        "Gas pool "
            + pool.label()
            + ": "
            + StatusText.verdict(report.problems(), report.unverified()));
    json.printText(
        ("  sponsor "
                + Eip55.checksummed(pool.sponsor())
                + "; "
                + currency.balance(report.available())
                + " available")
            + (report.held().signum() == 0
                ? ""
                : ", " + currency.balance(report.held()) + " held for purchases in flight"));
    for (PoolReport.Link link : report.links()) {
      json.printText(
          "  link with "
              + chainLabel(link.chain())
              + ": caps of "
              + pool.describe(new PoolEnd.Caps(link.purchaseMax(), link.dailyMax())));
      json.printText(
          "    left today: "
              + currency.balance(link.payoutsLeft())
              + " for payouts, "
              + currency.balance(link.refundsLeft())
              + " for refunds");
      if (link.offer().isPresent()) {
        json.printText("    sells " + pool.describe(link.chain(), link.offer().get()));
        json.printText("    a purchase gets " + link.arrivalGas() + " gas there");
      }
    }
    StatusText.lines(report.problems(), report.unverified(), report.warnings())
        .forEach(json::printText);
  }
}
