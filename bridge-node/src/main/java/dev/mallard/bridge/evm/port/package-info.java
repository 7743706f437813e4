/** The EVM implementation of the family ports. */
@NullMarked
package dev.mallard.bridge.evm.port;

import org.jspecify.annotations.NullMarked;
