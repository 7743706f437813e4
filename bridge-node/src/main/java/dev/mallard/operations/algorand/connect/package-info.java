/** Algorand's operations for connecting a chain to another. */
@NullMarked
package dev.mallard.operations.algorand.connect;

import org.jspecify.annotations.NullMarked;
