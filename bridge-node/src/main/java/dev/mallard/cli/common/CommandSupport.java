package dev.mallard.cli.common;

import dev.mallard.chain.MessageId;
import dev.mallard.config.input.Amounts;
import dev.mallard.config.input.PastedText;
import dev.mallard.operations.family.Chains;
import dev.mallard.operations.family.model.deploy.Feedback;
import dev.mallard.stake.BridgeAddress;
import java.io.PrintWriter;
import java.math.BigInteger;
import java.util.List;
import picocli.CommandLine;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.ParameterException;
import picocli.CommandLine.Spec;
import picocli.CommandLine.TypeConversionException;

/**
 * The base class of commands and mixins, which provides the output streams and argument validation.
 */
public abstract class CommandSupport {

  @Spec private CommandSpec spec = CommandSpec.create();

  /**
   * Returns the innermost subcommand that the user invoked. It may be a {@code @Command} method of
   * this object rather than the object itself.
   */
  protected final CommandLine command() {
    return spec.commandLine().getParseResult().asCommandLineList().getLast();
  }

  /** Returns the chains of the running command, which are closed when it ends. */
  public final Chains openChains() {
    return CommandChains.of(command());
  }

  /** Returns standard output. Like standard error, it is flushed after each line. */
  protected final PrintWriter out() {
    return command().getOut();
  }

  protected final PrintWriter err() {
    return command().getErr();
  }

  public final void println(String... lines) {
    List.of(lines).forEach(out()::println);
  }

  public final void warn(String warning) {
    err().println("warning: " + warning);
  }

  /**
   * Warns, for each of the options that was given, that it has no effect for the reason {@code
   * why}.
   */
  public final void warnOfUnused(String why, String... options) {
    warnOfUnused(why, List.of(options));
  }

  public final void warnOfUnused(String why, List<String> options) {
    options.stream().filter(this::isGiven).forEach(name -> warn(name + " has no effect " + why));
  }

  protected final boolean isGiven(String option) {
    return command().getParseResult().hasMatchedOption(option);
  }

  /** Returns an exception that ends the command with exit code 2 when it is thrown. */
  protected final ParameterException usageError(String message) {
    return new ParameterException(command(), message);
  }

  protected final void require(boolean condition, String error) {
    if (!condition) {
      throw usageError(error);
    }
  }

  /**
   * Converts the value of {@code --amount} to the token's smallest unit. A malformed or
   * non-positive amount is a usage error.
   */
  public final BigInteger units(String amount, int decimals) {
    return units("--amount", amount, decimals);
  }

  /** Like {@link #units(String, int)}, for the amount of any option. */
  public final BigInteger units(String option, String amount, int decimals) {
    try {
      BigInteger units = Amounts.units(Amounts.parse(amount), decimals);
      require(units.signum() > 0, option + " " + amount + " must be greater than 0");
      return units;
    } catch (IllegalArgumentException invalid) {
      throw usageError(option + " '" + amount + "': " + invalid.getMessage());
    }
  }

  /**
   * Parses an option's value as an address; an invalid one is a usage error. Use it for an option
   * declared as a string, such as one that accepts either an address or a name. Other options can
   * use {@link Converters.Address}.
   */
  public final BridgeAddress address(String option, String text) {
    try {
      return new Converters.Address().convert(text);
    } catch (TypeConversionException invalid) {
      throw usageError(option + " " + invalid.getMessage());
    }
  }

  public final MessageId messageId(String text) {
    String error =
        "'"
            + text
            + "' is not a valid message ID; write SOURCE-DESTINATION-INDEX, as in 31337-31338-7";
    try {
      return MessageId.parse(PastedText.trim(text)).orElseThrow(() -> usageError(error));
    } catch (IllegalArgumentException notTwoChains) {
      throw usageError(error);
    }
  }

  /**
   * Returns the callbacks through which an operation prints text and warnings, and raises usage
   * errors, while it works.
   */
  public Feedback feedback() {
    return new Feedback(this::println, this::warn, this::usageError);
  }
}
