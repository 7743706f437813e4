/** The EVM implementation of the family ports. */
@NullMarked
package dev.mallard.operations.evm.port;

import org.jspecify.annotations.NullMarked;
