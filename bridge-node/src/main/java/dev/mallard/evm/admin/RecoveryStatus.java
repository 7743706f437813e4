package dev.mallard.evm.admin;

import static dev.mallard.chain.evm.ContractsFeature.CLAIMS;
import static dev.mallard.chain.evm.ContractsFeature.NOTICE;
import static dev.mallard.chain.evm.ContractsFeature.REWIND;
import static dev.mallard.evm.client.ContractViews.ask;
import static dev.mallard.evm.client.ContractViews.isNonZero;
import static dev.mallard.evm.client.RemoteSetStatus.time;

import dev.mallard.contracts.TokenBridge;
import dev.mallard.evm.client.ChainTime;
import dev.mallard.evm.client.DeployedChain;
import dev.mallard.evm.recovery.AcceptedHistory;
import dev.mallard.evm.recovery.AcceptedHistory.Held;
import dev.mallard.evm.recovery.Divergence;
import dev.mallard.evm.recovery.FalseCertificates;
import dev.mallard.evm.recovery.ForgedPayouts;
import dev.mallard.evm.recovery.ProvokedRefunds;
import dev.mallard.evm.recovery.Rewind;
import dev.mallard.evm.transfer.DelayedPayouts.Payout;
import dev.mallard.stake.BridgeAddress;
import java.io.IOException;
import java.math.BigInteger;
import java.util.ArrayList;
import java.util.List;
import java.util.OptionalLong;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.json.JsonMapper;
import tools.jackson.databind.node.ArrayNode;
import tools.jackson.databind.node.ObjectNode;

/** How far a stream is through the runbook of docs/SECURITY.md, and its next step. */
public final class RecoveryStatus {
  private static final int LISTED_MAX = 50;

  private final Divergence divergence;
  private final DeployedChain source;
  private final DeployedChain destination;
  private final List<Held> forged;
  private final List<Payout> payouts;
  private final ProvokedRefunds refunds;
  private final FalseCertificates certificates;
  private final List<BridgeAddress> slashable;
  private final boolean hasForgedSet;
  private final OptionalLong rewind;

  /** Reads what the comparison leaves open. */
  public RecoveryStatus(Divergence divergence) throws IOException {
    this.divergence = divergence;
    this.source = divergence.source();
    this.destination = divergence.destination();
    this.forged = divergence.forged();
    this.payouts = ForgedPayouts.find(divergence, forged);
    this.refunds = ProvokedRefunds.find(divergence);
    this.certificates = FalseCertificates.read(divergence);
    this.slashable = certificates.canBeJudged() ? certificates.slashable() : List.of();
    this.hasForgedSet = divergence.hasForgedSet();
    this.rewind = Rewind.target(divergence);
  }

  /** Whether nothing is left to do. */
  public boolean isSound() {
    return !needsAnchor()
        && rewind.isEmpty()
        && payouts.isEmpty()
        && slashable.isEmpty()
        && refunds.inFlight() == 0
        && refunds.waiting().isEmpty();
  }

  private boolean needsAnchor() {
    return divergence.hasDiverged() || hasForgedSet;
  }

  /** For programs. Lists are whole. */
  public JsonNode toJson() throws IOException {
    AcceptedHistory.State state = divergence.accepted().state();
    ObjectNode json =
        JsonMapper.shared()
            .createObjectNode()
            .put("source", source.id().value())
            .put("destination", destination.id().value())
            .put("ok", isSound())
            .put("hasDiverged", needsAnchor())
            .put("hasForgedSet", hasForgedSet)
            .put("sent", divergence.sent().count())
            .put("accepted", state.count())
            .put("sequence", state.sequence())
            .put("refundsInFlight", refunds.inFlight());
    if (divergence.hasDiverged()) {
      Divergence.Anchor anchor = divergence.anchor();
      json.putObject("anchor").put("count", anchor.count()).put("sequence", anchor.sequence());
    }
    ArrayNode entries = json.putArray("forgedEntries");
    forged.forEach(held ->
        entries
            .addObject()
            .put("index", held.entry().index())
            .put("transaction", held.delivery().transaction()));
    addAll(json.putArray("forgedPayouts"), payouts);
    addAll(json.putArray("forgedRefunds"), refunds.waiting());
    ArrayNode signers = json.putArray("slashable");
    slashable.forEach(key -> signers.add(key.toHex()));
    return isSound() ? json : json.put("next", next());
  }

  private static void addAll(ArrayNode rows, List<Payout> payouts) {
    for (Payout payout : payouts) {
      ObjectNode row =
          rows.addObject()
              .put("number", payout.number().toString())
              .put("token", payout.token())
              .put("amount", payout.amount().toString())
              .put("recipient", payout.recipient());
      if (payout.readyAt().signum() != 0) {
        row.put("readyAt", time(payout.readyAt()));
      }
    }
  }

  /** For people. */
  public List<String> lines() throws IOException {
    AcceptedHistory.State state = divergence.accepted().state();
    List<String> lines = new ArrayList<>();
    String verdict = needsAnchor() ? "DIVERGED" : "the Inbox agrees with the Outbox";
    lines.add("Chain " + source.id() + " to chain " + destination.id() + ": " + verdict);
    lines.add(
        "  sent: count "
            + divergence.sent().count()
            + ", at block "
            + divergence.sent().lastBlock());
    lines.add("  accepted: count " + state.count() + ", sequence " + state.sequence());
    if (divergence.hasDiverged()) {
      Divergence.Anchor anchor = divergence.anchor();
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
    list(lines, payouts.stream().map(RecoveryStatus::describe).toList());
    list(
        lines,
        refunds.waiting().stream()
            .map(refund -> "on chain " + source.id() + ", as a refund: " + describe(refund))
            .toList());
    if (refunds.inFlight() > 0) {
      lines.add(
          "  refunds of forged transfers in flight to chain "
              + source.id()
              + ": "
              + refunds.inFlight());
    }
    list(lines, slashable.stream().map(key -> "signer with a bond: " + key.toHex()).toList());
    if (!divergence.falseDeliveries().isEmpty() && !certificates.canBeJudged()) {
      lines.add("  no signer can be slashed: the source's Outbox does not know this Inbox");
    }
    if (!isSound()) {
      lines.add("  Next: " + next());
    }
    return lines;
  }

  private static void list(List<String> lines, List<String> items) {
    items.stream().limit(LISTED_MAX).forEach(item -> lines.add("  " + item));
    if (items.size() > LISTED_MAX) {
      lines.add("  and " + (items.size() - LISTED_MAX) + " more");
    }
  }

  private static String describe(Payout payout) {
    return "forged payout "
        + payout.number()
        + ": "
        + payout.amount()
        + " units of "
        + (isNonZero(payout.token()) ? payout.token() : "the native token")
        + " to "
        + payout.recipient()
        + (payout.readyAt().signum() == 0 ? "" : ", delayed until " + time(payout.readyAt()));
  }

  private String next() throws IOException {
    if (refunds.inFlight() > 0 && canPause(source, destination)) {
      return "the source's guardian holds payouts: " + pausing(source, destination, true);
    }
    if (rewind.isPresent() || (!needsAnchor() && !payouts.isEmpty())) {
      return "any account runs `mallard recover unwind`";
    }
    boolean isPaused = ask(destination.bridge().isPaused(source.number()));
    boolean isAnnounced = destination.version().has(NOTICE) && readyAt().signum() != 0;
    boolean isUrgent = !payouts.isEmpty() || !slashable.isEmpty();
    if (needsAnchor() && isUrgent && !isAnnounced && canPause(destination, source)) {
      return "the guardian holds payouts: " + pausing(destination, source, true);
    }
    if (!slashable.isEmpty()) {
      return "any account runs `mallard recover report`";
    }
    if (!payouts.isEmpty() && !outwaitNotice(isAnnounced, isPaused)) {
      return "cancel the forged payouts: " + administering(destination, cancellation());
    }
    if (!refunds.waiting().isEmpty()) {
      return "cancel the refunds: "
          + administering(source, "TokenBridge.cancel " + refunds.waiting().getFirst().number());
    }
    if (refunds.inFlight() > 0) {
      return "new validators on chain " + source.id() + " deliver the refunds; then cancel them";
    }
    if (!destination.version().has(REWIND)) {
      return "contracts version 1 cannot re-anchor a stream: keep payouts held, and deploy a successor";
    }
    if (certificates.taint(ask(source.registry().epoch()))) {
      return "new validators bond on chain "
          + source.id()
          + " (`mallard validator join`) and run their nodes, which start an epoch";
    }
    if (!isAnnounced) {
      return "start the notice: "
          + administering(destination, "Outbox.announceReplacement " + source.id());
    }
    if (isPaused) {
      return "the notice runs once payouts resume: " + pausing(destination, source, false);
    }
    return readyAt().compareTo(ChainTime.now(destination.chain())) > 0
        ? "wait until the notice ends at "
            + time(readyAt())
            + "; a pause or cancellation restarts it"
        : "the notice has passed: " + administering(destination, "Inbox.reanchor " + source.id());
  }

  /** Such payouts become void in time, and cancelling them now would restart the notice. */
  private boolean outwaitNotice(boolean isAnnounced, boolean isPaused) throws IOException {
    if (!isAnnounced || isPaused) {
      return false;
    }
    BigInteger end = readyAt().max(ChainTime.now(destination.chain()));
    return payouts.stream().allMatch(payout -> payout.readyAt().compareTo(end) > 0);
  }

  /** The first run of consecutive ids, so that no genuine payout is among them. */
  private String cancellation() throws IOException {
    BigInteger first = payouts.getFirst().number();
    BigInteger last = first;
    for (Payout payout : payouts) {
      last = payout.number().equals(last.add(BigInteger.ONE)) ? payout.number() : last;
    }
    return last.equals(first) || !destination.version().has(CLAIMS)
        ? "TokenBridge.cancel " + first
        : "TokenBridge.cancelRange " + source.id() + " " + first + " " + last;
  }

  private BigInteger readyAt() throws IOException {
    return ask(destination.outbox().replacementOf(source.number())).component2();
  }

  /** Not during a pause, nor in the rest after one. */
  private static boolean canPause(DeployedChain on, DeployedChain other) throws IOException {
    TokenBridge bridge = on.bridge();
    String data = bridge.setPaused(other.number(), true).encodeFunctionCall();
    return on.chain().refusal(ask(bridge.guardian()), bridge.getContractAddress(), data).isEmpty();
  }

  private static String pausing(DeployedChain on, DeployedChain other, boolean isOn) {
    return command(on, "call", "TokenBridge.setPaused " + other.id() + " " + isOn);
  }

  private static String administering(DeployedChain on, String call) throws IOException {
    return command(on, on.council(ask(on.outbox().admin())).isPresent() ? "propose" : "call", call);
  }

  private static String command(DeployedChain on, String verb, String call) {
    return "`mallard council " + verb + " " + call + " --at " + on.id() + "`";
  }
}
