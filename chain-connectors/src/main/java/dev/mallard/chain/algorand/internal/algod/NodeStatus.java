package dev.mallard.chain.algorand.internal.algod;

import dev.mallard.chain.Printable;
import java.time.Duration;
import java.util.Optional;

/**
 * An algod's newest round and its sync status.
 *
 * @param consensusVersion the name of the protocol of the last round, which is a URL
 */
public record NodeStatus(
    long lastRound,
    String consensusVersion,
    Duration sinceLastRound,
    boolean isCatchingUp,
    Optional<MissingUpgrade> missingUpgrade) {
  static NodeStatus of(Json json) {
    return new NodeStatus(
        json.uint63("last-round"),
        Printable.of(json.text("last-version")),
        Duration.ofNanos(json.uint64("time-since-last-round")),
        json.uint64("catchup-time") != 0,
        MissingUpgrade.in(json));
  }
}
