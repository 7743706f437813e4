package dev.mallard.app.cli.validator;

import dev.mallard.config.input.Amounts;
import dev.mallard.evm.validator.EpochFees;
import dev.mallard.text.TextTable;
import java.math.BigInteger;
import java.math.MathContext;
import java.math.RoundingMode;
import java.util.List;
import java.util.function.Function;
import java.util.stream.Stream;

/** Formats a validator's fees on one remote chain as a table. */
final class FeesText {
  private static final MathContext DISPLAY_PRECISION = new MathContext(6, RoundingMode.DOWN);

  private static final List<Function<EpochFees, BigInteger>> COLUMNS =
      List.of(EpochFees::byStake, EpochFees::forDeliveries, EpochFees::paid, EpochFees::due);

  private FeesText() {}

  /** Returns the table's lines, with one row per epoch and a total. */
  static List<String> table(List<EpochFees> epochs) {
    TextTable table = new TextTable(List.of("epoch", "by stake", "for deliveries", "paid", "due"));
    epochs.forEach(fees -> table.row(row(String.valueOf(fees.epoch()), List.of(fees))));
    return table.row(row("total", epochs)).lines();
  }

  private static List<String> row(String name, List<EpochFees> epochs) {
    return Stream.concat(Stream.of(name), COLUMNS.stream().map(column -> sum(epochs, column)))
        .toList();
  }

  /** Returns the sum of a column in native tokens, rounded down to six significant digits. */
  static String sum(List<EpochFees> epochs, Function<EpochFees, BigInteger> column) {
    BigInteger wei = epochs.stream().map(column).reduce(BigInteger.ZERO, BigInteger::add);
    return Amounts.ofWei(wei, DISPLAY_PRECISION);
  }
}
