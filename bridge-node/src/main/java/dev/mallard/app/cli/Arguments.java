package dev.mallard.app.cli;

import dev.mallard.config.Eip55;
import dev.mallard.stake.BridgeAddress;
import java.math.BigDecimal;
import java.math.BigInteger;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.ParameterException;

/** Reads the amounts and addresses that a holder typed; a wrong one is a usage error. */
record Arguments(CommandSpec spec) {
  /** {@code --amount} in a token's smallest unit. */
  BigInteger units(String amount, int decimals) {
    require(
        amount.matches("[0-9]{1,40}(\\.[0-9]{1,40})?"),
        "--amount '" + amount + "' is no number; write it as in 1.5");
    BigInteger units = new BigDecimal(amount).movePointRight(decimals).toBigInteger();
    require(units.signum() > 0, "--amount " + amount + " is not above 0");
    return units;
  }

  BridgeAddress address(String option, String text) {
    return Eip55.read(text)
        .orElseThrow(() ->
            new ParameterException(spec.commandLine(), option + " '" + text + "' is no address"));
  }

  void require(boolean holds, String error) {
    if (!holds) {
      throw new ParameterException(spec.commandLine(), error);
    }
  }
}
