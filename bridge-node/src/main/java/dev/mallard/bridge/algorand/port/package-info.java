/** The Algorand implementation of the family ports. */
@NullMarked
package dev.mallard.bridge.algorand.port;

import org.jspecify.annotations.NullMarked;
