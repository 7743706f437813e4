package dev.mallard.operations.algorand.replace;

import static dev.mallard.chain.model.UnixTime.capped;
import static dev.mallard.operations.family.chain.ChainNames.chainLabel;

import dev.mallard.chain.algorand.internal.contracts.BridgeReader;
import dev.mallard.chain.algorand.internal.contracts.model.StreamBox;
import dev.mallard.operations.algorand.client.AlgorandChain;
import dev.mallard.operations.family.model.trust.ReplacementNotice;
import dev.mallard.stake.RsmId;
import java.io.IOException;
import java.time.Duration;
import java.time.Instant;
import java.util.Optional;

/**
 * The state of the notice period that must pass between announcing and making the replacement of a
 * remote chain's validator set, by the rules of the Outbox's {@code notices.py}. Times are in
 * seconds.
 *
 * @param announcedAt the last announcement, even if it has ended
 * @param readyAt when an announced replacement may be made, if nothing restarts the notice
 * @param now the timestamp of the last block, which the next call sees
 */
public record OutboxNotice(
    RsmId chain, RsmId remote, boolean isAnnounced, long announcedAt, long readyAt, long now) {
  private static final long REPLACEMENT_SECONDS = Duration.ofDays(14).toSeconds();
  private static final long ANNOUNCEMENT_SECONDS_MIN = Duration.ofHours(1).toSeconds();

  static OutboxNotice read(AlgorandChain local, RsmId remote) throws IOException {
    BridgeReader reader = local.reader();
    StreamBox stream =
        reader.stream(remote)
            .orElseThrow(() ->
                new IOException(
                    chainLabel(local.id()) + " is not connected to " + chainLabel(remote)))
            .value();
    return of(
        local.id(), remote, stream, reader.globals().settings().noticeSeconds(), local.time());
  }

  /**
   * Derives the state of a validator set's announced replacement from the stream's box, and from
   * the Outbox's notice period.
   */
  public static OutboxNotice of(
      RsmId chain, RsmId remote, StreamBox stream, long noticeSeconds, Instant now) {
    long announcedAt = capped(stream.announcedAt());
    long quietSince = Math.max(capped(stream.disturbedUntil()), capped(stream.payoutsResumeAt()));
    long readyAt = Math.max(announcedAt, quietSince) + capped(noticeSeconds);
    return new OutboxNotice(
        chain, remote, stream.isAnnounced(), announcedAt, readyAt, now.getEpochSecond());
  }

  /**
   * Returns the announced replacement in the form that all kinds of chain share. Call it only if
   * {@link #isAnnounced} is true.
   */
  public ReplacementNotice announced() {
    Instant ready = Instant.ofEpochSecond(readyAt);
    return ReplacementNotice.announced(
        ready, Optional.of(ready.plusSeconds(REPLACEMENT_SECONDS)), Instant.ofEpochSecond(now));
  }

  boolean isLapsed() {
    return now > readyAt + REPLACEMENT_SECONDS;
  }

  void requireCanAnnounce() throws IOException {
    if (isAnnounced && !isLapsed()) {
      throw new IOException("a replacement is already announced: " + period());
    }
    long earliest = announcedAt + ANNOUNCEMENT_SECONDS_MIN;
    if (now < earliest) {
      throw new IOException(
          "the last announcement is less than an hour old: wait until "
              + Instant.ofEpochSecond(earliest));
    }
  }

  void requireAnnounced() throws IOException {
    if (!isAnnounced) {
      throw new IOException(
          ("no replacement of the validator set of " + chainLabel(remote) + " is announced: ")
              + (announcement() + " starts a notice"));
    }
  }

  void requirePassed() throws IOException {
    requireAnnounced();
    if (now < readyAt) {
      throw new IOException("the notice has not passed: " + period());
    }
    if (isLapsed()) {
      throw new IOException(
          ("the announcement lapsed at " + Instant.ofEpochSecond(readyAt + REPLACEMENT_SECONDS))
              + (": start the notice again with " + announcement()));
    }
  }

  private String period() {
    return ("the set can be replaced from " + Instant.ofEpochSecond(readyAt))
        + (" until " + Instant.ofEpochSecond(readyAt + REPLACEMENT_SECONDS))
        + (", and the time on " + chainLabel(chain) + " is " + Instant.ofEpochSecond(now));
  }

  private String announcement() {
    return "`mallard council call Outbox.announceReplacement " + remote + " --at " + chain + "`";
  }
}
