/** The EVM operations for balances and payments in the native token. */
@NullMarked
package dev.mallard.evm.account;

import org.jspecify.annotations.NullMarked;
