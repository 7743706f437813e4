/**
 * Deploys the contracts, and checks a deployment against its chain file and against the deployment
 * on a connected chain.
 */
@NullMarked
package dev.mallard.evm.deploy;

import org.jspecify.annotations.NullMarked;
