/** Claims, waiting payouts and retries on Algorand. */
@NullMarked
package dev.mallard.bridge.algorand.claim;

import org.jspecify.annotations.NullMarked;
