/** Algorand's operations for writing a new node's configuration. */
@NullMarked
package dev.mallard.algorand.setup;

import org.jspecify.annotations.NullMarked;
