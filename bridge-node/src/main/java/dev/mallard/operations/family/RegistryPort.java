package dev.mallard.operations.family;

import dev.mallard.chain.ledger.NamedTable;
import dev.mallard.operations.family.model.account.KeyBalance;
import dev.mallard.operations.family.model.connect.Candidates;
import dev.mallard.operations.family.model.guide.StakeCoverage;
import dev.mallard.operations.family.model.guide.StakeSource;
import dev.mallard.operations.family.model.trust.TrustedSet;
import dev.mallard.operations.family.model.validator.EpochOutlook;
import dev.mallard.operations.family.model.validator.KeyStatus;
import dev.mallard.stake.BridgeAddress;
import dev.mallard.stake.StakeTable;
import java.io.IOException;
import java.math.BigInteger;
import java.util.List;
import java.util.Optional;
import java.util.Set;

/** Reads the StakeRegistry of a {@link Deployment}. */
public interface RegistryPort {
  /** Returns the current epoch, or zero before the first. */
  BigInteger epoch() throws IOException;

  /** Returns the current validator set at the newest finalized block, and fails if it has none. */
  StakeTable finalSet() throws IOException;

  /** Returns an epoch's validator set, unless it has not begun, or has expired and was deleted. */
  Optional<NamedTable> validatorSet(BigInteger epoch) throws IOException;

  /** Returns how much of the stake in one of this chain's validator sets is already slashed. */
  BigInteger slashed(TrustedSet set) throws IOException;

  /**
   * Returns lines that tell the user what kind of stake backs the validator set, not counting the
   * excluded candidates.
   */
  List<String> describeStake(Set<BridgeAddress> excluded) throws IOException;

  KeyStatus status(BridgeAddress key) throws IOException;

  /**
   * Reads the validators that have registered for the first epoch, if no epoch has begun. Fails if
   * they are too few to begin that epoch.
   *
   * @param admitted the only keys to include; empty for all
   */
  Candidates candidates(Set<BridgeAddress> excluded, Set<BridgeAddress> admitted)
      throws IOException;

  /**
   * Reads the validator set and its pending changes.
   *
   * @param own a key to include among the members even if the registry does not know it
   */
  EpochOutlook outlook(Optional<BridgeAddress> own) throws IOException;

  /**
   * Returns the minimum bond, or empty if a staking module holds the stake, so that the bridge
   * cannot slash it.
   */
  Optional<BigInteger> bondMin() throws IOException;

  /** Reads the balance from which a key's node pays for its transactions. */
  KeyBalance balance(BridgeAddress key) throws IOException;

  /**
   * Reads the share of the chain's stake that runs a bridge node, and fails if the newest block is
   * before {@code blockMin}. A registry that counts only bonds has nothing to read.
   */
  default StakeCoverage coverage(long blockMin) throws IOException {
    return new StakeCoverage(StakeSource.BONDS, Optional.empty());
  }
}
