package dev.mallard.cli.admin;

import dev.mallard.cli.common.ChainName;
import dev.mallard.cli.common.CommandSupport;
import dev.mallard.operations.family.model.price.ArrivalTarget;
import dev.mallard.operations.family.model.transfer.Carrier;
import java.util.Optional;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/**
 * The arguments of every {@code arrival-gas} command: the gas that a transfer gets for its
 * execution on the destination, and that destination.
 */
public final class ArrivalGasOptions extends CommandSupport {
  @Parameters(
      paramLabel = "GAS",
      arity = "0..1",
      description =
          "The exact amount; needs --to. Give it if payouts need more, if the destination's RPC does"
              + " not show a coming fork, or to lower the value (default: what the destination"
              + " needs, unless more is set).")
  private @Nullable Long gas;

  @Option(
      names = "--to",
      paramLabel = "CHAIN",
      converter = ChainName.class,
      description = "The destination's name or ID (default: all).")
  private @Nullable Long to;

  public @Nullable Long to() {
    return to;
  }

  /**
   * Returns the amount of gas that the user has chosen, if any. An amount outside the range of this
   * kind of sending contract is a usage error.
   */
  public Optional<ArrivalTarget> chosen(Carrier.Kind carrier) {
    if (gas == null) {
      return Optional.empty();
    }
    require(
        gas >= carrier.gasMin() && gas <= carrier.gasMax(),
        "GAS " + gas + " is not between " + carrier.gasMin() + " and " + carrier.gasMax());
    require(to != null, "GAS is for one destination: name it with --to");
    return Optional.of(ArrivalTarget.exactly(gas));
  }
}
