package dev.mallard.cli.route;

import dev.mallard.cli.common.ChainName;
import dev.mallard.cli.common.CommandSupport;
import dev.mallard.cli.common.Converters;
import dev.mallard.config.input.Amounts;
import dev.mallard.operations.evm.issuer.PoolEnd;
import dev.mallard.stake.RsmId;
import java.io.IOException;
import java.math.BigDecimal;
import java.math.BigInteger;
import java.time.Duration;
import picocli.CommandLine.Option;

/** The options that several {@code gas-pool} commands share. */
final class PoolTerms {
  private PoolTerms() {}

  /**
   * The options that describe a gas pool's sale: the chain on which buyers pay, the chain on which
   * they get the native token, and the exchange rate.
   */
  static final class Sale extends CommandSupport {
    private static final int HOURS_MAX = 24 * 30;
    private static final int RATE_BITS = 192;

    @Option(
        names = "--from",
        paramLabel = "CHAIN",
        required = true,
        converter = ChainName.class,
        description = "The name or ID of the chain on which buyers pay.")
    private Long from = 0L;

    @Option(
        names = "--to",
        paramLabel = "CHAIN",
        required = true,
        converter = ChainName.class,
        description = "The name or ID of the chain on which they get gas.")
    private Long to = 0L;

    @Option(
        names = "--rate",
        paramLabel = "N",
        required = true,
        converter = Converters.NativeAmount.class,
        description =
            "The price of one native token of --to, in native tokens of --from, with your margin.")
    private BigDecimal rate = BigDecimal.ZERO;

    @Option(
        names = "--valid-hours",
        paramLabel = "N",
        description = "Hours until the rate expires and sales stop (default: ${DEFAULT-VALUE}).")
    private int hours = 24;

    RsmId source(ChainOptions files) throws IOException {
      require(!from.equals(to), "--from and --to name the same chain");
      return files.known(from);
    }

    RsmId destination(ChainOptions files) throws IOException {
      return files.known(to);
    }

    BigInteger rate() {
      BigInteger wei = Amounts.toWei(rate);
      require(
          wei.signum() > 0 && wei.bitLength() <= RATE_BITS,
          "--rate " + rate + " must be greater than 0, and fit in " + RATE_BITS + " bits");
      return wei;
    }

    Duration validity() {
      require(
          hours > 0 && hours <= HOURS_MAX,
          "--valid-hours " + hours + " is not between 1 and " + HOURS_MAX);
      return Duration.ofHours(hours);
    }
  }

  /** The options that cap a gas pool's amounts for one other chain, per purchase and per day. */
  static final class Caps extends CommandSupport {
    private static final int CAP_BITS = 128;

    @Option(
        names = "--purchase-max",
        paramLabel = "AMOUNT",
        required = true,
        converter = Converters.NativeAmount.class,
        description = "The cap of one purchase, in native tokens.")
    private BigDecimal purchase = BigDecimal.ZERO;

    @Option(
        names = "--daily-max",
        paramLabel = "AMOUNT",
        required = true,
        converter = Converters.NativeAmount.class,
        description =
            "The cap of each UTC day, in native tokens. Forgers or a stale rate can cost you this much a day.")
    private BigDecimal daily = BigDecimal.ZERO;

    PoolEnd.Caps parse() {
      require(
          purchase.compareTo(daily) <= 0,
          "--purchase-max " + purchase + " exceeds --daily-max " + daily);
      require(
          Amounts.toWei(daily).bitLength() <= CAP_BITS, "--daily-max " + daily + " is too large");
      return new PoolEnd.Caps(Amounts.toWei(purchase), Amounts.toWei(daily));
    }
  }
}
