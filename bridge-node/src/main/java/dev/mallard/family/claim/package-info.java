/** The family interface and the flows for claims, waiting payouts and retries. */
@NullMarked
package dev.mallard.family.claim;

import org.jspecify.annotations.NullMarked;
