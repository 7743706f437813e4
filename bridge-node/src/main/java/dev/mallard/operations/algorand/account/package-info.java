/** Algorand's operations for balances and payments in the native token. */
@NullMarked
package dev.mallard.operations.algorand.account;

import org.jspecify.annotations.NullMarked;
