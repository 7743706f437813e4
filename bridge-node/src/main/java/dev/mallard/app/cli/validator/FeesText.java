package dev.mallard.app.cli.validator;

import dev.mallard.bridge.family.chain.Currency;
import dev.mallard.bridge.family.model.validator.EpochFees;
import dev.mallard.text.TextTable;
import java.math.BigInteger;
import java.util.List;
import java.util.function.Function;
import java.util.stream.Stream;

/** Formats a validator's fees on one remote chain as a table. */
record FeesText(Currency currency) {

  private static final List<Function<EpochFees, BigInteger>> COLUMNS =
      List.of(EpochFees::byStake, EpochFees::forDeliveries, EpochFees::paid, EpochFees::due);

  /** Returns the table's lines, with one row per epoch and a total. */
  List<String> table(List<EpochFees> epochs) {
    TextTable table = new TextTable(List.of("epoch", "by stake", "for deliveries", "paid", "due"));
    epochs.forEach(fees -> table.row(row(String.valueOf(fees.epoch()), List.of(fees))));
    return table.row(row("total", epochs)).lines();
  }

  private List<String> row(String name, List<EpochFees> epochs) {
    return Stream.concat(Stream.of(name), COLUMNS.stream().map(column -> sum(epochs, column)))
        .toList();
  }

  /** Returns the sum of a column in native tokens. */
  String sum(List<EpochFees> epochs, Function<EpochFees, BigInteger> column) {
    BigInteger units = epochs.stream().map(column).reduce(BigInteger.ZERO, BigInteger::add);
    return AmountText.detailed(currency, units);
  }
}
