/** Algorand's operations for connecting a chain to another. */
@NullMarked
package dev.mallard.algorand.connect;

import org.jspecify.annotations.NullMarked;
