/** Forwarding and no-op implementations of a replica's ports, shared with the benchmarks. */
@NullMarked
package dev.mallard.testnet.sim.forward;

import org.jspecify.annotations.NullMarked;
