package dev.mallard.testnet.epochs;

import static dev.mallard.evm.client.ContractViews.ask;

import dev.mallard.contracts.StakeRegistry;
import dev.mallard.evm.client.ChainClient;
import dev.mallard.evm.client.TransactionPlan;
import dev.mallard.evm.client.Wallet;
import dev.mallard.evm.validator.EpochOutlook;
import dev.mallard.evm.validator.Registration;
import dev.mallard.stake.BridgeAddress;
import dev.mallard.testnet.localnet.Await;
import dev.mallard.testnet.localnet.NetworkFolder;
import dev.mallard.testnet.localnet.NetworkState.Node;
import dev.mallard.testnet.localnet.NetworkState.Side;
import dev.mallard.testnet.localnet.StakingModule;
import dev.mallard.testnet.localnet.ValidatorKeys;
import java.io.IOException;
import java.math.BigInteger;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Optional;

/**
 * Changes who validates on one chain of a running network. All bonds there belong to the test
 * account that has set the chain up; where the chain has a staking module, validators' operators
 * delegate there instead.
 */
public final class ValidatorClient implements AutoCloseable {
  /** For an epoch to end, all chains to hear of it, and the bond to be free. */
  private static final Duration TIMEOUT = Duration.ofMinutes(3);

  private static final Duration POLL = Duration.ofMillis(500);
  private static final int OWNER = 0;

  /** What the account of a new key gets for its transactions, wei. */
  private static final BigInteger GAS_FUNDS = BigInteger.TEN.pow(20);

  private final NetworkFolder folder;
  private final ChainClient chain;
  private final BridgeAddress address;
  private final StakeRegistry registry;

  /** Where the chain nodes' folders are, if the chain has a staking module. */
  private final Optional<Path> homes;

  /** Opens the chain of a side. */
  public ValidatorClient(NetworkFolder folder, Side side) {
    this.folder = folder;
    this.chain = side.client();
    this.address = BridgeAddress.fromHex(side.deployed().registry());
    this.registry = chain.load(StakeRegistry::load, address.toHex());
    this.homes = side.chainNodes().getFirst().home().map(Path::getParent);
  }

  /** Stake in the units of {@code --stakes}. */
  BigInteger units(BigInteger wei) {
    return homes.isPresent() ? wei.divide(StakingModule.VOTE) : wei;
  }

  /** Who validates, and who will. */
  public EpochOutlook outlook() throws IOException {
    return EpochOutlook.read(address, chain, Optional.empty());
  }

  /** What is known of a validator; empty if nothing is bonded for it. */
  static Optional<EpochOutlook.Member> member(EpochOutlook outlook, Node node) {
    return outlook.member(BridgeAddress.fromHex(node.key()));
  }

  /**
   * Gives a validator another stake, and waits where the chain makes it wait: a bond is paid back
   * whole or not at all, so whoever is to have less leaves and comes back.
   *
   * @param stake in units; 0 to let it leave
   * @throws IOException if the chain doesn't let it leave in time; done again, this goes on there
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
    if (leaves && !Await.until(TIMEOUT, POLL, () -> isPaidBack(node))) {
      throw new IOException(
          node.name()
              + " has left, and its bond is not free after "
              + TIMEOUT.toMinutes()
              + " minutes; "
              + outlook().obstacle().orElse("another chain has not adopted the new epoch"));
    }
    join(node, stake);
  }

  private boolean isPaidBack(Node node) throws IOException {
    endEpoch();
    return payBack(node);
  }

  /** Fills the account that pays for what a node does. */
  public void fund(Node node) throws IOException {
    fund(BridgeAddress.fromHex(node.key()), GAS_FUNDS);
  }

  private void fund(BridgeAddress account, BigInteger wei) throws IOException {
    carryOut(new Registration(address, Wallet.open(chain, OWNER), account).funding(wei));
  }

  /** Bonds so many units for a validator, in all, and tells where its node is. */
  public void join(Node node, BigInteger stake) throws IOException {
    if (homes.isPresent()) {
      StakingModule operator = operator(node, homes.get());
      BigInteger wei = stake.multiply(StakingModule.VOTE);
      fund(operator.address(), wei.add(GAS_FUNDS));
      operator.hold(wei);
      if (!Await.until(TIMEOUT, POLL, () -> isNoted(node, wei))) {
        throw new IOException("the StakeRegistry does not note that " + wei + " wei are bonded");
      }
      return;
    }
    register(node, stake);
  }

  private void register(Node node, BigInteger bond) throws IOException {
    ValidatorKeys keys = ValidatorKeys.load(folder.node(node.name()));

    carryOut(registration(node).joining(keys.bridge(), node.endpoint(), bond));
  }

  /** More stake is noted only some time after the last that was. */
  private boolean isNoted(Node node, BigInteger wei) throws IOException {
    register(node, BigInteger.ZERO);
    return registration(node).bonded().equals(wei);
  }

  /** Bonds so many units more for a validator. */
  public void add(Node node, BigInteger stake) throws IOException {
    join(node, units(registration(node).bonded()).add(stake));
  }

  /** Gives the bond of a validator to the key of another node, which has coins. */
  public void replaceKey(Node old, Node next) throws IOException {
    ValidatorKeys keys = ValidatorKeys.load(folder.node(next.name()));
    carryOut(registration(old).replacement(keys.bridge()));
    join(next, units(registration(next).bonded()));
  }

  /** It is not in the next epoch. */
  public void leave(Node node) throws IOException {
    carryOut(registration(node).leaving());
  }

  /** Pays the bond of a validator back that has left; false if it is not free yet. */
  public boolean payBack(Node node) throws IOException {
    EpochOutlook outlook = outlook();
    Optional<EpochOutlook.Member> member = member(outlook, node);
    if (member.isPresent()
        && member.get().freeAt().filter(free -> !free.isAfter(outlook.now())).isEmpty()) {
      return false;
    }
    carryOut(registration(node).withdrawal());
    return true;
  }

  /** Ends the epoch if it may end. Nodes do so too, and who comes second finds it ended. */
  public void endEpoch() throws IOException {
    String end = registry.endEpoch().encodeFunctionCall();
    if (chain.refusal(address.toHex(), end).isEmpty()) {
      try {
        chain.transact(Wallet.open(chain, OWNER), address.toHex(), BigInteger.ZERO, end);
      } catch (IOException second) {
        if (chain.refusal(address.toHex(), end).isEmpty()) {
          throw second;
        }
      }
    }
  }

  /** Opened each time: others may send from the account too. */
  private Registration registration(Node node) throws IOException {
    Wallet owner =
        homes.isPresent() ? operator(node, homes.get()).wallet() : Wallet.open(chain, OWNER);
    return new Registration(address, owner, BridgeAddress.fromHex(node.key()));
  }

  /** Who has registered a key, or else operates the chain node with the bridge node's number. */
  private StakingModule operator(Node node, Path among) throws IOException {
    BridgeAddress owner = BridgeAddress.fromHex(ask(registry.ownerOf(node.key())));
    if (owner.equals(BridgeAddress.ZERO)) {
      return StakingModule.open(chain, among.resolve("node" + node.index()));
    }
    for (int index = 0; Files.exists(among.resolve("node" + index)); index++) {
      StakingModule operator = StakingModule.open(chain, among.resolve("node" + index));
      if (operator.address().equals(owner)) {
        return operator;
      }
    }
    throw new IOException("nobody here has registered the key of " + node.name());
  }

  private static void carryOut(TransactionPlan work) throws IOException {
    work.open().carryOut(step -> {});
  }

  @Override
  public void close() {
    chain.close();
  }
}
