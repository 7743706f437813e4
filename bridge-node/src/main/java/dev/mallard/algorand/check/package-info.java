/** Algorand's operations for checking a node's configuration against its chain. */
@NullMarked
package dev.mallard.algorand.check;

import org.jspecify.annotations.NullMarked;
