/**
 * Virtual time, and the workers and timers that run on it.
 *
 * <p>One event queue orders all work, and the clock jumps from each event to the next. Runs are
 * therefore deterministic, and long timeouts cost no real time.
 */
@NullMarked
package dev.mallard.testnet.sim.time;

import org.jspecify.annotations.NullMarked;
