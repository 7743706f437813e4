/** A trace as text and as a sequence diagram. */
@NullMarked
package dev.mallard.testnet.sim.trace.view;

import org.jspecify.annotations.NullMarked;
