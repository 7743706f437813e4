package dev.mallard.testnet.sim.chain;

import dev.mallard.certify.CertificateVerifier;
import dev.mallard.chain.Accumulator;

/**
 * How the contracts of a chain behave towards one other chain, replaceable by mutants.
 *
 * @param rules of the Inbox
 * @param application that dapps use
 * @param accumulator of Outbox and Inbox; best one {@link RememberedAccumulator} for a whole run
 */
public record ContractLogic(InboxRules rules, Transfers application, Accumulator accumulator) {

  /** As they should be, with certificates judged by the node's own verifier. */
  public static ContractLogic of(CertificateVerifier verifier, Accumulator accumulator) {
    return new ContractLogic(verifier::isValid, new Transfers(), accumulator);
  }

  /** With other rules. */
  public ContractLogic with(InboxRules other) {
    return new ContractLogic(other, application, accumulator);
  }

  /** With another application. */
  public ContractLogic with(Transfers other) {
    return new ContractLogic(rules, other, accumulator);
  }
}
