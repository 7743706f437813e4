/**
 * Provides a running node with the data that it reads from EVM contracts. The implementation is
 * registered as a service provider.
 *
 * <p>This keeps the node runtime free of a dependency on EVM code, while a node of any chain family
 * can still read a remote chain that has contracts.
 */
@NullMarked
package dev.mallard.evm.node;

import org.jspecify.annotations.NullMarked;
