/** Finds what an account can claim, release or retry. */
@NullMarked
package dev.mallard.operations.flow.claim;

import org.jspecify.annotations.NullMarked;
