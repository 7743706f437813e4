/** Algorand's operations for balances and payments in the native token. */
@NullMarked
package dev.mallard.algorand.account;

import org.jspecify.annotations.NullMarked;
