/** Connects two chains, and compares their records of each other. */
@NullMarked
package dev.mallard.operations.flow.connect;

import org.jspecify.annotations.NullMarked;
