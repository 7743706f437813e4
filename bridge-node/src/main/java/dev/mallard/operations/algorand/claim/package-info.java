/** Claims, waiting payouts and retries on Algorand. */
@NullMarked
package dev.mallard.operations.algorand.claim;

import org.jspecify.annotations.NullMarked;
