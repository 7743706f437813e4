package dev.mallard.evm.port;

import dev.mallard.evm.admin.FirstEpoch;
import dev.mallard.evm.client.WritableChain;
import dev.mallard.family.RegistryPlanner;
import dev.mallard.family.chain.Plan;
import dev.mallard.family.connect.Candidates;
import java.io.IOException;

/** Plans calls of the StakeRegistry of an EVM chain. */
record EvmRegistryPlanner(WritableChain chain) implements RegistryPlanner {
  @Override
  public Plan beginFirstEpoch(Candidates reviewed) throws IOException {
    return new FirstEpoch(chain, reviewed).plan();
  }
}
