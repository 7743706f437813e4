/** The EVM operations for connecting a chain to another. */
@NullMarked
package dev.mallard.operations.evm.connect;

import org.jspecify.annotations.NullMarked;
