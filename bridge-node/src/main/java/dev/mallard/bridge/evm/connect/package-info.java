/** The EVM operations for connecting a chain to another. */
@NullMarked
package dev.mallard.bridge.evm.connect;

import org.jspecify.annotations.NullMarked;
