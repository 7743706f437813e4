/** Recognizes the nodes of EVM chains. */
@NullMarked
package dev.mallard.evm.account;

import org.jspecify.annotations.NullMarked;
