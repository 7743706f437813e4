package dev.mallard.testnet.scenarios.epochs;

import dev.mallard.chain.evm.EvmNode;
import dev.mallard.operations.evm.client.Wallet;
import dev.mallard.operations.evm.validator.AuthorizedOperator;
import dev.mallard.operations.family.model.validator.Authorization;
import dev.mallard.stake.BridgeAddress;
import dev.mallard.testnet.harness.LocalNetwork;
import dev.mallard.testnet.harness.chain.QbftNodeKey;
import dev.mallard.testnet.harness.process.Await;
import dev.mallard.testnet.harness.state.NetworkFolder;
import dev.mallard.testnet.harness.state.NetworkState.ChainNode;
import dev.mallard.testnet.harness.state.NetworkState.Node;
import dev.mallard.testnet.harness.state.NetworkState.Side;
import java.io.IOException;
import java.math.BigInteger;
import java.net.URI;
import java.util.List;
import java.util.Optional;
import java.util.Set;

/**
 * Changes the validators of a Besu chain. A validator that joins or leaves the bridge is also voted
 * into or out of the chain's consensus.
 */
final class QbftValidatorClient extends ValidatorClient {
  /**
   * The fewest validators that must remain. The contract that tracks the chain's four validators
   * accepts a new list only with blocks from three different proposers.
   */
  private static final int VALIDATORS_MIN = 3;

  private final NetworkFolder folder;
  private final Side side;

  QbftValidatorClient(NetworkFolder folder, Side side) {
    super(folder, side);
    this.folder = folder;
    this.side = side;
  }

  @Override
  public void join(Node node, BigInteger stake) throws IOException {
    if (!stake.equals(BigInteger.ONE)) {
      throw new IOException("each validator of a besu chain has a stake of 1, or 0 to leave");
    }
    vote(operator(node).validator(), /* isIn= */ true);
    awaitRecorded(node, side.stakeUnit());
  }

  @Override
  public void leave(Node node) throws IOException {
    BridgeAddress validator = operator(node).validator();
    Set<BridgeAddress> validators = validators();
    if (validators.contains(validator) && validators.size() <= VALIDATORS_MIN) {
      throw new IOException(
          "a besu chain keeps at least " + VALIDATORS_MIN + " validators: first let one rejoin");
    }
    super.leave(node);
    vote(validator, /* isIn= */ false);
  }

  /**
   * Returns the account of the validator that has registered the node's key. An unregistered key
   * belongs to the chain node with the node's index.
   */
  @Override
  AuthorizedOperator operator(Node node) throws IOException {
    Wallet owner = owner();
    BridgeAddress registry = BridgeAddress.fromHex(side.deployed().registry());
    Optional<Authorization> authorization = Optional.empty();
    if (registrant(node).isEmpty()) {
      if (node.index() >= chainNodes().size()) {
        throw new IOException(node.name() + " has no chain node that could validate");
      }
      authorization = Optional.of(new QbftNodeKey(node.index()).authorize(registry, owner));
    }
    BridgeAddress key = BridgeAddress.fromHex(node.key());
    if (AuthorizedOperator.resolve(registry, owner, key, authorization)
        instanceof AuthorizedOperator account) {
      return account;
    }
    throw new IOException("the key of " + node.name() + " is tombstoned");
  }

  /** Makes every running chain node vote, and waits until the vote has passed. */
  private void vote(BridgeAddress validator, boolean isIn) throws IOException {
    for (ChainNode voter : chainNodes()) {
      if (voter.blockNumber().isPresent()) {
        new EvmNode(URI.create(voter.rpcUrl()))
            .order("qbft_proposeValidatorVote", validator.toHex(), isIn);
      }
    }
    if (!Await.until(TIMEOUT, POLL, () -> validators().contains(validator) == isIn)) {
      throw new IOException("the vote on validator " + validator.toHex() + " has not passed");
    }
  }

  private Set<BridgeAddress> validators() throws IOException {
    return new EvmNode(URI.create(side.rpcUrl()))
        .qbftValidators()
        .orElseThrow(() -> new IOException("the chain node's QBFT API is off"));
  }

  /** Returns the chain's nodes, including those that were added after this client was opened. */
  private List<ChainNode> chainNodes() throws IOException {
    return LocalNetwork.view(folder).state().side(side.chainId()).chainNodes();
  }
}
