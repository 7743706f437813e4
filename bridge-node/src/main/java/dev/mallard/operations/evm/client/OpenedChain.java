package dev.mallard.operations.evm.client;

import dev.mallard.operations.family.Deployment;

/**
 * An EVM deployment, for code that needs both the chain-independent {@link Deployment} interface
 * and direct access to the EVM contracts.
 */
public interface OpenedChain extends Deployment {
  DeployedChain chain();
}
