/** Finds what an account can claim, release or retry. */
@NullMarked
package dev.mallard.bridge.claim;

import org.jspecify.annotations.NullMarked;
