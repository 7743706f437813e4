package dev.mallard.watcher.view;

import dev.mallard.chain.model.StreamPosition;
import dev.mallard.operations.family.model.recover.RecoveryFacts;
import dev.mallard.operations.family.model.stream.RawDelivery;
import dev.mallard.operations.family.model.stream.StandingProof;
import dev.mallard.operations.family.model.trust.InboxTrust;
import dev.mallard.operations.flow.audit.SourceCheck;
import dev.mallard.stake.Hash32;
import dev.mallard.watcher.evidence.Proof;
import java.io.IOException;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.Set;

/** One chain of a watched connection, as one RPC endpoint serves it. All reads block. */
public interface ChainView {
  /**
   * The state of the incoming stream at the newest block.
   *
   * @param isPaused whether the guardian's pause or the administrator's hold stops its payouts
   * @param pausedUntil when both pause and hold end, if one is running and the contract says so
   * @param isInboxPaused whether the Inbox can be paused separately, and is paused
   * @param paysAfterExpiry whether the remote validator set has expired, the contracts still pay
   *     the transfers and refunds that forged entries have stored, and the administrator has
   *     announced no replacement of the set
   */
  record Observation(
      StreamPosition accepted,
      long block,
      Instant time,
      boolean isPaused,
      Optional<Instant> pausedUntil,
      boolean isInboxPaused,
      InboxTrust trust,
      boolean paysAfterExpiry) {
    private static final Instant TIME_MAX = Instant.parse("9999-01-01T00:00:00Z");

    /**
     * Rejects an absurd timestamp here, where it fails only this endpoint's task. It would
     * otherwise overflow in later arithmetic, outside that task.
     */
    public Observation {
      if (time.isAfter(TIME_MAX)) {
        throw new IllegalArgumentException("it returned an impossible timestamp");
      }
    }
  }

  /**
   * The payouts that waited in a block of this time, when the Inbox had accepted {@code accepted}
   * entries.
   */
  record Payouts(Instant time, long accepted, List<WaitingPayout> waiting) {}

  /** Names the endpoint, without its secrets. */
  String name();

  /** Returns whether the Inbox can be paused separately from payouts. It sends no request. */
  boolean hasInboxSwitch();

  Observation observe() throws IOException;

  /** Runs {@link Proof#isRewound} for a proof about the incoming stream. */
  boolean isRewound(Proof proof) throws IOException;

  /**
   * Reads the progress of the incoming stream's recovery from a forgery, or returns empty if {@code
   * mallard recover} does not support these chains.
   */
  Optional<RecoveryFacts> recovery(ChainView source, List<StandingProof> proofs) throws IOException;

  /** Returns the number of the finalized block, and fails unless its state can be read. */
  long finalizedBlock() throws IOException;

  /** Lists the incoming stream's payouts. Calls must not overlap. */
  Payouts payouts() throws IOException;

  /** Finds the incoming delivery that ended at a position, or fails. */
  RawDelivery delivery(StreamPosition end) throws IOException;

  /**
   * Checks whether this chain has sent the entries that the other chain's Inbox has accepted, with
   * {@link SourceCheck#check}.
   */
  SourceCheck.Result check(StreamPosition accepted, Instant sentBy) throws IOException;

  /**
   * Returns those entry hashes that occur in the outgoing stream, with {@link
   * SourceCheck#findSent}.
   */
  Set<Hash32> findSent(Set<Hash32> hashes) throws IOException;
}
