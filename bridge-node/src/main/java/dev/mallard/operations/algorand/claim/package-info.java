/**
 * Claims refunds, releases or cancels delayed payouts, and retries failed callbacks on Algorand.
 */
@NullMarked
package dev.mallard.operations.algorand.claim;

import org.jspecify.annotations.NullMarked;
