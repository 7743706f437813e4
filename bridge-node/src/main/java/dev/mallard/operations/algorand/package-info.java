/** Operates the bridge's applications on Algorand. */
@NullMarked
package dev.mallard.operations.algorand;

import org.jspecify.annotations.NullMarked;
