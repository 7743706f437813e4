/** Connects two chains, and compares their records of each other. */
@NullMarked
package dev.mallard.bridge.flow.connect;

import org.jspecify.annotations.NullMarked;
