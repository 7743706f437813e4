/** Claims, waiting payouts and retries. */
@NullMarked
package dev.mallard.bridge.family.model.claim;

import org.jspecify.annotations.NullMarked;
