/** Virtual time, and the workers and timers that run on it. */
@NullMarked
package dev.mallard.testnet.sim.time;

import org.jspecify.annotations.NullMarked;
