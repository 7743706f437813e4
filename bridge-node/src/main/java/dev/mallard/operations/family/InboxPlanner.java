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

  /** Fails with the reason if a ledger with these validators cannot be connected. */
  void requireLedger(NamedTable ledger) throws IOException;

  /** Plans all steps that connect a ledger, whose validator set cannot be verified. */
  Plan connectLedger(NamedTable ledger, BigInteger weiPerGas) throws IOException;

  /**
   * Plans the replacement of a trusted set after its notice ([EPOCH-8]), by the current set of the
   * remote chain. Fails with the reason if that is unsafe, or the chain would refuse it.
   *
   * @param proofs the watchers' standing proofs about the stream from the remote chain
   * @param acceptsUnchecked whether a stream may pass that cannot be compared with its source
   */
  Plan replaceSet(
      Chains chains, ChainDescriptor remote, List<StandingProof> proofs, boolean acceptsUnchecked)
      throws IOException;

  /**
   * Returns a plan after which the target has its outcome.
   *
   * @throws IOException if the Inbox would refuse the first transaction, or no node supplies one of
   *     the bundles
   */
  Plan deliver(SelfDelivery delivery) throws IOException;

  /**
   * Returns the open claims, and the refunds whose answer the Inbox keeps.
   *
   * @param only restricts the result to one transfer, which either chain may have sent
   */
  List<Claimable> claims(ClaimStreams streams, Optional<TransferEntry> only) throws IOException;

  /**
   * Returns the claim of an outgoing message whose payload may be too long for an answer ([AVM-4]).
   */
  Claimable messageClaim(MessageId id, int answeredBytesMax) throws IOException;

  /**
   * Returns the retry of the entry that the Inbox keeps for a message, if any: the failed message
   * itself on its destination, and the response on its source.
   */
  Optional<Retry> retry(MessageId message, EntryLog incoming) throws IOException;
}
