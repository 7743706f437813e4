/** Operates the bridge's contracts on EVM chains. */
@NullMarked
package dev.mallard.bridge.evm;

import org.jspecify.annotations.NullMarked;
