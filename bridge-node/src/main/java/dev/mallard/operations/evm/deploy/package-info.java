/**
 * Deploys the contracts, and checks a deployment against its chain file and against the deployment
 * on a connected chain.
 *
 * <p>The contracts' addresses follow from the deployer's nonces, so the chain file is written first
 * and an interrupted deployment resumes from it. The contracts are immutable and a connection
 * cannot be undone, so limits and addresses are checked before gas is spent.
 */
@NullMarked
package dev.mallard.operations.evm.deploy;

import org.jspecify.annotations.NullMarked;
