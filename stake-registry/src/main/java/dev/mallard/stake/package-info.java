/**
 * Value types for validators and their stake: identities, validator sets, fault models, quorums and
 * apportionment.
 *
 * <p>All types depend only on {@code java.base}, and use no threads, I/O or clock. The protocol
 * core does its stake arithmetic with them, so two replicas with the same validator set always
 * reach the same decision ([SCHED-5]).
 */
@NullMarked
package dev.mallard.stake;

import org.jspecify.annotations.NullMarked;
