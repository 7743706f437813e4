package dev.mallard.algorand.deploy;

import dev.mallard.algorand.account.AlgodEndpoint;
import dev.mallard.family.deploy.Assessment;
import dev.mallard.family.deploy.DeployRequest;
import dev.mallard.family.deploy.DeployTarget;
import dev.mallard.family.deploy.Deployments;
import dev.mallard.family.deploy.Feedback;
import java.io.IOException;
import java.net.URI;
import java.util.List;
import java.util.Map;

/** Probes Algorand networks, and deploys the applications on them. */
public final class AlgorandDeployments implements Deployments {
  @Override
  public List<String> ownOptions() {
    return List.of("--rpc-token-file", "--chain-id", "--window-rounds");
  }

  @Override
  public Assessment probe(URI rpc, Map<String, String> profile, Feedback feedback)
      throws IOException {
    return new NetworkProbe(AlgodEndpoint.detect(rpc)).run();
  }

  @Override
  public DeployTarget open(DeployRequest request, Feedback feedback) throws IOException {
    return new AlgorandTarget(AlgodEndpoint.detect(request.rpc()), request, feedback);
  }
}
