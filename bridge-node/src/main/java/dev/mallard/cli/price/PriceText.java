package dev.mallard.cli.price;

import dev.mallard.config.input.Amounts;
import dev.mallard.operations.family.Deployment;
import dev.mallard.operations.family.chain.Currency;
import dev.mallard.operations.family.model.price.DeliveryTotals;
import dev.mallard.operations.family.model.price.PriceRange;
import dev.mallard.operations.family.model.price.PriceSchedule;
import dev.mallard.operations.flow.connect.MessagePrice;
import dev.mallard.operations.flow.price.Coverage;
import dev.mallard.operations.flow.price.PriceChange;
import dev.mallard.operations.flow.price.PriceReview.Findings;
import dev.mallard.operations.flow.price.StreamPrice;
import dev.mallard.text.Plural;
import dev.mallard.text.TextTable;
import java.math.BigDecimal;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/**
 * Formats the report of {@code mallard price} for a terminal. An instance formats the section about
 * one stream.
 */
final class PriceText {
  private final List<String> lines = new ArrayList<>();
  private final StreamPrice stream;
  private final Optional<BigDecimal> rate;
  private final String source;
  private final String destination;

  private PriceText(Findings found) {
    this.stream = found.stream();
    this.rate = found.rate();
    this.source = stream.source().label();
    this.destination = stream.destination().label();
  }

  /**
   * Returns the text report of {@code mallard price}, with one section per stream.
   *
   * @param isSet whether {@code --set} was given; if so, the closing advice on what to do next is
   *     omitted, because the command goes on to change the price
   */
  static List<String> lines(List<Findings> directions, boolean isSet) {
    List<String> all = new ArrayList<>();
    for (Findings found : directions) {
      PriceText text = new PriceText(found);
      text.price();
      text.deliveries();
      text.verdict();
      found.change().ifPresent(text::schedule);
      all.addAll(text.lines);
      all.add("");
    }
    Findings first = directions.getFirst();
    if (!isSet) {
      all.add(
          first.change().isEmpty()
              ? "Next: give the native tokens' exchange rate with --coin-value to calculate a"
                  + " price."
              : "Nothing was changed. The source chain's administrator can change the price with"
                  + " --set.");
    }
    return all;
  }

  private void price() {
    PriceRange.Interval range = stream.terms().bounds().range().weiPerGas();
    lines.add(("From " + stream.source().label()) + (" to " + stream.destination().label()));
    lines.add("  price: " + stream.price().text() + ", set at " + stream.terms().bounds().setAt());
    lines.add(
        ("  range: " + Amounts.gwei(range.min()) + " to " + Amounts.gwei(range.max()) + " per gas")
            + (stream.rules().isMessageGasFixed()
                ? "; the messageGas is fixed"
                : "; deliveries need a messageGas of " + stream.terms().usualMessageGas()));
    String unit = unit(stream.source()).label();
    lines.add(
        ("  a message with " + MessagePrice.EXAMPLE_GAS + " gas pays about ")
            + MessagePrice.exampleFee(stream.price().weiPerGas(), stream.price().messageGas())
            + (" " + unit + "; a gwei is 10^-9 " + unit + ", or 10^9 wei"));
    lines.add(
        "  gas on "
            + destination
            + " now costs "
            + Amounts.gwei(stream.costs().gasPrice())
            + " of that chain's native token");
    stream.terms().notices().forEach(notice -> lines.add("  Warning: " + notice.text() + "."));
    if (stream.hasLowestPrice()) {
      lines.add(
          "  A replacement is announced. While its notice runs, transfers pay the lowest price that"
              + " this stream has had, so they may earn less than the present price suggests.");
    }
  }

  private void deliveries() {
    DeliveryTotals measured = stream.measured();
    if (measured.deliveries() == 0) {
      lines.add("  no recent delivery carried a message, so only the prices of gas are compared");
    } else {
      lines.add(
          ("  recent deliveries: " + measured.deliveries() + ", with " + measured.gas() + " gas")
              + ("; their messages: " + measured.messages() + ", with fees of ")
              + unit(stream.source()).balance(measured.feesWei()));
      if (measured.dataFeesWei().signum() > 0) {
        lines.add(
            "  both costs include data fees of "
                + unit(stream.destination()).estimate(measured.dataFeesWei())
                + ", as they were paid");
      }
      TextTable table =
          new TextTable(
              List.of("", "cost on " + destination, "earned on " + source, "break-even rate", ""));
      row(table, "as delivered", stream.past());
      row(table, "at today's prices", stream.current());
      table.lines().forEach(line -> lines.add("    " + line));
      lines.add("    earned by " + stream.share().earners());
    }
    DeliveryTotals receipts = stream.costs().withoutMessages();
    if (receipts.deliveries() > 0) {
      lines.add(
          "  not counted: deliveries of only receipts or validator sets, which pay no fee: "
              + receipts.deliveries()
              + ", for "
              + unit(stream.destination()).estimate(receipts.costWei()));
    }
  }

  private void row(TextTable table, String name, Coverage coverage) {
    table.row(
        name,
        unit(stream.destination()).estimate(coverage.costWei()),
        unit(stream.source()).balance(coverage.earnedWei()),
        coverage.breakEvenRate().orElse("-"),
        coverage.isCovered(rate).map(isCovered -> isCovered ? "covered" : "LOSS").orElse(""));
  }

  private void verdict() {
    Coverage coverage = stream.current();
    String cost = stream.measured().deliveries() == 0 ? "gas on " + destination : "deliveries";
    String verdict = (coverage.isCovered(rate).orElse(true) ? "covers " : "DOES NOT COVER ") + cost;
    String worth = unit(stream.source()).one() + " of " + source + " is worth ";
    String condition =
        coverage
            .breakEvenRate()
            .map(breakEven ->
                rate.map(given -> " if " + worth + Coverage.formatRate(given))
                        .orElse(" only if " + worth + "at least " + breakEven)
                    + (" of " + destination))
            .orElse(" at any rate");
    lines.add("  Verdict: the price " + verdict + condition + ".");
  }

  private void schedule(PriceChange change) {
    PriceSchedule schedule = change.schedule();
    String wanted = "  Target: " + schedule.wanted().text();
    List<PriceSchedule.Step> steps = schedule.steps();
    if (!schedule.isReachable()) {
      lines.add(wanted + ". The Outbox's bounds never allow that.");
      lines.add("  The closest price is " + schedule.reached().text() + ".");
      return;
    }
    if (steps.isEmpty()) {
      lines.add(wanted + ", which is the present price.");
      return;
    }
    String count = Plural.of(steps.size(), "step");
    lines.add(wanted + ". That takes " + count + "; the earliest end is " + when(steps.getLast()));
    TextTable table =
        new TextTable(List.of("step", "earliest", "--wei-per-gas", "--message-gas", ""));
    for (int i = 0; i < steps.size(); i++) {
      PriceSchedule.Step step = steps.get(i);
      table.row(
          i + 1,
          when(step),
          step.price().weiPerGas(),
          step.price().messageGas(),
          step.movesRange() ? "moves the range" : "");
    }
    table.lines().forEach(line -> lines.add("    " + line));
    if (change.isRangeHeld()) {
      lines.add(
          "  A pause or a cancellation freezes the range for 30 days after its end. The dates"
              + " assume that it ends now, so a move may be possible earlier or later.");
    } else if (steps.stream().anyMatch(PriceSchedule.Step::movesRange)) {
      lines.add(
          "  A move of the range warns holders to leave, and needs 30 days without a pause or a"
              + " cancellation on either chain.");
    }
  }

  /**
   * Returns the currency in which a chain's prices are shown. Prices have 18 decimals on every kind
   * of chain.
   */
  private static Currency unit(Deployment chain) {
    return new Currency(chain.file().currency().label(), Amounts.NATIVE_DECIMALS);
  }

  private String when(PriceSchedule.Step step) {
    Instant time = step.notBefore();
    return time.isAfter(stream.terms().now()) ? time.toString() : "now";
  }
}
