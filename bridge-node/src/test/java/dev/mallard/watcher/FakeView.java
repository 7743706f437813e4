package dev.mallard.watcher;

import dev.mallard.chain.model.StreamPosition;
import dev.mallard.operations.family.model.recover.RecoveryFacts;
import dev.mallard.operations.family.model.stream.RawDelivery;
import dev.mallard.operations.family.model.stream.StandingProof;
import dev.mallard.operations.family.model.trust.InboxTrust;
import dev.mallard.operations.flow.audit.SourceCheck;
import dev.mallard.operations.flow.audit.SourceCheck.Outcome;
import dev.mallard.stake.Hash32;
import dev.mallard.watcher.evidence.Proof;
import dev.mallard.watcher.view.ChainView;
import dev.mallard.watcher.view.WaitingPayout;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.time.Instant;
import java.time.InstantSource;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.LongFunction;

/** One endpoint's view of a stream. It serves as the source or as the destination. */
final class FakeView implements ChainView {
  StreamPosition accepted = StreamPosition.START;
  List<WaitingPayout> waiting = List.of();
  boolean isPaused;
  Optional<Instant> pausedUntil = Optional.empty();
  boolean isInboxPaused;
  boolean hasInboxSwitch = true;
  boolean paysAfterExpiry;
  boolean isRewound;
  boolean isDown;
  boolean failsToList;
  boolean lacksFinality;
  boolean lacksOldLogs;
  InboxTrust trust = new InboxTrust(Instant.MAX, 0, false);
  StreamPosition failsFor = StreamPosition.START;
  Optional<RecoveryFacts> recovery = Optional.empty();
  long sent;

  /** The source's position after a number of entries. */
  LongFunction<StreamPosition> history = FakeView::genuine;

  long prunedBelow;
  Set<Hash32> sentHashes = Set.of();

  /**
   * Supplies the timestamp of the newest block, which is also finalized. There is one block per
   * second.
   */
  InstantSource clock;

  FakeView(InstantSource clock) {
    this.clock = clock;
  }

  static StreamPosition genuine(long count) {
    return new StreamPosition(count, hash(count));
  }

  static StreamPosition forged(long count) {
    return new StreamPosition(count, hash(-count));
  }

  static Hash32 hash(long seed) {
    return Hash32.of(ByteBuffer.allocate(32).putLong(seed).array());
  }

  /**
   * Sets the Inbox back to an earlier position, as the recovery from a forgery does. Such a rewind
   * also installs a trusted validator set.
   */
  void rewind(StreamPosition anchor) {
    accepted = anchor;
    trust = new InboxTrust(Instant.MAX, trust.replacements() + 1, false);
    isRewound = true;
  }

  void freeze() {
    clock = InstantSource.fixed(clock.instant());
  }

  private <T> T respond(T value) throws IOException {
    if (isDown) {
      throw new IOException("connection refused");
    }
    return value;
  }

  @Override
  public String name() {
    return "fake";
  }

  @Override
  public Observation observe() throws IOException {
    return respond(
        new Observation(
            accepted,
            clock.instant().getEpochSecond(),
            clock.instant(),
            isPaused,
            pausedUntil.filter(_ -> isPaused),
            isInboxPaused,
            trust,
            paysAfterExpiry));
  }

  @Override
  public boolean hasInboxSwitch() {
    return hasInboxSwitch;
  }

  @Override
  public boolean isRewound(Proof proof) throws IOException {
    return respond(isRewound && proof.mayBeRewound(trust));
  }

  @Override
  public Optional<RecoveryFacts> recovery(ChainView source, List<StandingProof> proofs)
      throws IOException {
    if (lacksOldLogs) {
      throw new IOException("history has been pruned");
    }
    return respond(recovery);
  }

  @Override
  public long finalizedBlock() throws IOException {
    if (lacksFinality) {
      throw new IOException("missing trie node");
    }
    return respond(1L);
  }

  @Override
  public Payouts payouts() throws IOException {
    if (failsToList) {
      throw new IOException("missing trie node");
    }
    return respond(new Payouts(clock.instant(), accepted.count(), waiting));
  }

  @Override
  public RawDelivery delivery(StreamPosition end) throws IOException {
    return respond(new RawDelivery(1, "0x01", "0x5163"));
  }

  @Override
  public SourceCheck.Result check(StreamPosition position, Instant sentBy) throws IOException {
    if (position.equals(failsFor)) {
      throw new IOException("timeout");
    }
    Outcome outcome =
        position.equals(history.apply(position.count())) ? Outcome.GENUINE : Outcome.CONFLICT;
    if (position.count() > sent) {
      outcome = clock.instant().isAfter(sentBy) ? Outcome.ABSENT : Outcome.PENDING;
    } else if (position.count() < prunedBelow) {
      outcome = Outcome.UNREADABLE;
    }
    return respond(new SourceCheck.Result(outcome, 1, clock.instant(), history.apply(sent)));
  }

  @Override
  public Set<Hash32> findSent(Set<Hash32> hashes) throws IOException {
    return respond(sentHashes);
  }
}
