package dev.mallard.testnet.harness;

import dev.mallard.operations.evm.client.ChainClient;
import dev.mallard.operations.evm.client.Wallet;
import dev.mallard.operations.evm.stake.CosmosSource;
import dev.mallard.operations.evm.stake.Source;
import dev.mallard.operations.evm.stake.Sources;
import dev.mallard.operations.evm.validator.AuthorizedOperator;
import dev.mallard.operations.evm.validator.Operator;
import dev.mallard.stake.BridgeAddress;
import dev.mallard.stake.registry.Endpoint;
import dev.mallard.testnet.harness.chain.BesuChain;
import dev.mallard.testnet.harness.chain.ContractChain;
import dev.mallard.testnet.harness.chain.QbftNodeKey;
import dev.mallard.testnet.harness.chain.StakingModule;
import dev.mallard.testnet.harness.node.ValidatorKeys;
import java.io.IOException;
import java.math.BigInteger;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;

/**
 * A chain on which the bridge's contracts are to be deployed, and the validators to register on it.
 *
 * @param client a connection to the chain, which the caller opens and closes
 * @param validators the validators, in index order
 */
record Deployment(ContractChain chain, ChainClient client, List<Member> validators) {
  Deployment {
    validators = List.copyOf(validators);
  }

  /** The keys, stake and endpoint that a validator registers. */
  record Member(ValidatorKeys keys, BigInteger stake, Endpoint endpoint) {}

  /** Returns the source of the validators' weights, or empty if they post bonds. */
  Optional<Source> source() throws IOException {
    if (chain instanceof BesuChain) {
      Sources.Detection found = Sources.detect(client);
      return Optional.of(found.source().orElseThrow(() -> new IOException(found.describe())));
    }
    return operators().isEmpty() ? Optional.empty() : Optional.of(new CosmosSource(client));
  }

  /** Returns the account that registers the bridge key of the validator with the given index. */
  Operator operator(int index, BridgeAddress registry, Wallet admin) throws IOException {
    if (chain instanceof BesuChain) {
      return AuthorizedOperator.resolve(
          registry,
          admin,
          validators.get(index).keys().bridge().address(),
          Optional.of(new QbftNodeKey(index).authorize(registry, admin)));
    }
    return new Operator.Direct(
        operators().isEmpty()
            ? admin
            : StakingModule.open(client, operators().get(index)).wallet());
  }

  /**
   * Returns the home folder of each validator's chain node, which contains its operator's account
   * for the staking module. The list is empty if the chain has no staking module.
   */
  private List<Path> operators() {
    return chain.nodes().stream().flatMap(node -> node.home().stream()).toList();
  }
}
