package dev.mallard.testnet.localnet;

import dev.mallard.evm.client.ChainClient;
import dev.mallard.stake.registry.Endpoint;
import java.math.BigInteger;
import java.nio.file.Path;
import java.util.List;

/**
 * A chain that gets the bridge's contracts, with what is to be registered on it.
 *
 * @param client a connection to the chain, which its opener closes
 * @param validators in index order
 */
record Deployment(ContractChain chain, ChainClient client, List<Member> validators) {
  Deployment {
    validators = List.copyOf(validators);
  }

  /** What a validator registers. */
  record Member(ValidatorKeys keys, BigInteger stake, Endpoint endpoint) {}

  /** The folders of the validators' chain nodes, if a staking module holds their stake. */
  List<Path> operators() {
    return chain.nodes().stream().flatMap(node -> node.home().stream()).toList();
  }
}
