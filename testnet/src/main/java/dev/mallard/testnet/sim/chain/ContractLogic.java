package dev.mallard.testnet.sim.chain;

import dev.mallard.certify.SignatureScheme;
import dev.mallard.chain.Accumulator;
import dev.mallard.stake.BridgeAddress;
import dev.mallard.stake.RsmId;
import dev.mallard.stake.StakeTables;

/**
 * How the contracts of a chain behave towards one other chain, replaceable by mutants.
 *
 * @param rules of the Inbox
 * @param application that dapps use
 * @param accumulator of Outbox and Inbox; best one {@link RememberedAccumulator} for a whole run
 */
public record ContractLogic(InboxRules rules, Application application, Accumulator accumulator) {

  /** As they should be, for the chain {@code id} with an Inbox there. */
  public static ContractLogic of(
      RsmId id,
      BridgeAddress inbox,
      StakeTables source,
      SignatureScheme scheme,
      Accumulator accumulator) {
    return new ContractLogic(
        new ContractRules(id, inbox, source, scheme), new Transfers(), accumulator);
  }

  /** With other rules. */
  public ContractLogic with(InboxRules other) {
    return new ContractLogic(other, application, accumulator);
  }

  /** With another application. */
  public ContractLogic with(Application other) {
    return new ContractLogic(rules, other, accumulator);
  }
}
