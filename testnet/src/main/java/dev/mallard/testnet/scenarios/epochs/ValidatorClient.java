package dev.mallard.testnet.scenarios.epochs;

import static dev.mallard.testnet.harness.Wrappers.callView;

import dev.mallard.contracts.StakeRegistry;
import dev.mallard.keys.UnrecordedKey;
import dev.mallard.operations.evm.client.ChainClient;
import dev.mallard.operations.evm.client.Wallet;
import dev.mallard.operations.evm.validator.Operator;
import dev.mallard.operations.evm.validator.OutlookReader;
import dev.mallard.operations.evm.validator.Registration;
import dev.mallard.operations.family.model.Plan;
import dev.mallard.operations.family.model.validator.EpochOutlook;
import dev.mallard.operations.flow.send.EarlierRuns;
import dev.mallard.operations.flow.send.Unrecorded;
import dev.mallard.stake.BridgeAddress;
import dev.mallard.testnet.harness.chain.StakingModule;
import dev.mallard.testnet.harness.node.ValidatorKeys;
import dev.mallard.testnet.harness.process.Await;
import dev.mallard.testnet.harness.state.NetworkFolder;
import dev.mallard.testnet.harness.state.NetworkState.Node;
import dev.mallard.testnet.harness.state.NetworkState.Side;
import java.io.IOException;
import java.math.BigInteger;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Optional;

/**
 * Changes the validators of one EVM chain in a running network. All bonds belong to the test
 * account that set up the chain. On a chain with a staking module, the validators' operators
 * delegate in the module instead.
 */
public sealed class ValidatorClient extends ChainValidators permits QbftValidatorClient {
  private static final int OWNER = 0;

  /** The gas funds that the account of a new key receives, in wei. */
  private static final BigInteger GAS_FUNDS = BigInteger.TEN.pow(20);

  private final NetworkFolder folder;
  private final ChainClient chain;
  private final BridgeAddress address;
  private final StakeRegistry registry;
  private final BigInteger unit;

  /**
   * The folder that contains each chain node's home folder, with its operator's account; present
   * only if the chain has a staking module.
   */
  private final Optional<Path> homes;

  /** Connects to the chain that {@code side} describes. */
  public ValidatorClient(NetworkFolder folder, Side side) {
    super(side);
    this.folder = folder;
    this.chain = side.client();
    this.address = BridgeAddress.fromHex(side.deployed().registry());
    this.registry = chain.load(StakeRegistry::load, address.toHex());
    this.unit = side.stakeUnit();
    this.homes = side.chainNodes().getFirst().home().map(Path::getParent);
  }

  /**
   * Converts a stake from wei to the unit of the {@code --stakes} option, which is one unit of
   * voting power where the chain's own validators are the bridge's, and otherwise one wei.
   */
  @Override
  BigInteger units(BigInteger wei) {
    return wei.divide(unit);
  }

  @Override
  public EpochOutlook outlook() throws IOException {
    return OutlookReader.read(address, chain, Optional.empty());
  }

  @Override
  BigInteger bonded(Node node) throws IOException {
    return units(registration(node).bonded());
  }

  @Override
  public void fund(Node node) throws IOException {
    fund(BridgeAddress.fromHex(node.key()), GAS_FUNDS);
  }

  private void fund(BridgeAddress account, BigInteger wei) throws IOException {
    execute(new Registration(address, owner(), account).planFunding(account, wei));
  }

  @Override
  public void join(Node node, BigInteger stake) throws IOException {
    if (homes.isPresent()) {
      StakingModule operator = stakingModule(node, homes.get());
      BigInteger wei = stake.multiply(unit);
      fund(operator.address(), wei.add(GAS_FUNDS));
      operator.setBonded(wei);
      awaitRecorded(node, wei);
      return;
    }
    register(node, stake);
  }

  /** Registers the validator, and waits until the registry has its weight from the stake module. */
  final void awaitRecorded(Node node, BigInteger wei) throws IOException {
    Optional<String> failure = Await.failure(TIMEOUT, POLL, () -> isStakeRecorded(node, wei));
    if (failure.isPresent()) {
      throw new IOException(
          "the StakeRegistry has not recorded a stake of " + units(wei) + failure.get());
    }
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

  @Override
  public void replaceKey(Node old, Node next) throws IOException {
    ValidatorKeys keys = ValidatorKeys.load(folder.node(next.name()));
    execute(registration(old).planKeyRotation(new UnrecordedKey(keys.bridge()), EarlierRuns.NONE));
    join(next, units(registration(next).bonded()));
  }

  @Override
  public void leave(Node node) throws IOException {
    execute(registration(node).planLeave());
  }

  @Override
  public boolean withdrawBond(Node node) throws IOException {
    if (isLocked(node)) {
      return false;
    }
    execute(registration(node).planWithdrawal());
    return true;
  }

  @Override
  public void endEpoch() throws IOException {
    String end = registry.endEpoch().encodeFunctionCall();
    if (chain.revertReason(address.toHex(), end).isEmpty()) {
      try {
        chain.transact(owner(), address.toHex(), BigInteger.ZERO, end);
      } catch (IOException failure) {
        if (chain.revertReason(address.toHex(), end).isEmpty()) {
          throw failure;
        }
      }
    }
  }

  private Registration registration(Node node) throws IOException {
    return new Registration(address, operator(node), BridgeAddress.fromHex(node.key()));
  }

  /** Returns the account that manages a node's key in the registry. */
  Operator operator(Node node) throws IOException {
    return new Operator.Direct(
        homes.isPresent() ? stakingModule(node, homes.get()).wallet() : owner());
  }

  /** Opens the owner's wallet on every call, because other clients may send from its account. */
  final Wallet owner() throws IOException {
    return Wallet.open(chain, OWNER);
  }

  /** Returns the account that has registered a node's key, if any. */
  final Optional<BridgeAddress> registrant(Node node) throws IOException {
    return Optional.of(BridgeAddress.fromHex(callView(registry.ownerOf(node.key()))))
        .filter(account -> !account.equals(BridgeAddress.ZERO));
  }

  /**
   * Returns a staking module client for the operator account that registered the node's key. If the
   * key is not registered, it uses the operator of the chain node that has the node's index.
   */
  private StakingModule stakingModule(Node node, Path parent) throws IOException {
    Optional<BridgeAddress> owner = registrant(node);
    if (owner.isEmpty()) {
      return StakingModule.open(chain, parent.resolve("node" + node.index()));
    }
    for (int index = 0; Files.exists(parent.resolve("node" + index)); index++) {
      StakingModule operator = StakingModule.open(chain, parent.resolve("node" + index));
      if (operator.address().equals(owner.get())) {
        return operator;
      }
    }
    throw new IOException("no operator of this network has registered the key of " + node.name());
  }

  private static void execute(Plan plan) throws IOException {
    Unrecorded.run(plan.remaining());
  }

  @Override
  public void close() {
    chain.close();
  }
}
