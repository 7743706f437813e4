/** Addresses and balances of accounts. */
@NullMarked
package dev.mallard.operations.family.model.account;

import org.jspecify.annotations.NullMarked;
