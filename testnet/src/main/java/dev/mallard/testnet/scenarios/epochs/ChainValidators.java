package dev.mallard.testnet.scenarios.epochs;

import dev.mallard.operations.family.model.validator.EpochOutlook;
import dev.mallard.stake.BridgeAddress;
import dev.mallard.testnet.harness.process.Await;
import dev.mallard.testnet.harness.state.NetworkFolder;
import dev.mallard.testnet.harness.state.NetworkState.Node;
import dev.mallard.testnet.harness.state.NetworkState.Side;
import java.io.IOException;
import java.math.BigInteger;
import java.time.Duration;
import java.util.Optional;

/** Changes the validators of one chain in a running network, whatever its family. */
public abstract class ChainValidators implements AutoCloseable {
  /**
   * The time allowed for an epoch to end, for all other chains to accept the next validator set,
   * and for unbonding to complete.
   */
  static final Duration TIMEOUT = Duration.ofMinutes(3);

  static final Duration POLL = Duration.ofMillis(500);

  private final boolean hasStakingModule;

  ChainValidators(Side side) {
    this.hasStakingModule = side.hasStakingModule();
  }

  /** Connects to the chain that {@code side} describes. */
  public static ChainValidators open(NetworkFolder folder, Side side) throws IOException {
    if (side.isBesu()) {
      return new QbftValidatorClient(folder, side);
    }
    return side.isAlgorand()
        ? new AlgorandValidatorClient(folder, side)
        : new ValidatorClient(folder, side);
  }

  /** Returns the current validator set, and the pending changes that the next epoch would apply. */
  public abstract EpochOutlook outlook() throws IOException;

  /** Returns the registry's record of a node's validator, or empty if it has no bond. */
  static Optional<EpochOutlook.Member> member(EpochOutlook outlook, Node node) {
    return outlook.member(BridgeAddress.fromHex(node.key()));
  }

  /** Returns whether a validator has a bond that it cannot withdraw yet. */
  final boolean isLocked(Node node) throws IOException {
    EpochOutlook outlook = outlook();
    Optional<EpochOutlook.Member> member = member(outlook, node);
    return member.isPresent()
        && member.get().unbondsAt().filter(free -> !free.isAfter(outlook.now())).isEmpty();
  }

  /** Converts a stake from the chain's smallest unit to that of {@code --stakes}. */
  abstract BigInteger units(BigInteger stake);

  /** Returns a validator's bond, in the units of {@code --stakes}. */
  abstract BigInteger bonded(Node node) throws IOException;

  /**
   * Sets a validator's stake, waiting for unbonding if necessary. A bond can only be withdrawn in
   * full, so a validator lowers its bond by leaving and rejoining. With a staking module, the
   * validator's operator undelegates the difference instead.
   *
   * @param stake the new stake in the units of {@code --stakes}; 0 to leave
   * @throws IOException if the bond cannot be withdrawn in time; calling again resumes the change
   */
  public final void change(Node node, BigInteger stake) throws IOException {
    BigInteger bonded = bonded(node);
    boolean leaves = stake.compareTo(bonded) < 0 && (!hasStakingModule || stake.signum() == 0);
    if (leaves) {
      leave(node);
    }
    if (stake.signum() == 0) {
      return;
    }
    if ((leaves || needsNewBond(node))
        && !Await.until(TIMEOUT, POLL, () -> endEpochAndWithdraw(node))) {
      throw new IOException(
          node.name()
              + " has left, but its unbonding period has not ended after "
              + TIMEOUT.toMinutes()
              + " minutes; "
              + outlook().obstacle().orElse("another chain has not adopted the new epoch"));
    }
    join(node, stake);
  }

  /** Returns whether a validator has left, and must withdraw its bond before it can join again. */
  boolean needsNewBond(Node node) throws IOException {
    return false;
  }

  private boolean endEpochAndWithdraw(Node node) throws IOException {
    endEpoch();
    return withdrawBond(node);
  }

  /** Adds the given stake, in the units of {@code --stakes}, to a validator's bond. */
  public final void add(Node node, BigInteger stake) throws IOException {
    join(node, bonded(node).add(stake));
  }

  /** Funds the account that pays for a node's transactions. */
  public abstract void fund(Node node) throws IOException;

  /**
   * Raises a validator's bond to the given total, in the units of {@code --stakes}, and registers
   * its node's endpoint. With a staking module, it sets the operator's delegation to that total.
   */
  public abstract void join(Node node, BigInteger stake) throws IOException;

  /** Moves a validator's bond to the key of another node, whose account must already be funded. */
  public abstract void replaceKey(Node old, Node next) throws IOException;

  /** Removes a validator from the set as of the next epoch. */
  public abstract void leave(Node node) throws IOException;

  /**
   * Withdraws the bond of an exited validator. Returns false if its unbonding period has not ended.
   */
  public abstract boolean withdrawBond(Node node) throws IOException;

  /**
   * Ends the epoch if the registry allows it. Nodes also end epochs, so losing that race is not an
   * error.
   */
  public abstract void endEpoch() throws IOException;

  @Override
  public abstract void close();
}
