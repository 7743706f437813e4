package dev.mallard.operations.algorand.claim;

import static dev.mallard.operations.family.chain.ChainNames.chainLabel;

import dev.mallard.chain.KeccakAccumulator;
import dev.mallard.chain.MessageId;
import dev.mallard.chain.algorand.internal.algod.ExecutedTransaction;
import dev.mallard.chain.algorand.internal.contracts.EventDecoder;
import dev.mallard.chain.algorand.internal.contracts.TokenEvent;
import dev.mallard.chain.algorand.internal.contracts.model.AppEvent;
import dev.mallard.chain.algorand.internal.contracts.model.StreamBox;
import dev.mallard.chain.algorand.internal.contracts.model.TransferBox;
import dev.mallard.chain.algorand.internal.transactions.Transaction;
import dev.mallard.operations.family.model.Plan;
import dev.mallard.operations.family.model.Step;
import dev.mallard.operations.family.model.claim.ClaimStreams;
import dev.mallard.operations.family.model.claim.ClaimText;
import dev.mallard.operations.family.model.claim.Claimable;
import dev.mallard.operations.family.model.claim.LoggedEntry;
import dev.mallard.operations.family.model.claim.Retry;
import dev.mallard.operations.family.model.claim.TransferEntry;
import dev.mallard.operations.family.model.guide.AnswerPayload;
import dev.mallard.stake.Hash32;
import dev.mallard.stake.StreamId;
import java.io.IOException;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;

/**
 * Plans the refund claims and retries that are open on Algorand. They come from two kinds of entry
 * that one remote chain has sent and Algorand has stored: cancellations of payouts, and responses
 * whose callback has failed ([DLV-6], [AVM-7]). An instance is used once.
 */
public final class OpenClaims {
  private final Claimant claimant;
  private final ClaimStreams streams;
  private final Optional<TransferEntry> only;
  private final StreamId outgoing;
  private final KeptEntries kept;
  private final List<Claimable> found = new ArrayList<>();

  /**
   * The stored cancellations of payouts, by the hash of the outgoing entry that caused each payout.
   * A cancellation is removed once that outgoing entry has been found.
   */
  private final Map<Hash32, LoggedEntry> cancellations = new LinkedHashMap<>();

  public OpenClaims(Claimant claimant, ClaimStreams streams, Optional<TransferEntry> only) {
    this.claimant = claimant;
    this.streams = streams;
    this.only = only;
    this.outgoing = new StreamId(claimant.chain().id(), streams.remote());
    this.kept = new KeptEntries(claimant, streams.remote());
  }

  /** Returns the claims and retries, and what could not be checked. */
  public List<Claimable> find() throws IOException {
    for (LoggedEntry entry : kept.find(streams.incoming())) {
      entry.cancelled().ifPresent(subject -> cancellations.put(subject, entry));
      if (entry.answer().isPresent() && only.map(entry::isAbout).orElse(true)) {
        addAnswer(entry, entry.answer().orElseThrow());
      }
    }
    if (only.isPresent() && only.get().id().stream().equals(outgoing)) {
      addRefund(only.get());
    } else if (!cancellations.isEmpty()) {
      for (TransferEntry own :
          only.isEmpty() ? claimant.ownTransfers() : List.<TransferEntry>of()) {
        addRefund(own);
      }
      addFromLog();
    }
    if (only.isEmpty() || found.isEmpty()) {
      kept.gaps().forEach(gap -> found.add(new Claimable.Unknown(gap)));
    }
    return found;
  }

  /**
   * Adds the retry of a response whose callback has failed, if the response is for the TokenBridge
   * and so refunds a transfer. A response for another application is only reported, because that
   * application's callback can be expensive.
   */
  private void addAnswer(LoggedEntry entry, AnswerPayload answer) throws IOException {
    MessageId id = new MessageId(outgoing, answer.index());
    if (!answer.sender().equals(claimant.bridge())) {
      found.add(
          new Claimable.Blocked(
              "The sender of " + id + " has not taken its response:  mallard retry " + id));
      return;
    }
    List<String> next = new ArrayList<>();
    Retry retry = kept.retry(id, entry, result -> next.addAll(nextSteps(id, result)));
    add(id, retry.obstacle(), retry.plan(), next);
  }

  private void addRefund(TransferEntry transfer) throws IOException {
    LoggedEntry cancellation = cancellations.remove(transfer.hash());
    if (cancellation != null
        && claimant
            .tokens()
            .transfer(transfer.refundTo())
            .filter(box -> box.state() == TransferBox.State.SENT)
            .isPresent()) {
      Transaction call =
          claimant
              .tokens()
              .client()
              .claim(claimant.signer(), transfer.refundTo(), cancellation.entry());
      addClaim(
          transfer.id(),
          ClaimText.refund(transfer.id()),
          cancellation,
          List.of(),
          call,
          claimant.refundObstacle(streams.remote()));
    }
  }

  /**
   * Searches the outgoing log for the entries whose payout the other chain has cancelled, and that
   * have not been found yet. Each is either another sender's transfer, or a response or
   * cancellation that caused a refund on the other chain.
   */
  private void addFromLog() throws IOException {
    if (cancellations.isEmpty()) {
      return;
    }
    List<LoggedEntry> subjects = new ArrayList<>();
    Optional<String> gap = Optional.empty();
    try {
      var _ =
          streams
              .outgoing()
              .newest(
                  Long.MAX_VALUE,
                  entry ->
                      cancellations.containsKey(entry.hash())
                          && subjects.add(entry)
                          && (subjects.size() == cancellations.size()
                              || only.filter(entry::isAbout).isPresent()));
    } catch (IOException unreadable) {
      gap = Optional.of(String.valueOf(unreadable.getMessage()));
    }
    for (LoggedEntry subject : subjects) {
      if (only.map(subject::isAbout).orElse(true)) {
        addSubject(subject);
      }
    }
    if (gap.isPresent()) {
      found.add(
          new Claimable.Unknown(
              "not all claims on "
                  + claimant.chain().file().label()
                  + " were identified: "
                  + gap.get()));
    } else if (only.isEmpty()) {
      cancellations
          .values()
          .forEach(
              entry -> found.add(new Claimable.Blocked(ClaimText.forged(entry.hash(), outgoing))));
    }
  }

  private void addSubject(LoggedEntry subject) throws IOException {
    Optional<TransferEntry> transfer = claimant.transferIn(subject);
    if (transfer.isPresent()) {
      addRefund(transfer.get());
    } else if (subject.answer().isPresent() || subject.cancelled().isPresent()) {
      try {
        addResend(subject);
      } catch (IOException unreadable) {
        cancellations.remove(subject.hash());
        found.add(
            new Claimable.Unknown(subject.id() + " cannot be proved: " + unreadable.getMessage()));
      }
    }
  }

  /**
   * Adds the claim that sends a response or a cancellation again, after the other chain has
   * cancelled the refund that it caused. The claim needs a proof that the Outbox sent that entry.
   * The proof's entries may be read from the other chain, which may have accepted forgeries, so
   * they are first checked against the Outbox's accumulator.
   */
  private void addResend(LoggedEntry subject) throws IOException {
    StreamBox stream = claimant.stream(streams.remote());
    Hash32 before =
        subject.index() == 1 ? Hash32.ZERO : streams.outgoing().at(subject.index() - 1).acc();
    Hash32 acc = before;
    for (LoggedEntry entry : streams.outgoing().range(subject.index(), stream.count())) {
      acc = KeccakAccumulator.extend(acc, entry.hash());
    }
    if (!acc.equals(stream.acc())) {
      throw new IOException(
          chainLabel(streams.remote()) + " has accepted forged entries: run `mallard audit`");
    }
    LoggedEntry cancellation = Objects.requireNonNull(cancellations.remove(subject.hash()));
    Transaction call =
        claimant
            .chain()
            .apps()
            .inbox()
            .claim(
                claimant.signer(), streams.remote(), cancellation.entry(), subject.entry(), before);
    Step proof = new AccumulatorProof(claimant, streams.outgoing(), subject.id()).step();
    addClaim(
        subject.id(),
        ClaimText.resend(subject.id()),
        cancellation,
        List.of(proof),
        call,
        claimant.pause(streams.remote()));
  }

  private void addClaim(
      MessageId id,
      String description,
      LoggedEntry cancellation,
      List<Step> proof,
      Transaction call,
      Optional<String> obstacle)
      throws IOException {
    List<String> next = new ArrayList<>();
    List<Step> steps = new ArrayList<>(proof);
    steps.add(kept.restoring(cancellation));
    steps.add(
        kept.settling(
            description,
            Claimant.CALL_MICROALGOS,
            cancellation,
            call,
            result -> next.addAll(nextSteps(id, result))));
    add(id, obstacle, claimant.plan(steps), next);
  }

  private void add(MessageId id, Optional<String> obstacle, Plan plan, List<String> next) {
    found.add(
        obstacle.isPresent()
            ? new Claimable.Blocked(
                "The claim for "
                    + id
                    + " on "
                    + claimant.chain().file().label()
                    + " is blocked: "
                    + obstacle.get()
                    + ".")
            : new Claimable.Due(plan, () -> next));
  }

  private List<String> nextSteps(MessageId id, ExecutedTransaction result) {
    List<String> lines = new ArrayList<>();
    for (TokenEvent event : TokenEvent.of(claimant.tokens().client(), result)) {
      lines.add(
          event instanceof TokenEvent.Paid paid
              ? ClaimText.refunded(id, paid.receiver().toString())
              : ClaimText.refundWaits(id));
    }
    for (AppEvent event : EventDecoder.events(claimant.chain().apps(), result)) {
      if (event instanceof AppEvent.Sent sent) {
        lines.add(ClaimText.deliverNext(new MessageId(outgoing, sent.entry().index())));
        lines.add(
            AnswerPayload.of(sent.entry()).isPresent()
                ? ClaimText.thenRefund(streams.remote())
                : ClaimText.thenClaim(streams.remote()));
      }
    }
    return lines;
  }
}
