/** The EVM operations for writing a new node's configuration. */
@NullMarked
package dev.mallard.evm.setup;

import org.jspecify.annotations.NullMarked;
