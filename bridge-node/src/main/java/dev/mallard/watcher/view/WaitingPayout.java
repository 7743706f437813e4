package dev.mallard.watcher.view;

import dev.mallard.stake.Hash32;
import java.time.Instant;

/**
 * What the watcher compares between endpoints, and stores, of a TokenBridge's waiting payout.
 *
 * @param name the name by which commands take it
 * @param cause the hash of the incoming entry that caused it; zero on version 1 contracts
 * @param readyAt the time from which any account can release it, unless payouts are paused
 */
public record WaitingPayout(String name, Hash32 cause, Instant readyAt) {}
