package dev.mallard.family.validator;

import dev.mallard.family.chain.Plan;
import dev.mallard.keys.AccountKey;
import java.io.IOException;
import java.math.BigInteger;
import java.util.List;

/**
 * The fees that one chain holds for a validator of another, by the epochs of the validator's chain.
 */
public interface Earnings {
  /** Returns the newest epoch that the paying chain has adopted, or 0 if it is not connected. */
  long newestEpoch() throws IOException;

  /** Returns the fees of each epoch in {@code first..last} in which the key has any, in order. */
  List<EpochFees> read(long first, long last) throws IOException;

  /** Estimates the cost of claiming one epoch's fees, in the smallest unit. */
  BigInteger claimCost() throws IOException;

  /** Plans to pay the epochs' fees to the bridge key's account, at the expense of {@code from}. */
  Plan planClaim(AccountKey from, List<EpochFees> epochs) throws IOException;
}
