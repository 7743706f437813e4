/** Checkers that observe a simulation run and verify the protocol's guarantees. */
@NullMarked
package dev.mallard.testnet.sim.check;

import org.jspecify.annotations.NullMarked;
