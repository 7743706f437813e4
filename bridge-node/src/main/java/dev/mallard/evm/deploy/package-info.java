/** Deploys the contracts, and checks a deployment against its chain file and its peer. */
@NullMarked
package dev.mallard.evm.deploy;

import org.jspecify.annotations.NullMarked;
