package dev.mallard.operations.algorand.claim;

import static dev.mallard.operations.family.chain.ChainNames.chainLabel;

import dev.mallard.chain.MessageId;
import dev.mallard.chain.algorand.internal.algod.ExecutedTransaction;
import dev.mallard.chain.algorand.internal.contracts.TokenEvent;
import dev.mallard.chain.algorand.internal.contracts.model.Tickets;
import dev.mallard.chain.algorand.internal.contracts.model.TransferBox;
import dev.mallard.chain.algorand.internal.transactions.Address;
import dev.mallard.chain.algorand.internal.transactions.Transaction;
import dev.mallard.chain.algorand.internal.transactions.calls.TokenClient;
import dev.mallard.chain.model.Payout;
import dev.mallard.operations.family.model.Plan;
import dev.mallard.operations.family.model.Step;
import dev.mallard.operations.family.model.Work;
import dev.mallard.operations.flow.token.TokenText;
import dev.mallard.stake.BridgeAddress;
import dev.mallard.stake.RsmId;
import java.io.IOException;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/**
 * Lists, releases and cancels the payouts that wait in Algorand's TokenBridge ([AVM-8]). A transfer
 * has at most one waiting payout, so users name a payout by its transfer's ID.
 */
public record AlgorandPayouts(Claimant claimant) {
  private static final String GONE = "it has just been paid or cancelled";

  /**
   * Returns the selected waiting payouts. To select by remote chain, it must read every payout's
   * box, because not all box names show that chain.
   */
  public List<Payout> waiting(Payout.Selection selection) throws IOException {
    if (selection.transfer().isPresent()) {
      return named(selection.transfer().get());
    }
    return read(claimant.tokens().payouts()).stream()
        .filter(payout -> selection.remote().stream().allMatch(id -> id.value() == payout.remote()))
        .toList();
  }

  /** Returns why a payout cannot be released now, to its owner or to another account. */
  public Optional<String> obstacle(Payout payout, Optional<String> to) throws IOException {
    if (to.isPresent() && !to.get().equals(payout.owner()) && !isOwn(payout)) {
      return Optional.of(
          "only its owner, " + payout.owner() + ", may redirect the payout to another account");
    }
    Optional<TransferBox> box = claimant.tokens().payout(TransferBox.nameOf(payout));
    return box.isEmpty()
        ? Optional.of(GONE)
        : new ReleaseCheck(claimant, box.get()).obstacle(receiver(payout, to));
  }

  /** Plans the release of payouts for which {@link #obstacle} has found no obstacle. */
  public Plan planRelease(List<Payout> payouts, Optional<String> to) throws IOException {
    List<Step> steps = new ArrayList<>();
    // If the escrow could not cover a refund, the rate limit applies to that refund only when it is
    // released. The limit may then delay the refund, which stops the plan. These refunds therefore
    // go last, so that they hold up no other payout.
    List<Step> last = new ArrayList<>();
    for (Payout payout : payouts) {
      List<Step> part = isUnfunded(payout) ? last : steps;
      part.add(step("release", payout, receiver(payout, to), release(payout, to)));
    }
    steps.addAll(last);
    return claimant.plan(steps);
  }

  /** Plans the administrator's cancellation of a payout. */
  public Plan planCancellation(String name) throws IOException {
    RsmId chain = claimant.chain().id();
    Payout payout =
        named(MessageId.parse(name).orElseThrow()).stream()
            .findFirst()
            .orElseThrow(() ->
                new IOException(
                    "no payout is waiting for "
                        + name
                        + " on "
                        + chainLabel(chain)
                        + ": see `mallard release --list`"));
    TokenClient bridge = claimant.tokens().client();
    String signature = "cancel(" + TransferBox.nameOf(payout).toHex() + ")";
    claimant.chain().requireAdmin(claimant.wallet().address(), bridge.id(), signature);
    Transaction call = bridge.cancel(claimant.signer(), TransferBox.nameOf(payout));
    Step step =
        step("cancel", payout, receiver(payout, Optional.empty()), claimant.group(List.of(call)))
            .permanent("a cancelled payout cannot be released");
    // An exported step is recorded like an ordinary one despite its permanent effect, so that the
    // user can discard its file. Otherwise an unusable file could block the cancellation until the
    // administrator's 7-day hold has ended, and the payout can be released.
    return claimant.plan(List.of(claimant.wallet().isExported() ? step.unguarded() : step));
  }

  /**
   * Returns the step that releases or cancels a payout. It is never skipped as done, because a
   * missing box does not show whether the payout was paid or cancelled.
   */
  private Step step(String verb, Payout payout, Address receiver, Work work) {
    String amount = TokenText.amount(claimant.deployment(), payout.token(), payout.amount());
    return new Step(
        verb + " payout " + payout.name() + " to " + receiver + ": " + amount,
        Claimant.CALL_MICROALGOS,
        () -> false,
        work);
  }

  private Work release(Payout payout, Optional<String> to) throws IOException {
    TokenClient bridge = claimant.tokens().client();
    return claimant
        .group(
            List.of(
                bridge.release(
                    claimant.signer(), TransferBox.nameOf(payout), receiver(payout, to))))
        .then(result -> requirePaid(payout, bridge, result.transactions().getLast()));
  }

  private static void requirePaid(Payout payout, TokenClient bridge, ExecutedTransaction result)
      throws IOException {
    for (TokenEvent event : TokenEvent.of(bridge, result)) {
      // If the escrow could not cover this refund earlier, the rate limit applies to it only now.
      // The release may therefore delay the refund instead of paying it.
      if (event instanceof TokenEvent.Delayed delayed) {
        throw new IOException(
            "payout "
                + payout.name()
                + " has its funds now, and the rate limit delays it until "
                + Instant.ofEpochSecond(delayed.readyAt())
                + ": repeat this command then");
      }
    }
  }

  /**
   * Returns a transfer's waiting payout: to its recipient if the transfer is incoming, and
   * otherwise its refund.
   */
  private List<Payout> named(MessageId id) throws IOException {
    boolean isArrival = id.stream().destination().equals(claimant.chain().id());
    List<Payout> candidates =
        isArrival
            ? read(List.of(Tickets.ofArrival(id.stream().source(), id.index())))
            : read(claimant.tokens().payouts());
    return candidates.stream().filter(payout -> payout.transfer().equals(Optional.of(id))).toList();
  }

  private List<Payout> read(List<BridgeAddress> names) throws IOException {
    List<Payout> found = new ArrayList<>();
    for (BridgeAddress name : names) {
      claimant
          .tokens()
          .payout(name)
          .ifPresent(box -> found.add(box.payout(claimant.chain().id(), name.toBytes())));
    }
    return found;
  }

  private boolean isUnfunded(Payout payout) throws IOException {
    return claimant
        .tokens()
        .payout(TransferBox.nameOf(payout))
        .filter(box -> box.state() == TransferBox.State.UNFUNDED_REFUND)
        .isPresent();
  }

  private boolean isOwn(Payout payout) {
    return payout.owner().equals(claimant.wallet().address().toString());
  }

  private static Address receiver(Payout payout, Optional<String> to) {
    return Address.parse(to.orElse(payout.owner()));
  }
}
