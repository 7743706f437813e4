/** Finds what an account can claim, release or retry. */
@NullMarked
package dev.mallard.bridge.flow.claim;

import org.jspecify.annotations.NullMarked;
