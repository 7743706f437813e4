/**
 * The deterministic simulator. It runs the node's own classes for whole clusters in one thread with
 * virtual time, injects the faults of docs/ARCHITECTURE.md as drawn from one seed, and checks every
 * guarantee after every step.
 */
@NullMarked
package dev.mallard.testnet.sim;

import org.jspecify.annotations.NullMarked;
