/** Recognizes the nodes of EVM chains. */
@NullMarked
package dev.mallard.bridge.evm.account;

import org.jspecify.annotations.NullMarked;
