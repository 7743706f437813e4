/** Records the events of a simulator run and computes their digest. */
@NullMarked
package dev.mallard.testnet.sim.trace;

import org.jspecify.annotations.NullMarked;
