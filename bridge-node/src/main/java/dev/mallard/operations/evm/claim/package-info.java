/** Claims, waiting payouts and retries on EVM chains. */
@NullMarked
package dev.mallard.operations.evm.claim;

import org.jspecify.annotations.NullMarked;
