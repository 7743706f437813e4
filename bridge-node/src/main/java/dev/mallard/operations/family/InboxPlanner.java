package dev.mallard.operations.family;

import dev.mallard.chain.MessageId;
import dev.mallard.chain.ledger.NamedTable;
import dev.mallard.operations.family.chain.ChainDescriptor;
import dev.mallard.operations.family.model.Plan;
import dev.mallard.operations.family.model.claim.ClaimStreams;
import dev.mallard.operations.family.model.claim.Claimable;
import dev.mallard.operations.family.model.claim.EntryLog;
import dev.mallard.operations.family.model.claim.Retry;
import dev.mallard.operations.family.model.claim.TransferEntry;
import dev.mallard.operations.family.model.connect.FirstSet;
import dev.mallard.operations.family.model.deliver.SelfDelivery;
import dev.mallard.operations.family.model.stream.StandingProof;
import java.io.IOException;
import java.math.BigInteger;
import java.util.List;
import java.util.Optional;

/** Plans one key's calls of the Inbox, and sends nothing. */
public interface InboxPlanner {
  /** Plans the registration of a chain's first validator set. */
  Plan register(Deployment remote, FirstSet set) throws IOException;

  /**
   * Fails with the reason if a ledger with these validators cannot be connected. A ledger is a log
   * that replaces the contracts in a system such as etcd.
   */
  void requireLedger(NamedTable ledger) throws IOException;

  /**
   * Plans all steps that connect a ledger, which is a system without contracts such as etcd. A
   * ledger's validator set cannot be verified.
   */
  Plan connectLedger(NamedTable ledger, BigInteger weiPerGas) throws IOException;

  /**
   * Plans to replace the validator set that the Inbox trusts by the current set of the remote
   * chain, once the waiting period after the announcement has passed ([EPOCH-8]). Fails with the
   * reason if that is unsafe, or the chain would refuse it.
   *
   * @param proofs the watchers' proofs of a forgery on the stream from the remote chain that are
   *     still in force
   * @param acceptsUnchecked whether to go on even if the stream cannot be compared with its source
   */
  Plan replaceSet(
      Chains chains, ChainDescriptor remote, List<StandingProof> proofs, boolean acceptsUnchecked)
      throws IOException;

  /**
   * Plans to deliver a stream's entries from this account, until the delivery's target message has
   * its outcome.
   *
   * @throws IOException if the Inbox would refuse the first transaction, or no node supplies one of
   *     the bundles
   */
  Plan deliver(SelfDelivery delivery) throws IOException;

  /**
   * Returns the refunds that need a further transaction: those of transfers whose payout was
   * cancelled, and those whose receipt the Inbox has stored for a retry.
   *
   * @param only restricts the result to one transfer, which either chain may have sent
   */
  List<Claimable> claims(ClaimStreams streams, Optional<TransferEntry> only) throws IOException;

  /**
   * Returns the transaction that tells an outgoing message's sender of the message's failure, or
   * why it cannot be sent. It is needed if the payload is too long for a receipt to repeat
   * ([AVM-4]).
   */
  Claimable messageClaim(MessageId id, int answeredBytesMax) throws IOException;

  /**
   * Returns the retry of a failed entry that the Inbox has stored for a message, if there is one.
   * On the message's destination, that entry is the message itself. On its source, it is the
   * response.
   */
  Optional<Retry> retry(MessageId message, EntryLog incoming) throws IOException;
}
