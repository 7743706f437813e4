package dev.mallard.testnet.scenarios.epochs;

import dev.mallard.chain.algorand.internal.algod.AlgodException;
import dev.mallard.chain.algorand.internal.contracts.BridgeReader;
import dev.mallard.chain.algorand.internal.plan.BridgeCaller;
import dev.mallard.chain.algorand.internal.transactions.Signer;
import dev.mallard.keys.BridgeKey;
import dev.mallard.keys.UnrecordedKey;
import dev.mallard.operations.family.Access;
import dev.mallard.operations.family.Deployment;
import dev.mallard.operations.family.Families;
import dev.mallard.operations.family.Planner;
import dev.mallard.operations.family.RegistryPlanner;
import dev.mallard.operations.family.chain.ChainDescriptor;
import dev.mallard.operations.family.model.Plan;
import dev.mallard.operations.family.model.validator.EpochOutlook;
import dev.mallard.operations.flow.send.Unrecorded;
import dev.mallard.stake.BridgeAddress;
import dev.mallard.testnet.harness.AlgorandSetup;
import dev.mallard.testnet.harness.chain.AlgodChain;
import dev.mallard.testnet.harness.node.ValidatorKeys;
import dev.mallard.testnet.harness.state.NetworkFolder;
import dev.mallard.testnet.harness.state.NetworkState.Node;
import dev.mallard.testnet.harness.state.NetworkState.Side;
import java.io.IOException;
import java.math.BigInteger;
import java.util.Optional;

/**
 * Changes the validators of an Algorand chain as {@code mallard validator} does. A unit of stake is
 * one ALGO.
 */
final class AlgorandValidatorClient extends ChainValidators {
  private static final BigInteger UNIT = BigInteger.valueOf(AlgodChain.ALGO);

  private final NetworkFolder folder;
  private final BridgeReader reader;
  private final Deployment chain;
  private final Planner owner;

  AlgorandValidatorClient(NetworkFolder folder, Side side) throws IOException {
    super(side);
    this.folder = folder;
    this.reader = AlgodChain.reader(side);
    ChainDescriptor file = Families.read(folder.chainFile(side.chainId()));
    this.chain = Families.of(file).open(file, Access.COMMAND);
    this.owner = chain.as(new UnrecordedKey(ValidatorKeys.ofTestAccount(0).bridge()));
  }

  @Override
  public EpochOutlook outlook() throws IOException {
    return chain.registry().outlook(Optional.empty());
  }

  @Override
  BigInteger units(BigInteger stake) {
    return stake.divide(UNIT);
  }

  @Override
  BigInteger bonded(Node node) throws IOException {
    return units(member(outlook(), node).map(EpochOutlook.Member::bonded).orElse(BigInteger.ZERO));
  }

  @Override
  public void fund(Node node) throws IOException {
    execute(
        membership(node)
            .planFunding(
                BridgeAddress.fromHex(node.key()),
                UNIT.multiply(BigInteger.valueOf(AlgorandSetup.NODE_FUNDS))));
  }

  @Override
  public void join(Node node, BigInteger stake) throws IOException {
    BridgeKey key = ValidatorKeys.load(folder.node(node.name())).bridge();
    execute(membership(node).planJoin(key, node.endpoint(), stake.multiply(UNIT)));
  }

  @Override
  boolean needsNewBond(Node node) throws IOException {
    return member(outlook(), node)
        .filter(member -> !member.isListed() && member.stake().signum() == 0)
        .isPresent();
  }

  /**
   * A bond cannot move on Algorand, so the new key bonds the same stake, and the old one leaves.
   */
  @Override
  public void replaceKey(Node old, Node next) throws IOException {
    join(next, bonded(old));
    leave(old);
  }

  @Override
  public void leave(Node node) throws IOException {
    execute(membership(node).planLeave());
  }

  @Override
  public boolean withdrawBond(Node node) throws IOException {
    if (isLocked(node)) {
      // The key has already left. Leaving again shortens its unbonding period, once no other chain
      // trusts the key.
      leave(node);
      return false;
    }
    execute(membership(node).planWithdrawal());
    return true;
  }

  @Override
  public void endEpoch() throws IOException {
    EpochOutlook before = outlook();
    if (before.obstacle().isPresent()) {
      return;
    }
    Signer payer = AlgodChain.testAccount(0);
    try {
      new BridgeCaller(reader.algod(), reader.apps())
          .execute(
              payer,
              reader
                  .apps()
                  .registry()
                  .endEpoch(
                      payer,
                      before.members().stream().filter(EpochOutlook.Member::isListed).count()));
    } catch (AlgodException.Rejected rejected) {
      // A bridge node's call to end the epoch may be pending ahead of ours. Its effect is visible
      // only once a block includes it, so wait before checking.
      reader.algod().waitForBlockAfter(reader.algod().status().lastRound() + 2);
      EpochOutlook after = outlook();
      if (after.epoch() == before.epoch() && after.obstacle().isEmpty()) {
        throw rejected;
      }
    }
  }

  private RegistryPlanner membership(Node node) throws IOException {
    return owner.registry(BridgeAddress.fromHex(node.key()), Optional.empty());
  }

  private static void execute(Plan plan) throws IOException {
    Unrecorded.run(plan.remaining(), step -> {});
  }

  @Override
  public void close() {
    chain.close();
  }
}
