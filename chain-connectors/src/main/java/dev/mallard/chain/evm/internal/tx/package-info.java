/**
 * Prices, signs, broadcasts and replaces transactions, in nonce order. This package is internal and
 * may change in any release.
 */
@NullMarked
package dev.mallard.chain.evm.internal.tx;

import org.jspecify.annotations.NullMarked;
