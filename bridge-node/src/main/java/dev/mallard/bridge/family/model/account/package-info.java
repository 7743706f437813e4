/** Addresses and balances of accounts. */
@NullMarked
package dev.mallard.bridge.family.model.account;

import org.jspecify.annotations.NullMarked;
