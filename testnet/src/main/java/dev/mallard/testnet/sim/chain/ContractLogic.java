package dev.mallard.testnet.sim.chain;

import dev.mallard.chain.Accumulator;
import dev.mallard.picsou.internal.certify.CertificateVerifier;

/**
 * The behaviour of a chain's contracts towards one remote chain. Mutants replace its parts.
 *
 * @param rules the Inbox's checks on a delivery
 * @param application the application that sends and receives the messages
 * @param accumulator the accumulator of the Outbox and the Inbox; for speed, share one {@link
 *     CachingAccumulator} across a run
 */
public record ContractLogic(
    InboxRules rules, TransferApplication application, Accumulator accumulator) {

  /** Returns the correct behaviour, with certificates checked by the node's own verifier. */
  public static ContractLogic of(CertificateVerifier verifier, Accumulator accumulator) {
    return new ContractLogic(verifier::isValid, new TransferApplication(), accumulator);
  }

  /** Returns a copy with the given Inbox rules. */
  public ContractLogic with(InboxRules other) {
    return new ContractLogic(other, application, accumulator);
  }

  /** Returns a copy with the given application. */
  public ContractLogic with(TransferApplication other) {
    return new ContractLogic(rules, other, accumulator);
  }
}
