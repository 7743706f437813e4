package dev.mallard.operations.flow.recover;

import dev.mallard.chain.model.Payout;
import dev.mallard.operations.family.model.recover.KeptRefund;
import dev.mallard.operations.family.model.recover.RecoveryFacts;
import dev.mallard.operations.family.model.recover.RecoveryStep;
import dev.mallard.stake.BridgeAddress;
import dev.mallard.stake.RsmId;
import java.math.BigInteger;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.OptionalLong;

/**
 * The state of a stream's recovery as JSON, with every forged entry, payout and step.
 *
 * @param proofs the evidence files of the watchers' standing proofs
 * @param next the text of the first step
 */
public record RecoveryReport(
    RsmId source,
    RsmId destination,
    boolean ok,
    boolean hasDiverged,
    boolean hasForgedSet,
    long sent,
    long accepted,
    long sequence,
    long refundsInFlight,
    Optional<RecoveryFacts.Anchor> anchor,
    List<RecoveryFacts.ForgedEntry> forgedEntries,
    List<ForgedPayout> forgedPayouts,
    List<ForgedPayout> forgedRefunds,
    List<KeptRefund> keptRefunds,
    List<BridgeAddress> slashable,
    List<String> proofs,
    Optional<String> next,
    List<Step> steps) {

  record ForgedPayout(
      BigInteger number,
      String token,
      BigInteger amount,
      String recipient,
      Optional<String> readyAt) {
    static ForgedPayout of(Payout payout) {
      var readyAt = payout.readyAt().map(Instant::toString);
      return new ForgedPayout(
          payout.key(), payout.token().toHex(), payout.amount(), payout.owner(), readyAt);
    }
  }

  record Step(
      RecoveryStep.Action action,
      RsmId chain,
      RecoveryStep.Actor actor,
      boolean due,
      Optional<String> notBefore,
      Optional<String> deadline,
      OptionalLong proposal,
      List<String> commands,
      String text) {
    static Step of(RecoveryStep step, StepText text) {
      return new Step(
          step.action(),
          step.chain(),
          step.action().actor(),
          step.isDue(),
          step.dueAt().map(Instant::toString),
          step.deadline().map(Instant::toString),
          step.proposal().stream().mapToLong(one -> one.id()).findFirst(),
          text.commands(),
          text.text());
    }
  }

  /** Returns the report of a stream's facts, and of the steps that follow from them. */
  public static RecoveryReport of(RecoveryFacts facts, List<RecoveryStep> steps) {
    RecoveryFacts.History history = facts.history();
    List<Step> worded =
        steps.stream().map(step -> Step.of(step, StepText.of(step, facts))).toList();
    return new RecoveryReport(
        facts.source().chain(),
        facts.destination().chain(),
        steps.isEmpty(),
        history.hasDiverged(),
        history.forgedSet().isPresent(),
        history.sent(),
        history.accepted(),
        history.sequence(),
        facts.reverse().refundsInFlight().size(),
        history.anchor(),
        history.forgedEntries(),
        facts.payouts().payouts().stream().map(ForgedPayout::of).toList(),
        facts.reverse().refunds().payouts().stream().map(ForgedPayout::of).toList(),
        facts.reverse().keptRefunds(),
        facts.validators().slashable(),
        history.proofs().stream().map(proof -> proof.file().toString()).toList(),
        worded.stream().findFirst().map(Step::text),
        worded);
  }
}
