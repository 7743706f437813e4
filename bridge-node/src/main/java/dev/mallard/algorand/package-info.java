/** Operates the bridge's applications on Algorand. */
@NullMarked
package dev.mallard.algorand;

import org.jspecify.annotations.NullMarked;
