/** Recognizes the nodes of EVM chains. */
@NullMarked
package dev.mallard.operations.evm.account;

import org.jspecify.annotations.NullMarked;
