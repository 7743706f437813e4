/** The flows and values for claims, waiting payouts and retries. */
@NullMarked
package dev.mallard.family.claim;

import org.jspecify.annotations.NullMarked;
