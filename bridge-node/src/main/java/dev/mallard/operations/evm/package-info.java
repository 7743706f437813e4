/** Operates the bridge's contracts on EVM chains. */
@NullMarked
package dev.mallard.operations.evm;

import org.jspecify.annotations.NullMarked;
