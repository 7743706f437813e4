package dev.mallard.evm.deploy;

import dev.mallard.evm.client.DeployedChain;
import dev.mallard.evm.port.EvmDeployment;
import dev.mallard.family.connect.Comparison;
import dev.mallard.family.connect.Finding;
import java.io.IOException;
import java.util.List;

/** Applies a {@link Comparison} to two EVM deployments. */
public final class ConnectionComparison {
  private ConnectionComparison() {}

  /** Checks both deployments, and compares the streams in both directions. */
  public static List<Finding> compare(DeployedChain one, DeployedChain other) throws IOException {
    return Comparison.compare(new EvmDeployment(one), new EvmDeployment(other));
  }

  /** Compares as {@link #compare} does, but without the accumulators. */
  public static List<Finding> compareBindings(DeployedChain one, DeployedChain other)
      throws IOException {
    return Comparison.compareBindings(new EvmDeployment(one), new EvmDeployment(other));
  }

  /** Fails with the first error among the findings, if there is one. */
  public static void requireNoError(List<Finding> findings) throws IOException {
    Comparison.requireNoError(findings);
  }
}
