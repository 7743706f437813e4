/** Claims, waiting payouts and retries. */
@NullMarked
package dev.mallard.operations.family.model.claim;

import org.jspecify.annotations.NullMarked;
