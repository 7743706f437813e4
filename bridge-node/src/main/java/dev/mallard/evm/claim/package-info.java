/** Claims, waiting payouts and retries on EVM chains. */
@NullMarked
package dev.mallard.evm.claim;

import org.jspecify.annotations.NullMarked;
