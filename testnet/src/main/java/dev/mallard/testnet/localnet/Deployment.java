package dev.mallard.testnet.localnet;

import dev.mallard.evm.client.ChainClient;
import dev.mallard.stake.registry.Endpoint;
import dev.mallard.testnet.localnet.chain.ContractChain;
import dev.mallard.testnet.localnet.node.ValidatorKeys;
import java.math.BigInteger;
import java.nio.file.Path;
import java.util.List;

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

  /**
   * Returns the home folder of each validator's chain node, which contains its operator's account
   * for the staking module. The list is empty if the chain has no staking module.
   */
  List<Path> operators() {
    return chain.nodes().stream().flatMap(node -> node.home().stream()).toList();
  }
}
