/**
 * Probes an EVM chain, and plans the deployment of the contracts and the gateway from the options.
 */
@NullMarked
package dev.mallard.operations.evm.install;

import org.jspecify.annotations.NullMarked;
