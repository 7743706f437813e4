package dev.mallard.evm.port;

import static dev.mallard.evm.port.EvmDeployment.number;

import dev.mallard.evm.client.DeployedChain;
import dev.mallard.evm.client.SentSearch;
import dev.mallard.family.History;
import dev.mallard.stake.Hash32;
import dev.mallard.stake.RsmId;
import java.io.IOException;
import java.util.Optional;

/** Reads the logs and past blocks of an EVM chain. */
record EvmHistory(DeployedChain chain) implements History {
  @Override
  public Optional<Hash32> accumulatorAt(RsmId destination, long count) throws IOException {
    try {
      return new SentSearch(chain, number(destination)).at(count).map(SentSearch.Sent::acc);
    } catch (IOException pruned) {
      // Tell pruned logs from an unreachable chain: this call throws only for the latter.
      long _ = chain.chain().latestBlock();
      return Optional.empty();
    }
  }
}
