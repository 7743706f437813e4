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

  /**
   * Plans to set the first price of messages to a chain. The plan is empty on a family where
   * opening the stream sets the price.
   */
  Plan setFirstPrice(Deployment remote, BigInteger weiPerGas) throws IOException;

  /**
   * Plans to announce the replacement of a remote validator set, or to withdraw the announcement.
   * The announcement starts the waiting period that must precede the replacement ([EPOCH-8]). Fails
   * with the reason if the chain would refuse it.
   */
  Plan setAnnounced(RsmId remote, boolean announces) throws IOException;

  /**
   * Plans to pay the fees that another chain's validator has earned in the given epochs to the
   * account of its bridge key.
   */
  Plan claimFees(RsmId validatorChain, BridgeAddress key, List<EpochFees> epochs)
      throws IOException;

  /**
   * Returns the administrator's call that makes one price change of a {@link PriceSchedule}, which
   * was computed from the given terms.
   *
   * @param findsCompeting whether to search for other council proposals for this price, which may
   *     take many requests
   */
  PriceCall changePrice(
      ChainDescriptor destination,
      PriceTerms terms,
      PriceSchedule.Step step,
      boolean findsCompeting)
      throws IOException;

  /**
   * Plans to tell an incoming transfer's source that its payout was cancelled, if the Outbox has
   * postponed that report.
   */
  default Optional<Claimable> sendCancellation(TransferEntry transfer) throws IOException {
    return Optional.empty();
  }
}
