package dev.mallard.cli.validator;

import dev.mallard.config.NodeConfig;
import dev.mallard.config.input.Amounts;
import dev.mallard.keys.AccountKey;
import dev.mallard.operations.family.Deployment;
import dev.mallard.operations.family.Family;
import dev.mallard.operations.family.Planner;
import dev.mallard.operations.family.RegistryPlanner;
import dev.mallard.operations.family.chain.Currency;
import dev.mallard.operations.family.model.account.AccountAddress;
import dev.mallard.operations.family.model.account.KeyBalance;
import dev.mallard.operations.family.model.traits.FamilyTexts.Feature;
import dev.mallard.operations.family.model.validator.EpochOutlook;
import dev.mallard.operations.family.model.validator.KeyStatus;
import dev.mallard.operations.flow.validator.Membership;
import dev.mallard.operations.flow.validator.ValidatorText;
import dev.mallard.picsou.internal.sign.BridgeSigner;
import dev.mallard.stake.BridgeAddress;
import java.io.IOException;
import java.math.BigDecimal;
import java.math.BigInteger;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import picocli.CommandLine;
import picocli.CommandLine.ParameterException;

/**
 * A node's configuration and bridge key, a connection to its chain's registry, and the membership
 * that a command changes.
 *
 * @param subject the bridge key that the planner manages
 */
record ValidatorContext(
    CommandLine command,
    NodeConfig node,
    Deployment chain,
    RegistryPlanner planner,
    BridgeAddress subject,
    BridgeSigner key) {
  /** Throws a usage error if a given option needs a feature that this kind of chain lacks. */
  static void requireFeatures(CommandLine command, Family family) {
    for (var option :
        List.of(
            Map.entry("--new-key", Feature.KEY_ROTATION),
            Map.entry("--authorization", Feature.AUTHORIZATIONS),
            Map.entry("--unused-key", Feature.KEY_REUSE_SEARCH))) {
      Optional<String> unsupported = family.traits().texts().whyUnsupported(option.getValue());
      if (command.getParseResult().hasMatchedOption(option.getKey()) && unsupported.isPresent()) {
        throw new ParameterException(command, option.getKey() + ": " + unsupported.get());
      }
    }
  }

  /**
   * Returns the planner for the transactions of a bond's owner, or fails with the reason why that
   * key has no account on the chain.
   */
  static Planner plannerOf(Deployment chain, AccountKey owner) throws IOException {
    AccountAddress _ = chain.family().requireAccountOf(owner);
    return chain.as(owner);
  }

  Currency currency() {
    return chain.file().currency();
  }

  Membership membership() {
    return new Membership(chain, planner, subject);
  }

  /**
   * Throws if the key was used in another bridge deployment on this chain, and either deployment
   * uses version 1 attestations. An honest attestation for one could then get the key slashed in
   * the other. If this deployment uses them, it also throws when the search for earlier use is
   * incomplete. Skips the check if the key is already registered, or the user has declared it
   * unused.
   */
  void requireUnused(BridgeAddress candidate, boolean isDeclaredUnused) throws IOException {
    if (!isDeclaredUnused) {
      planner.requireUnused(candidate, command.getErr()::println);
    }
  }

  BigInteger toUnits(String option, BigDecimal amount) {
    try {
      return Amounts.units(amount, currency().decimals());
    } catch (IllegalArgumentException invalid) {
      throw new ParameterException(
          command, option + " " + amount.toPlainString() + ": " + invalid.getMessage(), invalid);
    }
  }

  /** Returns the membership's state, and what the node's operator should do. */
  List<String> advice(EpochOutlook outlook) throws IOException {
    if (!subject.equals(key.address())) {
      return new ValidatorText(outlook).adviceWithoutNode(subject);
    }
    return planner.hasUnrecordedLoss()
        ? List.of(
            "The node of " + subject().toHex() + " will be left out: " + KeyStatus.LOST_STAKE + ".",
            "Keep it running until `mallard validator status` says that it may be stopped.")
        : new ValidatorText(outlook).advice(subject, HeldBundles.count(node, subject, outlook));
  }

  String describeBalance() throws IOException {
    KeyBalance balance = chain.registry().balance(subject());
    String account = chain.family().traits().notation().account(subject());
    return "Its deliveries are paid by its account"
        + (account.equals(subject().toHex()) ? "" : " " + account)
        + (", which has " + currency().balance(balance.spendable()))
        + (balance.locked().signum() > 0
            ? " above its minimum balance of " + currency().exact(balance.locked())
            : "")
        + (balance.lacksFunds() ? ": send it some, or run this again with --fund 1." : ".");
  }
}
