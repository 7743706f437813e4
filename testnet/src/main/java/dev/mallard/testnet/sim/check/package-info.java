/**
 * Checkers that observe a simulation run and verify the protocol's guarantees.
 *
 * <p>A checker watches honest replicas from outside: their messages, durable writes and status. It
 * compares them with the finalized chains and with bounds derived from the run's parameters, so
 * that a bug in the node cannot also hide its own symptom. Checks are counted under the clauses of
 * docs/internals/PROTOCOL.md that they verify, so the counts show which clauses the runs exercise.
 */
@NullMarked
package dev.mallard.testnet.sim.check;

import org.jspecify.annotations.NullMarked;
