package dev.mallard.cli.validator;

import dev.mallard.chain.spi.HealthCheck;
import dev.mallard.cli.common.CommandSupport;
import dev.mallard.cli.common.Converters;
import dev.mallard.config.input.Amounts;
import dev.mallard.operations.family.model.Plan;
import dev.mallard.operations.family.model.validator.BondPlan;
import dev.mallard.operations.family.model.validator.EpochOutlook;
import dev.mallard.operations.flow.validator.StakeLimitsText;
import dev.mallard.stake.registry.Endpoint;
import java.io.IOException;
import java.math.BigDecimal;
import java.math.BigInteger;
import java.nio.file.Path;
import java.util.Optional;
import java.util.function.Consumer;
import picocli.CommandLine.Option;

/**
 * The options and safety checks with which {@code validator join} and {@code validator setup}
 * register a node.
 */
final class JoinOptions extends CommandSupport {
  static final String UNUSED_KEY =
      "Confirm that the key was never used in another deployment on this chain, and skip searching"
          + " the chain's logs for it.";

  @Option(
      names = "--bond",
      paramLabel = "AMOUNT",
      converter = Converters.NativeAmount.class,
      description = "The total bond (default: the current bond, or else the registry's minimum).")
  private Optional<BigDecimal> bond = Optional.empty();

  @Option(
      names = "--fund",
      paramLabel = "AMOUNT",
      converter = Converters.NativeAmount.class,
      defaultValue = "0",
      description =
          "Top up the bridge key's account to this many native tokens. That account pays"
              + " for deliveries (default: ${DEFAULT-VALUE}).")
  private BigDecimal fund = BigDecimal.ZERO;

  @Option(names = "--unused-key", description = UNUSED_KEY)
  private boolean isUnused;

  BigDecimal fund() {
    return fund;
  }

  /**
   * Plans to register and fund the node's key, and fails if that is unsafe or the registry would
   * refuse it.
   */
  Plan plan(ValidatorContext context, Path config, Consumer<String> notes) throws IOException {
    context.chain().requireUsable(notes);
    for (HealthCheck check : context.node().chain().familyConfig().historyChecks()) {
      if (!check.ok()) {
        throw new IOException(check.component() + ": " + check.detail() + "; " + check.remedy());
      }
    }
    Endpoint endpoint =
        context
            .node()
            .net()
            .endpoint()
            .orElseThrow(() ->
                new IOException(
                    config + ": set net.endpoint, the address at which peers reach this node"));
    BigInteger allowed = allowedBond(context, wantedBond(context), notes);
    context.requireUnused(context.key().address(), isUnused);
    if (allowed.signum() > 0) {
      notes.accept(
          "A bond stays locked until the validator has left and its unbonding period has ended. Until then, it can be slashed if the bridge key signs a false or conflicting attestation.");
    }
    Plan registration = context.planner().planJoin(context.key(), endpoint, allowed);
    Plan funding =
        context.planner().planFunding(context.subject(), context.toUnits("--fund", fund));
    return registration.remaining().and(funding.remaining());
  }

  /**
   * Returns the total bond to request: {@code wanted}, or less if the StakeRegistry's cap on newly
   * bonded stake does not allow it all. In that case it prints an explanation. Throws if the cap
   * keeps the key from joining at all.
   */
  private BigInteger allowedBond(
      ValidatorContext context, BigInteger wanted, Consumer<String> notes) throws IOException {
    EpochOutlook outlook = context.membership().outlook();
    BondPlan plan = context.planner().bondPlan(outlook, wanted);
    EpochOutlook.Member own = outlook.member(context.key().address()).orElseThrow();
    if (wanted.compareTo(own.bonded()) < 0) {
      warnOfUnused(
          "below the current bond of "
              + context.currency().exact(own.bonded())
              + ", which cannot be lowered",
          "--bond");
    }
    new StakeLimitsText(outlook).explain(plan, own, wanted).forEach(notes);
    return plan instanceof BondPlan.Part part ? part.bond() : wanted;
  }

  private BigInteger wantedBond(ValidatorContext context) throws IOException {
    Optional<BigInteger> bondMin = context.chain().registry().bondMin();
    if (bondMin.isEmpty()) {
      if (bond.isPresent()) {
        throw new IOException(
            "--bond: validators of this chain have their weight in its consensus, and post no bond:"
                + " omit --bond");
      }
      return BigInteger.ZERO;
    }
    BigInteger minimum = bondMin.get();
    BigInteger given = bond.map(amount -> context.toUnits("--bond", amount)).orElse(minimum);
    if (given.compareTo(minimum) < 0) {
      throw new IOException(
          "--bond "
              + Amounts.format(given, context.currency().decimals())
              + " is below the registry's minimum bond, "
              + context.currency().exact(minimum));
    }
    return given;
  }
}
