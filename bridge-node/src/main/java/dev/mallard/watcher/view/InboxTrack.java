package dev.mallard.watcher.view;

import dev.mallard.chain.model.StreamPosition;
import dev.mallard.operations.flow.audit.SourceCheck;
import dev.mallard.watcher.evidence.Sighting;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.function.Function;
import java.util.stream.Stream;

/**
 * The stream positions that one endpoint has shown for an Inbox, and that are not yet verified
 * against the source. A position's running hash covers all earlier entries, so two positions
 * suffice: the newest, and an older one. The older one keeps the time at which it was first seen,
 * so that an attacker cannot postpone the verdict by delivering more entries.
 */
public final class InboxTrack {
  private StreamPosition verified;
  private Optional<Sighting> oldest;
  private Optional<Sighting> newest;
  private Optional<Instant> uncheckedSince;

  /** The part of a track that survives a restart. */
  public record Saved(
      StreamPosition verified, Optional<Sighting> oldest, Optional<Instant> uncheckedSince) {
    public static final Saved NONE =
        new Saved(StreamPosition.START, Optional.empty(), Optional.empty());
  }

  public InboxTrack(Saved saved) {
    verified = saved.verified();
    oldest = saved.oldest();
    newest = oldest;
    uncheckedSince = saved.uncheckedSince();
  }

  public Saved save() {
    return new Saved(verified, oldest, uncheckedSince);
  }

  public void see(ChainView.Observation seen, Instant now) {
    StreamPosition accepted = seen.accepted();
    // Ignore a block from before the oldest unverified position was seen, as a lagging RPC can
    // return.
    if (oldest
        .filter(one -> seen.block() < one.block() && seen.time().isBefore(one.seenAt()))
        .isPresent()) {
      return;
    }
    // Forget the unverified positions once the validator set was replaced. After a rewind, the
    // Inbox may have advanced beyond a forged position with genuine entries.
    if (oldest.filter(one -> !one.trust().hasSameHistory(seen.trust())).isPresent()) {
      verifyAll(verified);
    }
    if (newest.filter(one -> one.accepted().equals(accepted)).isPresent()) {
      return;
    }
    if (accepted.equals(verified) || accepted.count() == 0) {
      verifyAll(accepted);
      return;
    }
    // The Inbox is not beyond the verified position, and differs from it. So a reorg or a rewind
    // has undone that position, and verification starts again.
    if (accepted.count() <= verified.count()) {
      verified = StreamPosition.START;
    }
    newest = Optional.of(new Sighting(accepted, seen.block(), seen.time(), seen.trust(), now));
    oldest =
        oldest
            .filter(
                one -> one.accepted().count() < accepted.count() || one.accepted().equals(accepted))
            .or(() -> newest);
    uncheckedSince = uncheckedSince.or(() -> Optional.of(now));
  }

  /**
   * Applies the source's verdicts on the unverified stream positions. It stops tracking a position
   * that the source has confirmed, or that it will never be able to confirm or refute.
   */
  public void apply(Function<Sighting, SourceCheck.Outcome> outcomes) {
    if (oldest.isEmpty() || newest.isEmpty()) {
      return;
    }
    SourceCheck.Outcome older = outcomes.apply(oldest.get());
    if (outcomes.apply(newest.get()) == SourceCheck.Outcome.GENUINE) {
      verifyAll(newest.get().accepted());
    } else if (older == SourceCheck.Outcome.GENUINE) {
      verified = oldest.get().accepted();
      oldest = newest;
      uncheckedSince = newest.map(Sighting::seenAt);
    } else if (older == SourceCheck.Outcome.UNREADABLE) {
      oldest = newest;
    }
  }

  private void verifyAll(StreamPosition accepted) {
    verified = accepted;
    oldest = Optional.empty();
    newest = Optional.empty();
    uncheckedSince = Optional.empty();
  }

  /** Returns the positions to check, oldest first. */
  public List<Sighting> unverified() {
    return Stream.concat(oldest.stream(), newest.stream()).distinct().toList();
  }

  /**
   * Marks all entries as unverified, so that the Inbox's position is checked again, as after a
   * reorg of the source.
   */
  public void forgetVerified() {
    verified = StreamPosition.START;
  }

  public StreamPosition verifiedPosition() {
    return verified;
  }

  /** Returns the number of entries that are known to be genuine. */
  public long verified() {
    return verified.count();
  }

  public Optional<Instant> uncheckedSince() {
    return uncheckedSince;
  }
}
