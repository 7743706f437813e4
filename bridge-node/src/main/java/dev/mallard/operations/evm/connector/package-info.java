/** An EVM chain as a node is configured for it, from which the node opens its connector. */
@NullMarked
package dev.mallard.operations.evm.connector;

import org.jspecify.annotations.NullMarked;
