package dev.mallard.app.cli;

import dev.mallard.config.Amounts;
import dev.mallard.stake.BridgeAddress;
import java.io.PrintWriter;
import java.math.BigInteger;
import java.util.List;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.ParameterException;
import picocli.CommandLine.TypeConversionException;

/** Reads the amounts and addresses that a user typed; a wrong one is a usage error. */
record Arguments(CommandSpec spec) {
  /** {@code --amount} in a token's smallest unit. */
  BigInteger units(String amount, int decimals) {
    try {
      BigInteger units = Amounts.units(Amounts.parse(amount), decimals);
      require(units.signum() > 0, "--amount " + amount + " is not above 0");
      return units;
    } catch (IllegalArgumentException wrong) {
      throw new ParameterException(
          spec.commandLine(), "--amount '" + amount + "': " + wrong.getMessage(), wrong);
    }
  }

  /** For a value that need not be an address; other options take {@link Converters.Address}. */
  BridgeAddress address(String option, String text) {
    try {
      return new Converters.Address().convert(text);
    } catch (TypeConversionException wrong) {
      throw new ParameterException(spec.commandLine(), option + " " + wrong.getMessage(), wrong);
    }
  }

  void require(boolean holds, String error) {
    if (!holds) {
      throw new ParameterException(spec.commandLine(), error);
    }
  }

  /** Says of each of these options that was given that it has no effect, and why. */
  void warnOfUnused(String why, String... options) {
    warnOfUnused(why, List.of(options));
  }

  void warnOfUnused(String why, List<String> options) {
    PrintWriter err = spec.commandLine().getErr();
    options.stream()
        .filter(spec.commandLine().getParseResult()::hasMatchedOption)
        .forEach(option -> err.println("warning: " + option + " has no effect " + why));
    err.flush();
  }
}
