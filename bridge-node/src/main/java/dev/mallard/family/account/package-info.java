/** The family interface for balances and payments in the native token. */
@NullMarked
package dev.mallard.family.account;

import org.jspecify.annotations.NullMarked;
