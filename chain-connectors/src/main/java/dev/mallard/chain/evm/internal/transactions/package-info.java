/**
 * Builds the calls of the contracts (ADR 44). A call has no sender, nonce, gas limit or fee: the
 * code that sends it adds those. This package is internal and may change in any release.
 */
@NullMarked
package dev.mallard.chain.evm.internal.transactions;

import org.jspecify.annotations.NullMarked;
