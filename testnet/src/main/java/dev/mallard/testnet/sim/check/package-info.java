/**
 * Checkers that observe a simulation run and verify the protocol's guarantees.
 *
 * <p>A checker watches honest replicas from outside: their messages, durable writes and status. It
 * compares them with the finalized chains and with bounds derived from the plan, so that a bug in
 * the node cannot also hide its own symptom. Every check counts towards a clause of
 * docs/PROTOCOL.md, which shows whether the runs exercise that clause.
 */
@NullMarked
package dev.mallard.testnet.sim.check;

import org.jspecify.annotations.NullMarked;
