package dev.mallard.operations.flow.recover;

import static dev.mallard.operations.family.chain.ChainNames.chainLabel;

import dev.mallard.operations.family.model.recover.RecoveryFacts;
import dev.mallard.operations.family.model.recover.RecoverySide;
import dev.mallard.operations.family.model.recover.RecoveryStep;
import dev.mallard.operations.family.model.recover.RecoveryStep.Action;
import dev.mallard.operations.family.model.recover.RecoveryStep.Actor;
import dev.mallard.operations.family.model.stream.StandingProof;
import dev.mallard.text.ShellWord;
import java.nio.file.Path;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * The wording of a step: who must do what, with which commands, and by when.
 *
 * @param commands the commands that take the step, without the options that name a key
 */
public record StepText(String text, List<String> commands) {

  /** Words one of {@link Runbook#steps}. */
  public static StepText of(RecoveryStep step, RecoveryFacts facts) {
    RecoverySide side = facts.sideOf(step);
    return of(step, side, task(step, facts), commands(step, side, evidenceOptions(facts)));
  }

  /** Words one of {@link Runbook#precautions}. */
  public static StepText ofPrecaution(RecoveryStep step, RecoverySide side) {
    String task = "keep payouts held as a precaution";
    return of(step, side, task, commands(step, side, ""));
  }

  private static StepText of(
      RecoveryStep step, RecoverySide side, String task, List<String> commands) {
    String list = commands.stream().map(one -> "`" + one + "`").collect(Collectors.joining(", "));
    String when =
        step.dueAt().map(time -> ", from " + time).orElse("")
            + step.deadline()
                .map(time -> time.isAfter(side.now()) ? ", before " + time : ", at once")
                .orElse("");
    return new StepText(
        task
            + (list.isEmpty() ? "" : ": " + list)
            + (step.action() == Action.WAIT ? "" : " (" + actor(step, side) + when + ")"),
        commands);
  }

  private static String actor(RecoveryStep step, RecoverySide side) {
    String chain = chainLabel(step.chain());
    Actor actor = step.action().actor();
    if (step.proposal().isPresent() && step.isOpen()) {
      return step.proposal().get().readyAt().isPresent()
          ? "any account on " + chain + ", because the council has approved"
          : "further validators of " + chain + ", whose council has too few approvals";
    }
    if (side.councilRoles().contains(actor)) {
      return "the council of " + chain;
    }
    return switch (actor) {
      case GUARDIAN -> "the guardian of " + chain;
      case ADMINISTRATOR -> "the administrator of " + chain;
      case ANY_ACCOUNT -> "any account on " + chain;
      case VALIDATORS -> "validators of " + chain;
      case OPERATOR -> "each watcher's operator";
    };
  }

  private static String task(RecoveryStep step, RecoveryFacts facts) {
    boolean isOnSource = step.chain().equals(facts.source().chain());
    String paused = "pause payouts" + (isOnSource ? ", so that the forgers' refunds wait" : "");
    return switch (step.action()) {
      case PAUSE -> pauseTask(paused, step, facts);
      case PAUSE_INBOX -> "stop deliveries during the cooldown; waiting payouts still fall due";
      case PROLONG ->
          "keep payouts held "
              + (isOnSource
                  ? "while the forgers have refunds, or can cause some"
                  : holdReason(facts));
      case SLASH -> "slash the signers, if a node of their chain rules out a reorg";
      case CANCEL -> isOnSource ? "cancel the refunds" : "cancel the forged payouts";
      case DELIVER -> deliveryTask(step, facts);
      case DELAY_REFUNDS ->
          "delay the refunds with tiny rate limits, as \"Delay forged refunds without a pause\" in"
              + " docs/operate/RECOVERY.md describes";
      case LIMIT ->
          "set a tiny rate limit for each token before payouts resume, and restore it only after"
              + " the rewind";
      case REPLACE_VALIDATORS ->
          "new validators bond until the stake floor is reached and the signers hold less than a"
              + " third, and run their nodes, which start an epoch";
      case START_EPOCH -> "run the nodes, which start an epoch with an unexpired validator set";
      case DISMISS -> dismissalTask(facts);
      case ANNOUNCE ->
          step.isOpen()
              ? "start the notice"
              : "start the notice if the validator set expires, or the signers forge again";
      case RESUME -> resumptionTask(step, facts);
      case WAIT ->
          ("wait until the notice ends at " + step.notBefore().orElseThrow())
              + "; a pause or cancellation restarts it";
      case REANCHOR -> "re-anchor the Inbox with the new validators" + noticeState(facts);
      case RENEW -> "renew the validator set" + noticeState(facts);
      case UNWIND -> "finish the rewind, and cancel the void payouts";
      case MIGRATE ->
          "contracts version 1 cannot re-anchor a stream: keep payouts held, and deploy a successor";
    };
  }

  private static String pauseTask(String task, RecoveryStep step, RecoveryFacts facts) {
    RecoverySide side = facts.sideOf(step);
    return task
        + (side.payouts().canPause() ? "" : ", as soon as the cooldown ends")
        + (facts.trust().isAnnounced() ? ", although that restarts the notice" : "");
  }

  private static String holdReason(RecoveryFacts facts) {
    if (!facts.contracts().canRewind()) {
      return "permanently";
    }
    String cancelled = "the last forged payout is cancelled";
    if (facts.acceptsDeliveries()) {
      Instant expiry = facts.trust().trustedUntil().orElseThrow();
      return "until the forgers' validator set has expired, at " + expiry + ", and " + cancelled;
    }
    return "until " + (facts.payouts().isEmpty() ? "the tiny rate limits are in force" : cancelled);
  }

  private static String deliveryTask(RecoveryStep step, RecoveryFacts facts) {
    RecoveryFacts.Reverse reverse = facts.reverse();
    String source = chainLabel(step.chain());
    String destination = chainLabel(step.remote());
    if (step.lastEntry().isEmpty()) {
      return ("deliver the next validator set of " + destination)
          + (" once its nodes have started an epoch, so that " + source + " keeps trusting it");
    }
    String task =
        step.lastEntry().equals(reverse.update())
            ? "deliver the new validator set of " + destination
            : "deliver the forgers' refunds, so that they can be cancelled";
    if (step.isDue()) {
      return task;
    }
    if (reverse.trustedUntil().isEmpty()) {
      return task + ", once " + source + " has renewed the validator set of " + destination;
    }
    return facts.source().inbox().isPaused()
        ? task + ", once the Inbox of " + source + " has resumed"
        : task + ", but only after payouts on " + source + " are paused for another day";
  }

  private static String dismissalTask(RecoveryFacts facts) {
    return "the signers have left the trusted validator set: unless they have returned under new"
        + " keys, dismiss the proof, after which the guardian can resume"
        + (facts.trust().isAnnounced() ? " and the administrator withdraw the announcement" : "");
  }

  private static String resumptionTask(RecoveryStep step, RecoveryFacts facts) {
    if (facts.reverse().hasOwnRefunds()) {
      return "resume once the refunds of the other stream's forgery are cancelled";
    }
    return step.isOpen()
        ? "the forgery is contained: resume, so that the notice runs"
        : "resume once payouts need no longer be held, so that the notice runs";
  }

  private static String noticeState(RecoveryFacts facts) {
    return facts
        .trust()
        .notice()
        .readyAt()
        .map(ready ->
            ready.isAfter(facts.destination().now())
                ? " after the notice"
                : ", now that the notice has passed")
        .orElse("");
  }

  private static List<String> commands(RecoveryStep step, RecoverySide side, String evidence) {
    String at = " --at " + step.chain();
    String checked = step.action() == Action.REANCHOR ? evidence : "";
    if (step.proposal().isPresent() && step.isOpen()) {
      return List.of("mallard council approve " + step.proposal().get().id() + at + checked);
    }
    boolean isByCouncil = side.councilRoles().contains(step.action().actor());
    String council = "mallard council " + (isByCouncil ? "propose " : "call ");
    String call = council + String.join(" ", step.call()) + at + checked;
    String pair = at + " --with " + step.remote();
    return switch (step.action()) {
      case PAUSE -> List.of(isByCouncil ? call : "mallard pause" + pair);
      case PAUSE_INBOX ->
          List.of(isByCouncil ? call : "mallard pause" + pair + " --contract Inbox");
      case RESUME -> onlyIfDue(step, isByCouncil ? call : "mallard resume" + pair + evidence);
      case ANNOUNCE -> onlyIfDue(step, call);
      case PROLONG, CANCEL, REANCHOR, RENEW -> List.of(call);
      case SLASH -> List.of("mallard recover report --from " + step.chain());
      case UNWIND -> List.of("mallard recover unwind --from " + step.remote());
      case DISMISS -> List.of("mallard recover dismiss --from " + step.remote() + evidence);
      case DELIVER ->
          onlyIfDue(
              step,
              ("mallard deliver " + step.remote() + "-" + step.chain())
                  + ("-" + step.lastEntry().orElse(0) + " --node URL"));
      case LIMIT, DELAY_REFUNDS ->
          List.of(council + "TokenBridge.setLimit TOKEN " + step.remote() + " 1 1" + at);
      case REPLACE_VALIDATORS -> List.of("mallard validator join --bond AMOUNT");
      case START_EPOCH, WAIT, MIGRATE -> List.of();
    };
  }

  /** Leaves out a command that would do harm before its step is due. */
  private static List<String> onlyIfDue(RecoveryStep step, String command) {
    return Stream.of(command).filter(_ -> step.isDue()).toList();
  }

  private static String evidenceOptions(RecoveryFacts facts) {
    return facts.history().proofs().stream()
        .map(StandingProof::file)
        .map(file -> Optional.ofNullable(file.getParent()).orElse(Path.of(".")))
        .distinct()
        .map(folder -> " --evidence " + ShellWord.of(folder.toString()))
        .collect(Collectors.joining());
  }
}
