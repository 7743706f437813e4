package dev.mallard.testnet.app;

import picocli.CommandLine;
import picocli.CommandLine.ParameterException;

/** Checks numeric options. */
final class Range {
  private Range() {}

  /** Returns the value, or refuses it as a usage error unless it is in {@code min..max}. */
  static int check(CommandLine command, String option, int value, int min, int max) {
    if (value < min || value > max) {
      throw new ParameterException(
          command, option + " " + value + " is not between " + min + " and " + max);
    }
    return value;
  }
}
