package dev.mallard.testnet.epochs;

import static dev.mallard.evm.client.ContractViews.callView;

import dev.mallard.contracts.StakeRegistry;
import dev.mallard.evm.client.ChainClient;
import dev.mallard.evm.client.TransactionPlan;
import dev.mallard.evm.client.Wallet;
import dev.mallard.evm.validator.OutlookReader;
import dev.mallard.evm.validator.Registration;
import dev.mallard.family.validator.EpochOutlook;
import dev.mallard.stake.BridgeAddress;
import dev.mallard.testnet.localnet.chain.StakingModule;
import dev.mallard.testnet.localnet.node.ValidatorKeys;
import dev.mallard.testnet.localnet.process.Await;
import dev.mallard.testnet.localnet.state.NetworkFolder;
import dev.mallard.testnet.localnet.state.NetworkState.Node;
import dev.mallard.testnet.localnet.state.NetworkState.Side;
import java.io.IOException;
import java.math.BigInteger;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Optional;

/**
 * Changes the validators of one chain in a running network. All bonds belong to the test account
 * that set up the chain. On a chain with a staking module, the validators' operators delegate in
 * the module instead.
 */
public final class ValidatorClient implements AutoCloseable {
  /**
   * The time allowed for an epoch to end, for all chains to adopt the next one, and for unbonding
   * to complete.
   */
  private static final Duration TIMEOUT = Duration.ofMinutes(3);

  private static final Duration POLL = Duration.ofMillis(500);
  private static final int OWNER = 0;

  /** The gas funds that the account of a new key receives, in wei. */
  private static final BigInteger GAS_FUNDS = BigInteger.TEN.pow(20);

  private final NetworkFolder folder;
  private final ChainClient chain;
  private final BridgeAddress address;
  private final StakeRegistry registry;

  /**
   * The folder that contains each chain node's home folder, with its operator's account; present
   * only if the chain has a staking module.
   */
  private final Optional<Path> homes;

  /** Connects to the chain that {@code side} describes. */
  public ValidatorClient(NetworkFolder folder, Side side) {
    this.folder = folder;
    this.chain = side.client();
    this.address = BridgeAddress.fromHex(side.deployed().registry());
    this.registry = chain.load(StakeRegistry::load, address.toHex());
    this.homes = side.chainNodes().getFirst().home().map(Path::getParent);
  }

  /**
   * Converts a stake from wei to the unit of the {@code --stakes} option, which is one unit of
   * voting power on a chain with a staking module, and otherwise one wei.
   */
  BigInteger units(BigInteger wei) {
    return homes.isPresent() ? wei.divide(StakingModule.WEI_PER_VOTING_POWER) : wei;
  }

  /** Returns the current validator set, and the pending changes that the next epoch would apply. */
  public EpochOutlook outlook() throws IOException {
    return OutlookReader.read(address, chain, Optional.empty());
  }

  /** Returns the registry's record of a node's validator, or empty if it has no bond. */
  static Optional<EpochOutlook.Member> member(EpochOutlook outlook, Node node) {
    return outlook.member(BridgeAddress.fromHex(node.key()));
  }

  /**
   * Sets a validator's stake, waiting for unbonding if necessary. A bond can only be withdrawn in
   * full, so a validator lowers its bond by leaving and rejoining. With a staking module, the
   * validator's operator undelegates the difference instead.
   *
   * @param stake the new stake in the units of {@code --stakes}; 0 to leave
   * @throws IOException if the bond cannot be withdrawn in time; calling again resumes the change
   */
  public void change(Node node, BigInteger stake) throws IOException {
    BigInteger bonded = units(registration(node).bonded());
    boolean leaves = stake.compareTo(bonded) < 0 && (homes.isEmpty() || stake.signum() == 0);
    if (leaves) {
      leave(node);
    }
    if (stake.signum() == 0) {
      return;
    }
    if (leaves && !Await.until(TIMEOUT, POLL, () -> endEpochAndWithdraw(node))) {
      throw new IOException(
          node.name()
              + " has left, but its unbonding period has not ended after "
              + TIMEOUT.toMinutes()
              + " minutes; "
              + outlook().obstacle().orElse("another chain has not adopted the new epoch"));
    }
    join(node, stake);
  }

  private boolean endEpochAndWithdraw(Node node) throws IOException {
    endEpoch();
    return withdrawBond(node);
  }

  /** Funds the account that pays for a node's transactions. */
  public void fund(Node node) throws IOException {
    fund(BridgeAddress.fromHex(node.key()), GAS_FUNDS);
  }

  private void fund(BridgeAddress account, BigInteger wei) throws IOException {
    execute(new Registration(address, Wallet.open(chain, OWNER), account).planFunding(wei));
  }

  /**
   * Raises a validator's bond to the given total, in the units of {@code --stakes}, and registers
   * its node's endpoint. With a staking module, it sets the operator's delegation to that total.
   */
  public void join(Node node, BigInteger stake) throws IOException {
    if (homes.isPresent()) {
      StakingModule operator = operator(node, homes.get());
      BigInteger wei = stake.multiply(StakingModule.WEI_PER_VOTING_POWER);
      fund(operator.address(), wei.add(GAS_FUNDS));
      operator.setBonded(wei);
      if (!Await.until(TIMEOUT, POLL, () -> isStakeRecorded(node, wei))) {
        throw new IOException("the StakeRegistry has not recorded that " + wei + " wei are bonded");
      }
      return;
    }
    register(node, stake);
  }

  private void register(Node node, BigInteger bond) throws IOException {
    ValidatorKeys keys = ValidatorKeys.load(folder.node(node.name()));

    execute(registration(node).planJoin(keys.bridge(), node.endpoint(), bond));
  }

  /**
   * Registers the validator again, so that the StakeRegistry reads its stake from the staking
   * module, and returns whether the recorded stake now equals {@code wei}. Callers retry, because
   * the registry requires a minimum time between two increases.
   */
  private boolean isStakeRecorded(Node node, BigInteger wei) throws IOException {
    register(node, BigInteger.ZERO);
    return registration(node).bonded().equals(wei);
  }

  /** Adds the given stake, in the units of {@code --stakes}, to a validator's bond. */
  public void add(Node node, BigInteger stake) throws IOException {
    join(node, units(registration(node).bonded()).add(stake));
  }

  /** Moves a validator's bond to the key of another node, whose account must already be funded. */
  public void replaceKey(Node old, Node next) throws IOException {
    ValidatorKeys keys = ValidatorKeys.load(folder.node(next.name()));
    execute(registration(old).planKeyRotation(keys.bridge()));
    join(next, units(registration(next).bonded()));
  }

  /** Removes a validator from the set as of the next epoch. */
  public void leave(Node node) throws IOException {
    execute(registration(node).planLeave());
  }

  /**
   * Withdraws the bond of an exited validator. Returns false if its unbonding period has not ended.
   */
  public boolean withdrawBond(Node node) throws IOException {
    EpochOutlook outlook = outlook();
    Optional<EpochOutlook.Member> member = member(outlook, node);
    if (member.isPresent()
        && member.get().unbondsAt().filter(free -> !free.isAfter(outlook.now())).isEmpty()) {
      return false;
    }
    execute(registration(node).planWithdrawal());
    return true;
  }

  /**
   * Ends the epoch if the registry allows it. Nodes also end epochs, so losing that race is not an
   * error.
   */
  public void endEpoch() throws IOException {
    String end = registry.endEpoch().encodeFunctionCall();
    if (chain.revertReason(address.toHex(), end).isEmpty()) {
      try {
        chain.transact(Wallet.open(chain, OWNER), address.toHex(), BigInteger.ZERO, end);
      } catch (IOException failure) {
        if (chain.revertReason(address.toHex(), end).isEmpty()) {
          throw failure;
        }
      }
    }
  }

  /**
   * Returns the registration of a node's key. The owner's wallet is opened on every call, because
   * other clients may send from the same account.
   */
  private Registration registration(Node node) throws IOException {
    Wallet owner =
        homes.isPresent() ? operator(node, homes.get()).wallet() : Wallet.open(chain, OWNER);
    return new Registration(address, owner, BridgeAddress.fromHex(node.key()));
  }

  /**
   * Returns a staking module client for the operator account that registered the node's key. If the
   * key is not registered, it uses the operator of the chain node that has the node's index.
   */
  private StakingModule operator(Node node, Path parent) throws IOException {
    BridgeAddress owner = BridgeAddress.fromHex(callView(registry.ownerOf(node.key())));
    if (owner.equals(BridgeAddress.ZERO)) {
      return StakingModule.open(chain, parent.resolve("node" + node.index()));
    }
    for (int index = 0; Files.exists(parent.resolve("node" + index)); index++) {
      StakingModule operator = StakingModule.open(chain, parent.resolve("node" + index));
      if (operator.address().equals(owner)) {
        return operator;
      }
    }
    throw new IOException("no operator of this network has registered the key of " + node.name());
  }

  private static void execute(TransactionPlan plan) throws IOException {
    plan.remaining().execute(step -> {});
  }

  @Override
  public void close() {
    chain.close();
  }
}
