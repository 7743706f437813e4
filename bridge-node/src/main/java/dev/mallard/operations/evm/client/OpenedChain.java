package dev.mallard.operations.evm.client;

import dev.mallard.operations.family.Deployment;

/** An EVM deployment, for code that needs both its ports and the contracts behind them. */
public interface OpenedChain extends Deployment {
  DeployedChain chain();
}
