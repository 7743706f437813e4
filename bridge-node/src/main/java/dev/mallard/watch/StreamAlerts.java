package dev.mallard.watch;

import static dev.mallard.family.chain.ChainNames.chainLabel;

import dev.mallard.family.model.audit.WaitingPayout;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.List;
import java.util.Optional;
import java.util.stream.Collectors;

/** Words the alerts about one stream. */
record StreamAlerts(WatchedStream stream) {
  private static final int NAMES_MAX = 10;

  Alert forgery(EvidenceFile evidence) {
    String from = " --from " + stream.id().source();
    return alert(
        AlertKind.FORGERY,
        evidence.proof().describe(stream.id()) + "; the evidence is in " + evidence.path(),
        stream.hasRecovery()
            ? ("follow `mallard recover status"
                    + from
                    + "`. Unless "
                    + source()
                    + " has lost finalized blocks,")
                + (" slash the signers with `mallard recover report" + from + "`")
            : "follow \"After a forgery\" in docs/operate/ALGORAND.md at once");
  }

  Alert forgedPayouts(List<WaitingPayout> payouts) {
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
            + (payouts.size() > NAMES_MAX ? " and " + (payouts.size() - NAMES_MAX) + " more" : ""));
  }

  Alert unlistedPayouts(String error) {
    return cancel(
        "forged payouts may wait on " + destination() + ", but could not be listed: " + error);
  }

  private Alert cancel(String detail) {
    if (!stream.hasRecovery()) {
      return alert(
          AlertKind.FORGED_PAYOUTS,
          detail,
          "the administrator holds and cancels them as \"After a forgery\" in docs/operate/ALGORAND.md describes."
              + " On Algorand, cancel a refund only if its transfer was paid on the other chain");
    }
    String at = " --at " + stream.id().destination();
    return alert(
        AlertKind.FORGED_PAYOUTS,
        detail,
        ("before the pause ends, the administrator runs `mallard council call TokenBridge.prolongPause "
                + stream.id().source()
                + at)
            + ("`, and `mallard council call TokenBridge.cancel PAYOUT"
                + at
                + "` for each; a council proposes these calls"));
  }

  Alert notPaused(Optional<String> error) {
    return alert(
        AlertKind.NOT_PAUSED,
        "payouts from "
            + source()
            + " on "
            + destination()
            + " are not paused"
            + (stream.guardian().isEmpty()
                ? ", and this watcher has no guardian's key there"
                : error.map(why -> ": " + why).orElse(" yet")),
        "the guardian runs " + command("pause"));
  }

  Alert unchecked(long verified, Instant since, String responses) {
    return alert(
        AlertKind.UNCHECKED,
        ("the entries from " + (verified + 1) + " on that " + destination() + " has accepted")
            + (" could not be checked on "
                + source()
                + " since "
                + since.truncatedTo(ChronoUnit.SECONDS)
                + ": "
                + responses),
        "repair those RPCs. If the chain itself has halted, this may be a forgery: consider "
            + command("pause"));
  }

  Alert paused(boolean isVerified) {
    return alert(
        AlertKind.PAUSED,
        "payouts from "
            + source()
            + " on "
            + destination()
            + " are paused, and the entries that were unchecked "
            + (isVerified ? "have proved genuine" : "are still unchecked, or forged"),
        isVerified
            ? "if `mallard audit` passes and the pause has no other reason, the guardian runs "
                + command("resume")
                + ". A longer pause has a longer cooldown"
            : "see the other alerts");
  }

  private String command(String verb) {
    return "`mallard "
        + verb
        + " --at "
        + stream.id().destination()
        + " --with "
        + stream.id().source()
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
