package dev.mallard.watcher;

import static dev.mallard.operations.family.chain.ChainNames.chainLabel;

import dev.mallard.text.ShellWord;
import dev.mallard.watcher.view.WaitingPayout;
import java.nio.file.Path;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.List;
import java.util.Optional;
import java.util.stream.Collectors;

/**
 * Builds the alerts about one stream, with their details and remedies.
 *
 * @param folder the watcher's data folder
 */
record StreamAlerts(WatchedStream stream, Path folder) {
  private static final int NAMES_MAX = 10;

  Alert forgery(StandingProofs.Standing proof) {
    EvidenceFile evidence = proof.file();
    String recovery =
        stream.hasRecovery()
            ? "recover with "
                + recover("run")
                + ", as docs/operate/RECOVERY.md describes. Slash the signers with `mallard recover report --from "
                + stream.id().source()
                + "`"
            : "follow \"After a forgery\" in docs/operate/ALGORAND.md at once";
    return new Alert(
        AlertKind.FORGERY,
        stream.id().destination().toString(),
        proof.subject(),
        evidence.proof().describe(stream.id()) + "; the evidence is in " + evidence.path(),
        recovery
            + ". The proof stands even if the source sends these entries later."
            + " Only if an RPC or a clock was faulty, run "
            + recover("dismiss"));
  }

  /** Returns a subcommand of {@code mallard recover} for this stream and watcher. */
  String recover(String verb) {
    return "`mallard recover " + verb + " --from " + stream.id().source() + evidence() + "`";
  }

  private String evidence() {
    return " --evidence " + ShellWord.of(folder.toString());
  }

  Alert forgedPayouts(List<WaitingPayout> payouts, boolean isPaused) {
    String names =
        payouts.stream()
            .limit(NAMES_MAX)
            .map(WaitingPayout::name)
            .collect(Collectors.joining(", "));
    return cancel(
        "payouts wait on "
            + destination()
            + " whose entries were not found on "
            + source()
            + ": "
            + names
            + (payouts.size() > NAMES_MAX ? " and " + (payouts.size() - NAMES_MAX) + " more" : ""),
        isPaused);
  }

  Alert unlistedPayouts(String error, boolean isPaused) {
    return cancel(
        "forged payouts may wait on " + destination() + ", but could not be listed: " + error,
        isPaused);
  }

  private Alert cancel(String detail, boolean isPaused) {
    if (!stream.hasRecovery()) {
      return alert(
          AlertKind.FORGED_PAYOUTS,
          detail,
          "the administrator holds and cancels them as \"After a forgery\" in docs/operate/ALGORAND.md describes."
              + " On Algorand, cancel a refund only if its transfer was paid on the other chain");
    }
    return alert(
        AlertKind.FORGED_PAYOUTS,
        detail,
        (isPaused
                ? "before the pause ends, the administrator prolongs it and cancels them with "
                : "before they are due, the administrator cancels them with ")
            + recover("run"));
  }

  Alert notPaused(Optional<String> error, boolean isCoolingDown, boolean isInboxPaused) {
    String reason =
        stream.isGuarded()
            ? error.map(why -> ": " + why).orElse(" yet")
            : ", and this watcher has no guardian's key there";
    String inbox =
        isInboxPaused
            ? ". The Inbox is paused, but payouts that already wait are still paid when due"
            : "";
    String remedy =
        isCoolingDown
            ? cooldownRemedy() + ". The watcher pauses payouts as soon as the cooldown allows"
            : "the guardian runs "
                + command("pause")
                + ". If a cooldown refuses that, "
                + (stream.hasInboxSwitch() ? "the guardian adds `--contract Inbox`, and " : "")
                + cooldownRemedy();
    return alert(AlertKind.NOT_PAUSED, payouts() + " are not paused" + reason + inbox, remedy);
  }

  private String cooldownRemedy() {
    if (!stream.hasInboxSwitch()) {
      return "the administrator holds payouts at once with "
          + call("prolongPause " + stream.id().source())
          + ", which needs no pause, and then cancels the forged ones";
    }
    return "the administrator must next cancel each forged payout before it is due, with "
        + (stream.hasRecovery() ? recover("run") : call("cancel PAYOUT"));
  }

  /** Returns the command that calls a function of the destination's TokenBridge. */
  String call(String function) {
    return "`mallard council call TokenBridge."
        + function
        + " --at "
        + stream.id().destination()
        + "`";
  }

  Alert notPausedForOlderProof() {
    return alert(
        AlertKind.NOT_PAUSED,
        payouts()
            + " are not paused. The watcher does not pause for this proof, because only an older"
            + " release or a stale RPC has shown it",
        "check the evidence. Then the guardian runs "
            + command("pause")
            + ", or the operator runs "
            + recover("dismiss"));
  }

  private String payouts() {
    return "payouts from " + source() + " on " + destination();
  }

  Alert unchecked(long verified, Instant since, String responses, boolean hasReadBothChains) {
    return alert(
        AlertKind.UNCHECKED,
        ("the entries from " + (verified + 1) + " on that " + destination() + " has accepted")
            + (" could not be checked on "
                + source()
                + " since "
                + since.truncatedTo(ChronoUnit.SECONDS)
                + ": "
                + responses),
        (hasReadBothChains
                ? "repair those RPCs"
                : "check their URLs: this watcher has never read that chain, so it pauses only on proof")
            + ". If the chain itself has halted, this may be a forgery: consider "
            + command("pause"));
  }

  Alert paused(boolean isVerified, boolean stopsPayouts) {
    return alert(
        AlertKind.PAUSED,
        (stopsPayouts ? "payouts from " : "deliveries from ")
            + source()
            + " on "
            + destination()
            + " are paused, and the entries that were unchecked "
            + (isVerified ? "have proved genuine" : "are still unchecked, or forged"),
        isVerified
            ? "if `mallard audit` passes and the pause has no other reason, the guardian runs "
                + command("resume", evidence())
                + ". A longer pause has a longer cooldown"
            : "see the other alerts");
  }

  private String command(String verb) {
    return command(verb, "");
  }

  private String command(String verb, String options) {
    return "`mallard "
        + verb
        + " --at "
        + stream.id().destination()
        + " --with "
        + stream.id().source()
        + options
        + "`";
  }

  private Alert alert(AlertKind kind, String detail, String remedy) {
    return Alert.at(kind, stream.id().destination(), detail, remedy);
  }

  private String source() {
    return chainLabel(stream.id().source());
  }

  private String destination() {
    return chainLabel(stream.id().destination());
  }
}
