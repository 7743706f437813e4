package dev.mallard.operations.family;

import dev.mallard.operations.family.chain.ChainDescriptor;
import dev.mallard.operations.family.model.Plan;
import dev.mallard.operations.family.model.claim.Claimable;
import dev.mallard.operations.family.model.claim.TransferEntry;
import dev.mallard.operations.family.model.price.PriceCall;
import dev.mallard.operations.family.model.price.PriceSchedule;
import dev.mallard.operations.family.model.price.PriceTerms;
import dev.mallard.operations.family.model.validator.EpochFees;
import dev.mallard.stake.BridgeAddress;
import dev.mallard.stake.RsmId;
import java.io.IOException;
import java.math.BigInteger;
import java.util.List;
import java.util.Optional;

/** Plans one key's calls of the Outbox, and sends nothing. */
public interface OutboxPlanner {
  /** Plans the opening of the stream to a chain, which need not have an epoch yet. */
  Plan open(Deployment remote, BigInteger weiPerGas) throws IOException;

  /** Plans the price of messages, unless opening the stream sets it. */
  Plan setFirstPrice(Deployment remote, BigInteger weiPerGas) throws IOException;

  /**
   * Plans to announce the replacement of a remote validator set, which starts its notice
   * ([EPOCH-8]), or to withdraw the announcement. Fails with the reason if the chain would refuse
   * it.
   */
  Plan setAnnounced(RsmId remote, boolean announces) throws IOException;

  /** Plans to pay the epochs' fees to the bridge key's account. */
  Plan claimFees(RsmId validatorChain, BridgeAddress key, List<EpochFees> epochs)
      throws IOException;

  /**
   * Returns the administrator's call for a step that was scheduled from the given terms.
   *
   * @param findsCompeting whether to search for competing proposals, which may take many requests
   */
  PriceCall changePrice(
      ChainDescriptor destination,
      PriceTerms terms,
      PriceSchedule.Step step,
      boolean findsCompeting)
      throws IOException;

  /** Plans to send the cancellation of an incoming transfer, if that was deferred. */
  default Optional<Claimable> sendCancellation(TransferEntry transfer) throws IOException {
    return Optional.empty();
  }
}
