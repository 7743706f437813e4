/** The Algorand implementation of the family ports. */
@NullMarked
package dev.mallard.operations.algorand.port;

import org.jspecify.annotations.NullMarked;
