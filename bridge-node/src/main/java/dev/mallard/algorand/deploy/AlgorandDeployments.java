package dev.mallard.algorand.deploy;

import dev.mallard.family.deploy.Deployments;

/** Algorand's operations for probing a chain and deploying the contracts. */
public final class AlgorandDeployments implements Deployments {}
