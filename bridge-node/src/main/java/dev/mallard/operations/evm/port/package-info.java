/** Implements the chain-independent interfaces of {@code operations.family} for EVM chains. */
@NullMarked
package dev.mallard.operations.evm.port;

import org.jspecify.annotations.NullMarked;
