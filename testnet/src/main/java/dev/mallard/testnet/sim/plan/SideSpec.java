package dev.mallard.testnet.sim.plan;

import dev.mallard.stake.FaultModel;
import dev.mallard.stake.Stake;
import dev.mallard.stake.StakeTable;
import java.math.BigInteger;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.function.Function;
import java.util.stream.IntStream;

/**
 * Parses validator sets from the command line. Stakes are written as {@code
 * 40,30,20,10/25,25,25,25}, with a slash between chains. The fault model, given once or for each
 * chain, is {@code bft}, {@code cft}, or u and r as in {@code 33:10}.
 */
public final class SideSpec {
  /** The maximum number of chains in a run. */
  public static final int SIDES_MAX = 4;

  /** The maximum number of replicas that can be specified for one chain. */
  public static final int REPLICAS_MAX = 31;

  private static final String STAKES_REMEDY =
      "; write whole numbers, as in 40,30,20,10/25,25,25,25";
  private static final String MODELS_REMEDY =
      "; write bft, cft or U:R, for all sides or for each, as in bft/33:10";

  private SideSpec() {}

  /**
   * Returns the validator set of each chain.
   *
   * @param models one fault model for each chain, or a single model for all chains
   * @throws IllegalArgumentException if a value is invalid; the message names it and the allowed
   *     values
   */
  public static List<StakeTable> parse(String stakes, String models) {
    String[] sides = stakes.split("/", -1);
    if (sides.length < 2 || sides.length > SIDES_MAX) {
      throw invalid(
          "--stakes '%s' has %d sides, not 2 to %d%s",
          stakes, sides.length, SIDES_MAX, STAKES_REMEDY);
    }
    String[] faults = models.split("/", -1);
    if (faults.length != 1 && faults.length != sides.length) {
      throw invalid(
          "--models '%s' is for %d sides, and --stakes has %d%s",
          models, faults.length, sides.length, MODELS_REMEDY);
    }
    return IntStream.range(0, sides.length)
        .mapToObj(side -> table(side + 1L, sides[side], faults[side % faults.length]))
        .toList();
  }

  private static StakeTable table(long rsm, String stakes, String model) {
    List<Stake> parsed = new ArrayList<>();
    for (String item : stakes.split(",", -1)) {
      parsed.add(new Stake(number("--stakes", item, STAKES_REMEDY)));
    }
    if (parsed.size() > REPLICAS_MAX) {
      throw invalid(
          "--stakes: %d replicas on one side; the maximum is %d; use --scale for larger sets",
          parsed.size(), REPLICAS_MAX);
    }
    BigInteger sum = parsed.stream().map(Stake::units).reduce(BigInteger.ZERO, BigInteger::add);
    if (sum.signum() == 0 || sum.bitLength() > 255) {
      throw invalid("--stakes '%s': the total must be above zero and below 2^255", stakes);
    }
    return SimPlan.newTable(rsm, parsed, total -> checkedModel(stakes, model, total));
  }

  private static FaultModel checkedModel(String stakes, String model, Stake total) {
    Function<Stake, FaultModel> parsed = parseModel(model);
    try {
      FaultModel faults = parsed.apply(total);
      faults.requireFor(total);
      return faults;
    } catch (IllegalArgumentException invalid) {
      throw new IllegalArgumentException(
          "--models '" + model + "' with --stakes '" + stakes + "': " + invalid.getMessage(),
          invalid);
    }
  }

  private static Function<Stake, FaultModel> parseModel(String text) {
    if (text.equals("bft")) {
      return FaultModel::bft;
    }
    if (text.equals("cft")) {
      return FaultModel::cft;
    }
    String[] parts = text.split(":", -1);
    if (parts.length != 2) {
      throw new IllegalArgumentException(
          "--models: '" + text + "' is not a fault model" + MODELS_REMEDY);
    }
    BigInteger u = number("--models", parts[0], MODELS_REMEDY);
    BigInteger r = number("--models", parts[1], MODELS_REMEDY);
    return _ -> new FaultModel(new Stake(u), new Stake(r));
  }

  private static BigInteger number(String option, String text, String remedy) {
    if (text.trim().matches("[0-9]{77,}")) {
      throw new IllegalArgumentException(option + ": '" + text + "' has more than 76 digits");
    }
    if (!text.trim().matches("[0-9]{1,76}")) {
      throw new IllegalArgumentException(option + ": '" + text + "' is not a number" + remedy);
    }
    return new BigInteger(text.trim());
  }

  // Error Prone asks for @FormatMethod here, but that annotation is not on the class path.
  @SuppressWarnings("AnnotateFormatMethod")
  private static IllegalArgumentException invalid(String format, Object... values) {
    return new IllegalArgumentException(String.format(Locale.ROOT, format, values));
  }
}
