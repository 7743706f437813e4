package dev.mallard.app.cli;

import dev.mallard.chain.MessageId;
import dev.mallard.config.Amounts;
import dev.mallard.config.Pasted;
import dev.mallard.stake.BridgeAddress;
import java.io.PrintWriter;
import java.math.BigInteger;
import java.util.List;
import picocli.CommandLine;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.ParameterException;
import picocli.CommandLine.Spec;
import picocli.CommandLine.TypeConversionException;

/** What commands and their mixins share: the output streams, and the checks of typed arguments. */
public abstract class CommandSupport {

  @Spec private CommandSpec spec = CommandSpec.create();

  /** The command that runs; that may be a method of this one. */
  protected final CommandLine command() {
    return spec.commandLine().getParseResult().asCommandLineList().getLast();
  }

  /** Standard output. Like standard error, it flushes each line. */
  protected final PrintWriter out() {
    return command().getOut();
  }

  protected final PrintWriter err() {
    return command().getErr();
  }

  protected final void println(String... lines) {
    List.of(lines).forEach(out()::println);
  }

  final void warn(String warning) {
    err().println("warning: " + warning);
  }

  /** Says of each of these options that was given that it has no effect, and why. */
  final void warnOfUnused(String why, String... options) {
    warnOfUnused(why, List.of(options));
  }

  final void warnOfUnused(String why, List<String> options) {
    options.stream().filter(this::isGiven).forEach(name -> warn(name + " has no effect " + why));
  }

  protected final boolean isGiven(String option) {
    return command().getParseResult().hasMatchedOption(option);
  }

  /** Ends the command with exit code 2, when thrown. */
  protected final ParameterException usageError(String message) {
    return new ParameterException(command(), message);
  }

  protected final void require(boolean holds, String error) {
    if (!holds) {
      throw usageError(error);
    }
  }

  /** {@code --amount} in a token's smallest unit. */
  final BigInteger units(String amount, int decimals) {
    try {
      BigInteger units = Amounts.units(Amounts.parse(amount), decimals);
      require(units.signum() > 0, "--amount " + amount + " is not above 0");
      return units;
    } catch (IllegalArgumentException wrong) {
      throw usageError("--amount '" + amount + "': " + wrong.getMessage());
    }
  }

  /** For a value that need not be an address; other options take {@link Converters.Address}. */
  final BridgeAddress address(String option, String text) {
    try {
      return new Converters.Address().convert(text);
    } catch (TypeConversionException wrong) {
      throw usageError(option + " " + wrong.getMessage());
    }
  }

  final MessageId messageId(String text) {
    String error =
        "'" + text + "' is no message id; write SOURCE-DESTINATION-INDEX, as in 31337-31338-7";
    try {
      return MessageId.parse(Pasted.trim(text)).orElseThrow(() -> usageError(error));
    } catch (IllegalArgumentException notTwoChains) {
      throw usageError(error);
    }
  }
}
