/**
 * The simulator's chains: blocks with finality and reorgs, an Outbox and an Inbox that follow the
 * contracts' rules, a token transfer application, and each replica's RPC view with injectable
 * faults. All of it runs in one thread with virtual time, and draws randomness only from the
 * generator passed in.
 */
@NullMarked
package dev.mallard.testnet.sim.chain;

import org.jspecify.annotations.NullMarked;
