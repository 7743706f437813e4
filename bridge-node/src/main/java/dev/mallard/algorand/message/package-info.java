/** Algorand's operations for finding and counting messages. */
@NullMarked
package dev.mallard.algorand.message;

import org.jspecify.annotations.NullMarked;
