package dev.mallard.operations.flow.recover;

import dev.mallard.chain.model.Payout;
import dev.mallard.chain.model.StreamPosition;
import dev.mallard.operations.family.model.recover.RecoveryFacts;
import dev.mallard.operations.family.model.recover.RecoverySide;
import dev.mallard.operations.family.model.recover.RecoveryStep;
import dev.mallard.operations.family.model.stream.StandingProof;
import dev.mallard.operations.family.model.trust.ReplacementNotice;
import dev.mallard.operations.family.model.trust.SetTrust;
import dev.mallard.stake.BridgeAddress;
import dev.mallard.stake.Hash32;
import dev.mallard.stake.RsmId;
import dev.mallard.stake.StreamId;
import java.math.BigInteger;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.Set;

/**
 * Builds the chain state from which the steps of a recovery from a forgery are planned. Initially,
 * chain 1 has just accepted an entry that chain 2's validators have forged.
 */
public final class Incident {
  public static final Instant NOW = Instant.parse("2027-01-01T00:00:00Z");

  public final Side destination = new Side(1, 2);
  public final Side source = new Side(2, 1);
  public boolean hasDiverged = true;
  public Instant expiry = day(20);
  public Optional<Instant> reverseExpiry = Optional.of(day(20));
  Optional<Instant> noticeEnd = Optional.empty();
  OptionalLong update = OptionalLong.empty();
  List<Long> refundsInFlight = List.of();
  List<BridgeAddress> slashable = List.of();
  boolean hasForgedEntry = true;
  boolean hasProof;
  boolean isRewinding;
  boolean areFaulty;
  boolean areSignersOut;
  boolean hasOwnRefunds;
  boolean hasTokens = true;
  boolean canRewind = true;
  boolean paysAfterExpiry;
  boolean hasTinyLimits;

  /** One chain of the incident. */
  public static final class Side {
    public Optional<Instant> pausedUntil = Optional.empty();
    final RsmId chain;
    final RsmId remote;
    final List<Payout> forged = new ArrayList<>();
    final Set<BigInteger> genuine = new HashSet<>();
    final List<RecoverySide.Proposal> proposals = new ArrayList<>();
    Optional<Instant> cooldownEnd = Optional.empty();
    Optional<Instant> inboxPausedUntil = Optional.empty();
    boolean hasCouncil;
    boolean hasRanges = true;

    Side(long chain, long remote) {
      this.chain = new RsmId(chain);
      this.remote = new RsmId(remote);
    }

    void forge(long number, long amount, Instant readyAt) {
      forge(number, BridgeAddress.ZERO, BigInteger.valueOf(amount), readyAt);
    }

    void forge(long number, BridgeAddress token, BigInteger amount, Instant readyAt) {
      forged.add(
          new Payout(
              chain,
              BigInteger.valueOf(number),
              Optional.empty(),
              remote.value(),
              number,
              token,
              amount,
              BridgeAddress.ZERO,
              "0x00",
              Optional.of(readyAt),
              Optional.empty(),
              Hash32.ZERO,
              Optional.empty()));
    }

    void propose(String call, Optional<Instant> readyAt) {
      hasCouncil = true;
      proposals.add(
          new RecoverySide.Proposal(
              proposals.size() + 1L,
              List.of(call.split(" ")),
              readyAt,
              readyAt.filter(at -> !at.isAfter(NOW)).isPresent()));
    }

    RecoverySide build() {
      return new RecoverySide(
          chain,
          remote,
          NOW,
          new RecoverySide.Switch(
              pausedUntil, pausedUntil.isEmpty() && cooldownEnd.isEmpty(), cooldownEnd),
          new RecoverySide.Switch(inboxPausedUntil, inboxPausedUntil.isEmpty(), Optional.empty()),
          hasCouncil ? Set.of(RecoveryStep.Actor.ADMINISTRATOR) : Set.of(),
          proposals);
    }

    RecoverySide.Forged payouts() {
      return new RecoverySide.Forged(forged, genuine, hasRanges);
    }
  }

  /** Returns the time that is some days after {@link #NOW}. */
  public static Instant day(int days) {
    return NOW.plus(Duration.ofDays(days));
  }

  /** Returns the facts as they are set now. */
  public RecoveryFacts facts() {
    StreamId stream = new StreamId(source.chain, destination.chain);
    Path file = Path.of("my watcher", "evidence.json");
    return new RecoveryFacts(
        source.build(),
        destination.build(),
        new RecoveryFacts.Contracts("2.2", hasTokens, canRewind, paysAfterExpiry, hasTinyLimits),
        new RecoveryFacts.History(
            1,
            1,
            2,
            2,
            Optional.of(new RecoveryFacts.Anchor(1, 1)).filter(_ -> hasDiverged),
            hasDiverged && hasForgedEntry
                ? List.of(new RecoveryFacts.ForgedEntry(2, "0x00"))
                : List.of(),
            OptionalLong.empty(),
            hasProof
                ? List.of(new StandingProof(stream, StreamPosition.START, 1, NOW, file))
                : List.of(),
            isRewinding),
        new SetTrust(
            destination.chain,
            source.chain,
            Optional.of(expiry),
            NOW.isAfter(expiry),
            Optional.empty(),
            noticeEnd
                .map(end ->
                    ReplacementNotice.announced(
                        end, Optional.of(end.plus(Duration.ofDays(14))), NOW))
                .orElse(ReplacementNotice.none(false)),
            Optional.empty()),
        !NOW.isAfter(expiry),
        destination.payouts(),
        new RecoveryFacts.Validators(
            slashable, Optional.empty(), false, areFaulty, false, areSignersOut),
        new RecoveryFacts.Reverse(
            reverseExpiry, update, refundsInFlight, source.payouts(), List.of(), hasOwnRefunds));
  }

  List<RecoveryStep> steps() {
    return Runbook.steps(facts());
  }
}
