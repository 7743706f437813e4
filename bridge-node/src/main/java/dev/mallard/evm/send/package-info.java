/** Implements the family interface for token transfers on EVM chains. */
@NullMarked
package dev.mallard.evm.send;

import org.jspecify.annotations.NullMarked;
