/** The guardian's pause and the administrator's hold of payouts on Algorand. */
@NullMarked
package dev.mallard.operations.algorand.pause;

import org.jspecify.annotations.NullMarked;
