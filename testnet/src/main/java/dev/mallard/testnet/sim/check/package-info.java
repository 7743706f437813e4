/** Checkers of the protocol's guarantees, which observe a run. */
@NullMarked
package dev.mallard.testnet.sim.check;

import org.jspecify.annotations.NullMarked;
