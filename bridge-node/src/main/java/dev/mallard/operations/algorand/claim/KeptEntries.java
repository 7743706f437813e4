package dev.mallard.operations.algorand.claim;

import static dev.mallard.operations.family.chain.ChainNames.chainLabel;

import dev.mallard.chain.MessageId;
import dev.mallard.chain.algorand.internal.algod.AlgodException;
import dev.mallard.chain.algorand.internal.algod.ExecutedTransaction;
import dev.mallard.chain.algorand.internal.contracts.BridgeReader;
import dev.mallard.chain.algorand.internal.contracts.model.AppEvent;
import dev.mallard.chain.algorand.internal.contracts.model.Deposits;
import dev.mallard.chain.algorand.internal.contracts.model.StreamBox;
import dev.mallard.chain.algorand.internal.transactions.Transaction;
import dev.mallard.operations.algorand.client.AlgorandChain;
import dev.mallard.operations.algorand.client.EventSearch;
import dev.mallard.operations.algorand.client.Trial;
import dev.mallard.operations.family.model.Step;
import dev.mallard.operations.family.model.Work;
import dev.mallard.operations.family.model.claim.EntryLog;
import dev.mallard.operations.family.model.claim.LoggedEntry;
import dev.mallard.operations.family.model.claim.Retry;
import dev.mallard.stake.Hash32;
import dev.mallard.stake.RsmId;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.Consumer;

/**
 * The incoming entries from one chain that Algorand keeps for later ([AVM-5]): answers whose
 * callback waits for a retry, and cancellations of payouts, with which a refund can be claimed.
 * Algorand stores only their hashes.
 */
public final class KeptEntries {
  private static final long RESTORE_FEE = 2_000;

  private final Claimant claimant;
  private final AlgorandChain chain;
  private final RsmId remote;
  private final List<String> gaps = new ArrayList<>();
  private Hash32 top = Hash32.ZERO;
  private OverflowStack stack = new OverflowStack(List.of(), Optional.empty());

  public KeptEntries(Claimant claimant, RsmId remote) {
    this.claimant = claimant;
    this.chain = claimant.chain();
    this.remote = remote;
  }

  /**
   * Returns the entries that wait for a retry or a claim, newest first. It finds them by their
   * hashes in the other chain's log, and so omits forged ones.
   */
  List<LoggedEntry> find(EntryLog incoming) throws IOException {
    Set<Hash32> hashes = new HashSet<>(stack().entryHashes());
    stack.gap().ifPresent(this::noteGap);
    BridgeReader.Listing<Hash32> boxes = chain.reader().keptEntries();
    hashes.addAll(boxes.keys());
    List<LoggedEntry> found = new ArrayList<>();
    if (hashes.isEmpty()) {
      return found;
    }
    try {
      var _ =
          incoming.newest(
              Long.MAX_VALUE,
              entry -> {
                // If the boxes were too many to list, each entry's own box is looked up, so that a
                // flood of boxes cannot hide a refund that is due.
                if (hashes.remove(entry.hash()) || (boxes.hasMore() && hasBox(entry))) {
                  found.add(entry);
                }
                return hashes.isEmpty() && !boxes.hasMore();
              });
    } catch (IOException | UncheckedIOException unreadable) {
      noteGap(String.valueOf(unreadable.getMessage()));
    }
    return found;
  }

  /**
   * Returns the reasons why the search for entries that wait for a retry or a claim ({@link #find})
   * may have missed some.
   */
  List<String> gaps() {
    return List.copyOf(gaps);
  }

  /**
   * Plans to pass an outgoing message's response to its sender again, or returns empty if no such
   * response waits for a retry.
   */
  public Optional<Retry> response(MessageId message, EntryLog incoming) throws IOException {

    Optional<LoggedEntry> response =
        find(incoming).stream()
            .filter(entry ->
                entry.answer().filter(answer -> answer.index() == message.index()).isPresent())
            .findFirst();
    if (response.isEmpty() && !gaps().isEmpty()) {
      throw new IOException(gaps().getFirst());
    }
    return response.isEmpty()
        ? Optional.empty()
        : Optional.of(retry(message, response.get(), _ -> {}));
  }

  /**
   * Plans to run the callback again that tells a message's sender the outcome in {@code answer}.
   */
  Retry retry(MessageId message, LoggedEntry answer, Consumer<ExecutedTransaction> onDone)
      throws IOException {
    String name = Retry.responseName(message, answer.id());
    Transaction call = chain.apps().inbox().retry(claimant.signer(), remote, answer.entry());
    boolean isRefund =
        answer.answer().filter(payload -> payload.sender().equals(claimant.bridge())).isPresent();
    Optional<String> obstacle = isRefund ? claimant.refundObstacle(remote) : claimant.pause(remote);
    long fee = Claimant.CALL_MICROALGOS;
    if (obstacle.isEmpty()
        && chain.reader().isKept(answer.hash())
        && claimant.wallet().spendable() >= fee) {
      Trial trial = Trial.of(chain, claimant.wallet(), List.of(call));
      obstacle = trial.refusal();
      fee = obstacle.isEmpty() ? trial.fee() : fee;
    }
    return new Retry(
        name,
        obstacle,
        claimant.plan(
            List.of(restoring(answer), settling("retry " + name, fee, answer, call, onDone))));
  }

  /**
   * Returns the step that pays for a box to store an incoming entry, without which the entry cannot
   * be retried or claimed. The step has nothing to do unless the entry is on the {@link
   * OverflowStack}, which holds the entries that got no box.
   */
  Step restoring(LoggedEntry kept) throws IOException {
    int count = stack().downTo(kept.hash()).size();
    return new Step(
        "pay for the storage of "
            + kept.id()
            + (count > 1 ? " and of up to " + (count - 1) + " kept after it" : "")
            + ", because the reserve was empty",
        count * (Deposits.KEPT_ENTRY + RESTORE_FEE),
        () -> stack().downTo(kept.hash()).isEmpty(),
        Work.later(() -> restore(kept)));
  }

  private Work restore(LoggedEntry kept) throws IOException {
    List<Work> groups = new ArrayList<>();
    for (AppEvent.Overflowed next : stack().downTo(kept.hash())) {
      groups.add(claimant.group(chain.apps().outbox().restoreKept(claimant.signer(), next)));
    }
    return new Work.Sequence(groups);
  }

  /**
   * Returns the step that sends a retry or a claim, which deletes the stored entry. The step also
   * succeeds if another account has done that first.
   */
  Step settling(
      String description,
      long fee,
      LoggedEntry kept,
      Transaction call,
      Consumer<ExecutedTransaction> onDone) {
    Step.Check isSettled =
        () -> stack().downTo(kept.hash()).isEmpty() && !chain.reader().isKept(kept.hash());
    return new Step(
        description,
        fee,
        isSettled,
        claimant
            .group(List.of(call))
            .then(result -> onDone.accept(result.transactions().getLast()))
            .orElse(failure -> {
              if (!(failure instanceof AlgodException.Rejected) || !isSettled.holds()) {
                throw failure;
              }
              return Work.none();
            }));
  }

  private boolean hasBox(LoggedEntry entry) {
    try {
      return (entry.answer().isPresent() || entry.cancelled().isPresent())
          && chain.reader().isKept(entry.hash());
    } catch (IOException failure) {
      throw new UncheckedIOException(failure.getMessage(), failure);
    }
  }

  private OverflowStack stack() throws IOException {
    StreamBox stream = claimant.stream(remote);
    if (!stream.overflow().equals(top)) {
      stack =
          OverflowStack.read(
              stream.overflow(), stream.overflowRound(), new EventSearch(chain)::inRound);
      top = stream.overflow();
    }
    return stack;
  }

  private void noteGap(String why) {
    gaps.add(
        "not all entries that "
            + chain.file().label()
            + " keeps from "
            + chainLabel(remote)
            + " were checked: "
            + why);
  }
}
