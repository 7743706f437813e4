/** Operates the bridge's applications on Algorand. */
@NullMarked
package dev.mallard.bridge.algorand;

import org.jspecify.annotations.NullMarked;
