package dev.mallard.family.check;

import dev.mallard.config.NodeConfig;
import dev.mallard.family.Deployment;
import dev.mallard.family.chain.ChainDescriptor;
import dev.mallard.family.connect.Finding;
import dev.mallard.stake.BridgeAddress;
import java.io.IOException;
import java.math.BigDecimal;
import java.util.List;
import java.util.Optional;

/**
 * A family's operations for checking a node's configuration against its chain. They send nothing.
 */
public interface Checks {
  /** Checks the node's endpoints, as far as its connector's own live checks do not. */
  List<Finding> checkEndpoints(NodeConfig.Chain chain);

  /** Returns why the chain's own staking gives a registered key no stake, if that is so. */
  Optional<String> lostStake(NodeConfig.Chain chain, BridgeAddress key);

  /** Returns the advice for a failed read of a registry, given the advice for a wrong setting. */
  String registryRemedy(IOException failure, String correction);

  /** Returns the native tokens that a new account must keep and cannot spend. */
  default BigDecimal minimumBalance() {
    return BigDecimal.ZERO;
  }

  /** Returns the word with which the checks of the node's endpoints begin, such as "rpc". */
  String endpointName();

  /** Returns the key of node.toml that names the local "inbox" or "registry". */
  String configKey(String contract);

  /**
   * Opens the node's own deployment. The addresses in its configuration take precedence over the
   * chain files, because the node runs with them. The caller closes the view.
   */
  Deployment viewLocal(NodeConfig.Chain chain, List<ChainDescriptor> files) throws IOException;

  /**
   * Opens a remote deployment through the first endpoint that works. The caller closes the view.
   */
  Deployment viewRemote(NodeConfig.Remote remote, List<ChainDescriptor> files) throws IOException;

  /** Signals that a chain responded, but does not have the configured deployment. */
  final class Mismatch extends IOException {
    private static final long serialVersionUID = 1L;

    public Mismatch(IOException cause) {
      super(cause.getMessage(), cause);
    }
  }
}
