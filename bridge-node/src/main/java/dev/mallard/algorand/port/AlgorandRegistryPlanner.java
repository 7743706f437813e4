package dev.mallard.algorand.port;

import dev.mallard.algorand.client.AlgorandWallet;
import dev.mallard.algorand.connect.Admission;
import dev.mallard.family.RegistryPlanner;
import dev.mallard.family.chain.Plan;
import dev.mallard.family.connect.Candidates;
import java.io.IOException;

/** Plans calls of the StakeRegistry of an Algorand network. */
record AlgorandRegistryPlanner(AlgorandDeployment deployment, AlgorandWallet wallet)
    implements RegistryPlanner {
  @Override
  public Plan beginFirstEpoch(Candidates reviewed) throws IOException {
    return new Admission(deployment.chain()).plan(wallet, reviewed);
  }
}
