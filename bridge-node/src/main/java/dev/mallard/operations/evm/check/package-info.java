/** The EVM operations for checking a node's configuration against its chain. */
@NullMarked
package dev.mallard.operations.evm.check;

import org.jspecify.annotations.NullMarked;
