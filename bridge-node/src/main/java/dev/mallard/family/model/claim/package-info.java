/** Claims, waiting payouts and retries. */
@NullMarked
package dev.mallard.family.model.claim;

import org.jspecify.annotations.NullMarked;
