package dev.mallard.watcher.view;

import dev.mallard.stake.Hash32;
import java.time.Instant;

/**
 * A delayed payout of the TokenBridge, reduced to the fields that the watcher stores and compares
 * between endpoints.
 *
 * @param name the name by which commands identify the payout
 * @param cause the hash of the incoming entry that caused it; zero on version 1 contracts
 * @param readyAt the time from which any account can release it, unless payouts are paused
 */
public record WaitingPayout(String name, Hash32 cause, Instant readyAt) {}
