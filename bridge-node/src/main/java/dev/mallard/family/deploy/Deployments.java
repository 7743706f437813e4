package dev.mallard.family.deploy;

/** A family's operations for probing a chain and deploying the contracts. */
public interface Deployments {}
