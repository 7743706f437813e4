/** The guardian's pause on Algorand. */
@NullMarked
package dev.mallard.algorand.pause;

import org.jspecify.annotations.NullMarked;
