package dev.mallard.watcher.evidence;

import dev.mallard.chain.model.StreamPosition;
import dev.mallard.operations.family.model.trust.InboxTrust;
import java.time.Duration;
import java.time.Instant;

/**
 * Records when an endpoint first showed that the Inbox had accepted the entries up to a stream
 * position.
 *
 * @param block the endpoint's newest block then, whose timestamp is {@code blockTime}
 * @param seenAt by the watcher's clock, after the response had arrived
 */
public record Sighting(
    StreamPosition accepted, long block, Instant blockTime, InboxTrust trust, Instant seenAt) {
  /**
   * Returns the time after which every finalized source block has these entries, if they are
   * genuine. It adds the margin to the later of the block's timestamp and the watcher's own time,
   * in case the watcher's clock is slow.
   */
  public Instant sentBy(Duration clockMargin) {
    return (blockTime.isAfter(seenAt) ? blockTime : seenAt).plus(clockMargin);
  }
}
