/** Algorand's operations for connecting a chain to another. */
@NullMarked
package dev.mallard.bridge.algorand.connect;

import org.jspecify.annotations.NullMarked;
