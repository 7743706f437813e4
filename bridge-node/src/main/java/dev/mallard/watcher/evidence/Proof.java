package dev.mallard.watcher.evidence;

import static dev.mallard.operations.family.chain.ChainNames.chainLabel;

import dev.mallard.operations.family.Deployment;
import dev.mallard.operations.family.Snapshot;
import dev.mallard.operations.family.model.stream.StandingProof;
import dev.mallard.operations.family.model.trust.InboxTrust;
import dev.mallard.operations.flow.audit.SourceCheck;
import dev.mallard.stake.RsmId;
import dev.mallard.stake.StreamId;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Instant;
import java.util.Comparator;
import java.util.List;

/**
 * The proof that an Inbox has accepted entries that the source did not send.
 *
 * @param block the destination's newest block when the proof was complete
 * @param findings one for each endpoint of the destination that shows such entries
 */
public record Proof(Instant provenAt, long block, List<Finding> findings) {
  public Proof {
    findings = List.copyOf(findings);
    if (findings.isEmpty() || findings.stream().anyMatch(one -> one.source().isEmpty())) {
      throw new IllegalArgumentException("a proof needs a refuted position");
    }
  }

  /**
   * A stream position that one endpoint of the destination has shown for the Inbox, and the
   * responses of the source's endpoints that contradict it.
   */
  public record Finding(String endpoint, Sighting sighting, List<Response> source) {}

  /** One source endpoint's result for a position. */
  public record Response(String endpoint, SourceCheck.Result result) {}

  /**
   * Returns the state of the Inbox's trust in the remote validator set when it showed the forged
   * entries. If endpoints differ, it returns the latest state.
   */
  public InboxTrust trust() {
    return findings.stream()
        .map(finding -> finding.sighting().trust())
        .max(
            Comparator.comparingLong(InboxTrust::replacements)
                .thenComparing(trust -> !trust.isRewinding()))
        .orElseThrow();
  }

  /**
   * Returns whether the Inbox has completed a rewind, which sets it back to a genuine delivery,
   * since it showed the forged entries. Any rewind counts, even one that removes no entry, because
   * it also replaces the signers' validator set.
   */
  public boolean isRewound(Deployment destination, RsmId source) throws IOException {
    InboxTrust then = trust();
    InboxTrust now = destination.pin(source, Snapshot.Scope.STREAMS).trust();
    return mayBeRewound(now)
        && (then.isRewinding()
            || destination.history().replacementsAtLastRewind(source) > then.replacements());
  }

  /**
   * Returns whether a rewind of the Inbox may have undone this forgery, judging only by the Inbox's
   * present state: its validator set was replaced since, and no rewind is in progress. {@link
   * #isRewound} gives the definite result.
   */
  public boolean mayBeRewound(InboxTrust now) {
    InboxTrust then = trust();
    return !now.isRewinding()
        && !now.hasSameHistory(then)
        && now.replacements() >= then.replacements();
  }

  /**
   * Returns whether this proof also shows another observation of the Inbox to be forged. That is so
   * if both have the same stream position, and the Inbox's validator set was not replaced between
   * them.
   */
  public boolean refutes(Sighting other) {
    return findings.stream()
        .map(Finding::sighting)
        .anyMatch(own ->
            own.accepted().equals(other.accepted()) && own.trust().hasSameHistory(other.trust()));
  }

  /** Converts this proof to the form that the recovery commands use, given its evidence file. */
  public StandingProof asStanding(StreamId stream, Path file) {
    Sighting seen = findings.getFirst().sighting();
    return new StandingProof(stream, seen.accepted(), seen.block(), provenAt, file);
  }

  public String describe(StreamId stream) {
    Finding first = findings.getFirst();
    SourceCheck.Result source = first.source().getFirst().result();
    return (chainLabel(stream.destination())
            + " has accepted entries up to "
            + first.sighting().accepted().count())
        + (", but at its finalized block " + source.block() + ", " + chainLabel(stream.source()))
        + (source.outcome() == SourceCheck.Outcome.ABSENT
            ? " had sent only " + source.sent().count()
            : " had sent different ones");
  }
}
