/** Operates the bridge's contracts on EVM chains. */
@NullMarked
package dev.mallard.evm;

import org.jspecify.annotations.NullMarked;
