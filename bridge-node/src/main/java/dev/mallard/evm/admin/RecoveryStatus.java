package dev.mallard.evm.admin;

import static dev.mallard.chain.evm.ContractsFeature.CLAIMS;
import static dev.mallard.chain.evm.ContractsFeature.EXPIRY_STOPS_RETRIES;
import static dev.mallard.chain.evm.ContractsFeature.NOTICE;
import static dev.mallard.chain.evm.ContractsFeature.REWIND;
import static dev.mallard.evm.client.ContractViews.callView;

import dev.mallard.bridge.connect.SetVerdict;
import dev.mallard.contracts.TokenBridge;
import dev.mallard.evm.client.ChainTime;
import dev.mallard.evm.client.ContractState;
import dev.mallard.evm.client.DeployedChain;
import dev.mallard.evm.client.Erc20Metadata;
import dev.mallard.evm.client.OpenedChain;
import dev.mallard.evm.client.TrustReader;
import dev.mallard.evm.recovery.AcceptedHistory;
import dev.mallard.evm.recovery.AcceptedHistory.AcceptedEntry;
import dev.mallard.evm.recovery.Divergence;
import dev.mallard.evm.recovery.FalseCertificates;
import dev.mallard.evm.recovery.ForgedPayouts;
import dev.mallard.evm.recovery.ProvokedRefunds;
import dev.mallard.evm.recovery.Rewind;
import dev.mallard.family.model.claim.Payout;
import dev.mallard.family.model.trust.ReplacementNotice;
import dev.mallard.family.model.trust.ReplacementText;
import dev.mallard.family.model.trust.SetTrust;
import dev.mallard.stake.BridgeAddress;
import dev.mallard.stake.RsmId;
import java.io.IOException;
import java.math.BigInteger;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.OptionalLong;

/**
 * Reports a stream's progress through the forgery recovery runbook in docs/reference/SECURITY.md,
 * and the next step to take.
 */
public final class RecoveryStatus {
  private static final int LISTED_MAX = 50;

  private final Divergence divergence;
  private final DeployedChain source;
  private final DeployedChain destination;
  private final List<AcceptedEntry> forged;
  private final List<Payout> payouts;
  private final ProvokedRefunds refunds;
  private final FalseCertificates certificates;
  private final List<BridgeAddress> slashable;
  private final boolean hasForgedSet;
  private final OptionalLong rewind;
  private final ReplacementNotice notice;
  private final SetTrust trustedSet;

  /**
   * Creates the status from a comparison of a stream's Inbox with its Outbox. It reads the rest
   * from both chains: the forged payouts, the refunds that forged transfers caused, the signers
   * that can be slashed, and the notice.
   */
  public RecoveryStatus(OpenedChain from, OpenedChain to) throws IOException {
    this.divergence = Divergence.read(from.chain(), to.chain());
    this.source = divergence.source();
    this.destination = divergence.destination();
    this.forged = divergence.forged();
    this.payouts = ForgedPayouts.find(divergence, forged);
    this.refunds = ProvokedRefunds.find(divergence);
    this.certificates = FalseCertificates.read(divergence);
    this.slashable = certificates.canBeReported() ? certificates.slashable() : List.of();
    this.hasForgedSet = SetVerdict.isForged(from, to);
    this.rewind = Rewind.target(divergence);
    this.trustedSet = to.inbox().trust(from.id());
    this.notice = trustedSet.notice();
  }

  /** Returns whether no recovery step remains. */
  public boolean isHealthy() {
    return isFreeOfForgery() && !trustedSet.isExpired();
  }

  private boolean isFreeOfForgery() {
    return !needsReanchor()
        && rewind.isEmpty()
        && payouts.isEmpty()
        && slashable.isEmpty()
        && refunds.inFlight() == 0
        && refunds.waiting().isEmpty();
  }

  private boolean needsReanchor() {
    return divergence.hasDiverged() || hasForgedSet;
  }

  /**
   * The status of a forgery recovery in machine-readable form, with every forged entry and payout
   * listed.
   */
  public record Report(
      RsmId source,
      RsmId destination,
      boolean ok,
      boolean hasDiverged,
      boolean hasForgedSet,
      long sent,
      long accepted,
      long sequence,
      long refundsInFlight,
      Optional<Divergence.RewindTarget> anchor,
      List<ForgedEntry> forgedEntries,
      List<ForgedPayout> forgedPayouts,
      List<ForgedPayout> forgedRefunds,
      List<BridgeAddress> slashable,
      Optional<String> next) {}

  record ForgedEntry(long index, String transaction) {}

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

  /** Returns the machine-readable status. */
  public Report report() throws IOException {
    AcceptedHistory.State state = divergence.accepted().state();
    return new Report(
        source.id(),
        destination.id(),
        isHealthy(),
        needsReanchor(),
        hasForgedSet,
        divergence.sent().count(),
        state.count(),
        state.sequence(),
        refunds.inFlight(),
        divergence.hasDiverged() ? Optional.of(divergence.rewindTarget()) : Optional.empty(),
        forged.stream()
            .map(held -> new ForgedEntry(held.entry().index(), held.delivery().transaction()))
            .toList(),
        payouts.stream().map(ForgedPayout::of).toList(),
        refunds.waiting().stream().map(ForgedPayout::of).toList(),
        slashable,
        isHealthy() ? Optional.empty() : Optional.of(nextStep().text()));
  }

  /** Returns the status as lines of text for the operator. */
  public List<String> lines() throws IOException {
    AcceptedHistory.State state = divergence.accepted().state();
    List<String> lines = new ArrayList<>();
    String verdict = needsReanchor() ? "DIVERGED" : "the Inbox agrees with the Outbox";
    lines.add(source.file().title() + " to " + destination.file().label() + ": " + verdict);
    lines.add(
        "  sent: count "
            + divergence.sent().count()
            + ", at block "
            + divergence.sent().lastBlock());
    lines.add("  accepted: count " + state.count() + ", sequence " + state.sequence());
    if (divergence.hasDiverged()) {
      Divergence.RewindTarget anchor = divergence.rewindTarget();
      lines.add(
          "  last common delivery: count " + anchor.count() + ", sequence " + anchor.sequence());
      if (forged.isEmpty()) {
        lines.add("  forged sequence: the entries are genuine, but no such bundle ends there");
      }
    }
    if (hasForgedSet) {
      lines.add("  forged validator set: epoch " + Long.toUnsignedString(state.epoch()));
    }
    list(
        lines,
        forged.stream()
            .map(held ->
                "forged entry "
                    + held.entry().index()
                    + ", in transaction "
                    + held.delivery().transaction())
            .toList());
    list(lines, describe(destination, payouts));
    list(
        lines,
        describe(source, refunds.waiting()).stream()
            .map(refund -> "on " + source.file().label() + ", as a refund: " + refund)
            .toList());
    if (refunds.inFlight() > 0) {
      lines.add(
          "  refunds of forged transfers in flight to "
              + source.file().label()
              + ": "
              + refunds.inFlight());
    }
    list(lines, slashable.stream().map(key -> "signer with a bond: " + key.toHex()).toList());
    if (!divergence.falseDeliveries().isEmpty() && !certificates.canBeReported()) {
      lines.add("  no signer can be slashed: the source's Outbox does not know this Inbox");
    }
    if (notice.isLapsed()) {
      String remedy =
          needsReanchor()
              ? ""
              : "; "
                  + new ReplacementText(destination.id(), source.id(), /* hasTokens= */ true)
                      .withdrawal();
      lines.add("  " + notice.describeLapse(destination.id(), source.id()) + remedy);
    }
    if (!isHealthy()) {
      NextStep next = nextStep();
      if (awaitsRewindWithTokens()) {
        addPayoutAdvice(lines, next);
      }
      if (needsReanchor()) {
        reverseStreamAdvice().ifPresent(advice -> lines.add("  " + advice));
      }
      refundHoldAdvice().ifPresent(advice -> lines.add("  " + advice));
      lines.add("  Next: " + next.text());
    }
    return lines;
  }

  /** Adds the advice on limits and pauses that the next step does not already give. */
  private void addPayoutAdvice(List<String> lines, NextStep next) throws IOException {
    if (!paysStoredForgeries()) {
      lines.add(
          ("  Change no rate limit on " + destination.file().label())
              + " before the rewind: that restores its capacity for the forgers");
    }
    boolean mustHold = !trustedSet.isExpired() || !payouts.isEmpty();
    if (mustHold && isPaused() && next.kind() != NextStep.Kind.HOLD) {
      lines.add("  Meanwhile: " + holdAdvice());
    } else if (paysStoredForgeries() && next.kind() == NextStep.Kind.OTHER) {
      lines.add("  Warning: " + storedForgeryAdvice());
    }
    if (!trustedSet.isExpired() && !isPaused()) {
      lines.add(
          "  Payouts are not held, and the forgers' validator set is trusted until "
              + (trustedSet.trustedUntil().orElse(Instant.EPOCH) + ": " + pauseAdvice()));
    }
  }

  /** The reverse stream carries the updates that keep the destination's set trusted. */
  private Optional<String> reverseStreamAdvice() throws IOException {
    SetTrust reverse = TrustReader.read(source, destination.id());
    if (reverse.trustedUntil().isEmpty() || reverse.isExpired()) {
      return Optional.empty();
    }
    BigInteger sent = ContractState.outgoing(destination.outbox(), source.number()).count();
    String last = destination.id() + "-" + source.id() + "-" + sent;
    String trust =
        (source.file().title() + " trusts the validator set of " + destination.file().label())
            + (" until " + reverse.trustedUntil().get() + ": deliver its updates weekly");
    if (refunds.inFlight() > 0 && !isSourcePaused()) {
      return Optional.of(
          (trust + ", but only after payouts on " + source.file().label() + " are paused,")
              + " because that also delivers the forgers' refunds");
    }
    return Optional.of(
        trust + (sent.signum() == 0 ? "" : ", now with `mallard deliver " + last + " --node URL`"));
  }

  private String renewalStep() throws IOException {
    String stuck = trustedSet.describeExpiry() + ", so this stream is stuck: ";
    String renew = adminCommand(destination, CouncilCall.RENEW_TABLE + " " + source.id());
    if (!destination.version().has(NOTICE)) {
      return stuck + renew;
    }
    return isAnnounced()
        ? stuck + "from " + time(readyAt()) + " on, run " + renew
        : stuck
            + "start the notice with "
            + adminCommand(destination, CouncilCall.ANNOUNCE_REPLACEMENT + " " + source.id());
  }

  private boolean hasRefunds() {
    return refunds.inFlight() > 0 || !refunds.waiting().isEmpty();
  }

  private boolean isSourcePaused() throws IOException {
    return callView(source.bridge().isPaused(destination.number()));
  }

  private Optional<String> refundHoldAdvice() throws IOException {
    if (!hasRefunds()) {
      return Optional.empty();
    }
    if (!isSourcePaused()) {
      return Optional.of(
          ("Payouts on " + source.file().label() + " are not held: any account can deliver the")
              + " forgers' refunds, and release those that are due"
              + (refunds.inFlight() > 0 && !canPause(source, destination)
                  ? ". " + cooldownAdvice()
                  : ""));
    }
    BigInteger end = callView(source.bridge().pausedUntil(destination.number()));
    return Optional.of(
        ("Keep payouts on " + source.file().label() + " held until the last refund is cancelled: ")
            + adminCommand(source, "TokenBridge.prolongPause " + destination.id())
            + (" must execute before " + time(end)));
  }

  /** The Inbox has a pause and a cooldown of its own, and a refund passes the rate limit. */
  private String cooldownAdvice() throws IOException {
    BigInteger remote = destination.number();
    String stop =
        callView(source.inbox().isPaused(remote))
            ? "Deliveries are stopped only until "
                + time(callView(source.inbox().pausedUntil(remote)))
            : "The guardian cannot pause payouts yet. Unless the Inbox's pause is cooling down too, it must stop deliveries with "
                + command(source, "call", "Inbox.setPaused " + destination.id() + " true");
    return (stop + ". Set a tiny rate limit for each token at once, with ")
        + adminCommand(source, "TokenBridge.setLimit TOKEN " + destination.id() + " 1 1")
        + ". Only after those calls have executed, resume, deliver the refunds, and cancel them before they are due."
        + " Restore the limits only after the last cancellation has executed";
  }

  private boolean isPaused() throws IOException {
    return callView(destination.bridge().isPaused(source.number()));
  }

  /** A pause restarts the notice, so after the notice it would delay the forgers' removal. */
  private String pauseAdvice() throws IOException {
    String pause = "the guardian must pause as soon as it can";
    if (!isAnnounced()) {
      return pause;
    }
    return hasNoticePassed()
            && arePayoutsDelayedPastNotice(/* isAnnounced= */ true, /* isPaused= */ false)
        ? "re-anchor at once, and pause only if that cannot execute before a forged payout is due"
        : pause + ", although that restarts the notice";
  }

  private boolean isAnnounced() {
    return notice.readyAt().isPresent() && !notice.isLapsed();
  }

  private boolean hasNoticePassed() throws IOException {
    return readyAt().compareTo(ChainTime.now(destination.chain())) <= 0;
  }

  private boolean awaitsRewindWithTokens() throws IOException {
    return needsReanchor()
        && rewind.isEmpty()
        && destination.version().has(REWIND)
        && !destination.isMessagesOnly(source.number());
  }

  /**
   * The forgers can deliver more payouts for as long as the Inbox trusts their set, and a waiting
   * payout can be released as soon as the pause ends.
   */
  private String holdAdvice() throws IOException {
    return ("keep payouts held until the forgers' validator set has expired ("
            + trustedSet.trustedUntil().orElse(Instant.EPOCH))
        + ") and the last forged payout is cancelled"
        + (", by running " + adminCommand(destination, "TokenBridge.prolongPause " + source.id()))
        + " before each pause ends; "
        + (paysStoredForgeries() ? storedForgeryAdvice() : "only then resume");
  }

  private boolean paysStoredForgeries() throws IOException {
    return awaitsRewindWithTokens() && !destination.version().has(EXPIRY_STOPS_RETRIES);
  }

  /**
   * Retries and claims are subject to the rate limit, so a tiny limit leaves time to cancel their
   * payouts without a pause.
   */
  private String storedForgeryAdvice() throws IOException {
    return (destination.file().label() + " has version " + destination.version())
        + " contracts, where stored forgeries (failed transfers and claims) stay payable after the"
        + " forgers' set has expired, and the guardian cannot pause again during its cooldown."
        + " Before payouts resume, or at once if they are not held, set a tiny rate limit for each"
        + " token with "
        + adminCommand(destination, "TokenBridge.setLimit TOKEN " + source.id() + " 1 1")
        + ". Then check this status daily, and cancel new forged payouts before they are due."
        + " Restore the limits only after `mallard recover unwind`";
  }

  private String resumeAdvice() throws IOException {
    String resume = pauseCommand(destination, source, false);
    return paysStoredForgeries()
        ? storedForgeryAdvice()
            + (". Once the tiny limits are in force, resume so that the notice runs: " + resume)
        : "the notice runs once payouts resume: " + resume;
  }

  private static void list(List<String> lines, List<String> items) {
    items.stream().limit(LISTED_MAX).forEach(item -> lines.add("  " + item));
    if (items.size() > LISTED_MAX) {
      lines.add("  and " + (items.size() - LISTED_MAX) + " more");
    }
  }

  private static List<String> describe(DeployedChain chain, List<Payout> payouts)
      throws IOException {

    List<String> lines = new ArrayList<>();
    for (Payout payout : payouts) {
      // The rest are only counted, so their tokens need not be read.
      lines.add(lines.size() < LISTED_MAX ? describe(chain, payout) : "");
    }
    return lines;
  }

  private static String describe(DeployedChain chain, Payout payout) {
    String amount = Erc20Metadata.describe(chain, payout.token(), payout.amount());
    return "forged payout "
        + payout.key()
        + ": "
        + amount
        + " to "
        + payout.owner()
        + payout.readyAt().map(end -> ", delayed until " + end).orElse("");
  }

  /** The next step. The texts of holding and resuming include any advice on stored forgeries. */
  private record NextStep(Kind kind, String text) {
    enum Kind {
      HOLD,
      RESUME,
      OTHER
    }

    NextStep(String text) {
      this(Kind.OTHER, text);
    }
  }

  private NextStep nextStep() throws IOException {
    if (isFreeOfForgery()) {
      return new NextStep(renewalStep());
    }
    if (hasRefunds() && canPause(source, destination)) {
      return new NextStep(
          "the source's guardian must pause payouts: " + pauseCommand(source, destination, true));
    }
    if (rewind.isPresent() || (!needsReanchor() && !payouts.isEmpty())) {
      return new NextStep("run `mallard recover unwind` from any account");
    }
    boolean isPaused = isPaused();
    boolean isAnnounced = isAnnounced();
    boolean mustCancel = !payouts.isEmpty() && !arePayoutsDelayedPastNotice(isAnnounced, isPaused);
    boolean isUrgent = mustCancel || (!slashable.isEmpty() && !isAnnounced);
    if (needsReanchor() && isUrgent && canPause(destination, source)) {
      return new NextStep(
          "the guardian must pause payouts: " + pauseCommand(destination, source, true));
    }
    if (!slashable.isEmpty()) {
      return new NextStep("run `mallard recover report` from any account");
    }
    if (mustCancel) {
      return new NextStep(
          "cancel the forged payouts: " + adminCommand(destination, cancellation()));
    }
    if (!refunds.waiting().isEmpty()) {
      return new NextStep(
          "cancel the refunds: "
              + adminCommand(source, "TokenBridge.cancel " + refunds.waiting().getFirst().key()));
    }
    if (refunds.inFlight() > 0) {
      return new NextStep(
          isSourcePaused()
              ? "new validators on "
                  + source.file().label()
                  + " must deliver the refunds; then cancel them"
              : cooldownAdvice());
    }
    if (!destination.version().has(REWIND)) {
      return new NextStep(
          "contracts version 1 cannot re-anchor a stream: keep payouts held, and deploy a"
              + " successor");
    }
    if (certificates.exceedsFaultBound(callView(source.registry().epoch()))) {
      return new NextStep(
          "new validators bond on "
              + source.file().label()
              + " (`mallard validator join`) and run their nodes, which start an epoch");
    }
    if (!isAnnounced) {
      return new NextStep(
          "start the notice: "
              + adminCommand(destination, "Outbox.announceReplacement " + source.id()));
    }
    if (isPaused && !trustedSet.isExpired() && awaitsRewindWithTokens()) {
      return new NextStep(NextStep.Kind.HOLD, holdAdvice());
    }
    if (isPaused) {
      return new NextStep(NextStep.Kind.RESUME, resumeAdvice());
    }
    return new NextStep(
        !hasNoticePassed()
            ? "wait until the notice ends at "
                + time(readyAt())
                + "; a pause or cancellation restarts it"
            : "the notice has passed: "
                + adminCommand(destination, "Inbox.reanchor " + source.id())
                + notice.lapsesAt().map(last -> "; it must execute by " + last).orElse(""));
  }

  /**
   * Returns whether a notice is running and no forged payout can be paid before it ends. Such
   * payouts should not be cancelled: the rewind after the notice voids them in time, whereas a
   * cancellation would restart the notice.
   */
  private boolean arePayoutsDelayedPastNotice(boolean isAnnounced, boolean isPaused)
      throws IOException {
    if (!isAnnounced || isPaused) {
      return false;
    }
    BigInteger end = readyAt().max(ChainTime.now(destination.chain()));
    return payouts.stream().allMatch(payout -> payout.readySeconds().compareTo(end) > 0);
  }

  /**
   * Returns, in command-line syntax, the call that cancels the first forged payout. If the
   * contracts can cancel a range, it includes the forged payouts whose ids follow without a gap; a
   * gap could be a genuine payout.
   */
  private String cancellation() throws IOException {
    BigInteger first = payouts.getFirst().key();
    BigInteger last = first;
    for (Payout payout : payouts) {
      last = payout.key().equals(last.add(BigInteger.ONE)) ? payout.key() : last;
    }
    return last.equals(first) || !destination.version().has(CLAIMS)
        ? "TokenBridge.cancel " + first
        : "TokenBridge.cancelRange " + source.id() + " " + first + " " + last;
  }

  private BigInteger readyAt() {
    return BigInteger.valueOf(notice.readyAt().orElseThrow().getEpochSecond());
  }

  /**
   * Returns whether the guardian can pause the TokenBridge now. The contract refuses until the
   * guardian's previous pause, and the cooldown after it, have ended.
   */
  private static boolean canPause(DeployedChain deployment, DeployedChain other)
      throws IOException {
    TokenBridge bridge = deployment.bridge();
    String data = bridge.setPaused(other.number(), true).encodeFunctionCall();
    return deployment
        .chain()
        .revertReason(callView(bridge.guardian()), bridge.getContractAddress(), data)
        .isEmpty();
  }

  private static String pauseCommand(DeployedChain deployment, DeployedChain other, boolean isOn) {
    return command(deployment, "call", "TokenBridge.setPaused " + other.id() + " " + isOn);
  }

  private static String adminCommand(DeployedChain deployment, String call) throws IOException {
    return command(
        deployment,
        deployment.council(callView(deployment.outbox().admin())).isPresent() ? "propose" : "call",
        call);
  }

  private static String command(DeployedChain deployment, String verb, String call) {
    return "`mallard council " + verb + " " + call + " --at " + deployment.id() + "`";
  }

  private static String time(BigInteger seconds) {
    return ChainTime.instant(seconds).toString();
  }
}
