/** Runs the tutorials and the examples that the manual shows. */
@NullMarked
package dev.mallard.testnet.manual;

import org.jspecify.annotations.NullMarked;
