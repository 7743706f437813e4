/**
 * Provides a running node with the data that it reads from EVM contracts. The implementation is
 * registered as a service provider.
 */
@NullMarked
package dev.mallard.evm.node;

import org.jspecify.annotations.NullMarked;
