/** Addresses and balances of accounts. */
@NullMarked
package dev.mallard.family.model.account;

import org.jspecify.annotations.NullMarked;
