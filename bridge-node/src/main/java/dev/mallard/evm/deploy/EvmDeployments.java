package dev.mallard.evm.deploy;

import dev.mallard.family.deploy.Deployments;

/** The EVM operations for probing a chain and deploying the contracts. */
public final class EvmDeployments implements Deployments {}
