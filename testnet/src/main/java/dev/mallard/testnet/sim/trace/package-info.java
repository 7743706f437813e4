/** The events of a run, recorded and digested. */
@NullMarked
package dev.mallard.testnet.sim.trace;

import org.jspecify.annotations.NullMarked;
