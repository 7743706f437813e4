/** Settles claims to refunds after cancelled payouts, and retries failed entries, on EVM chains. */
@NullMarked
package dev.mallard.operations.evm.claim;

import org.jspecify.annotations.NullMarked;
