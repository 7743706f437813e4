package dev.mallard.cli.holder;

import dev.mallard.chain.MessageId;
import dev.mallard.chain.Outcome;
import dev.mallard.chain.TimedWait;
import dev.mallard.chain.model.Payout;
import dev.mallard.cli.common.TransactionOptions;
import dev.mallard.operations.family.Chains;
import dev.mallard.operations.family.History;
import dev.mallard.operations.family.chain.ChainDescriptor;
import dev.mallard.operations.family.model.Refusal;
import dev.mallard.operations.family.model.message.Arrival;
import dev.mallard.operations.family.model.message.Lookup;
import dev.mallard.operations.family.model.transfer.PayoutStatus;
import dev.mallard.operations.flow.claim.ForgeryCheck;
import dev.mallard.operations.flow.route.RoutedTransfer;
import java.io.IOException;
import java.io.PrintWriter;
import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.function.Consumer;

/**
 * Waits for transfers to be executed on the destination, with one timeout for all of them, and
 * prints their outcomes.
 */
final class ArrivalWait {
  private final Chains opened;
  private final int timeoutSeconds;
  private final AcceptOption accepted;

  /** Is told whether the awaited transfer is refunded to its sender automatically. */
  private final Consumer<Boolean> setRefunded;

  private final PrintWriter out;
  private final TimedWait waiting;

  /** The state of a transfer when the wait ends. */
  enum State {
    /** The transfer is still in flight, or its outcome could not be read. */
    SENT,
    /** The recipient has the tokens. */
    ARRIVED,
    /** The payout is delayed by a pause or a rate limit. */
    DELAYED,
    /** The administrator cancelled the delayed payout. */
    CANCELLED,
    /** The transfer failed or expired. Only the TokenBridge refunds it without a request. */
    FAILED
  }

  /**
   * The outcome of waiting for one transfer.
   *
   * @param transaction the hash of the delivery transaction on the destination, or an empty string
   *     while the transfer is in flight
   */
  record Result(State state, String transaction) {
    static final Result IN_FLIGHT = new Result(State.SENT, "");

    boolean hasArrived() {
      return state == State.ARRIVED;
    }
  }

  ArrivalWait(
      Chains opened,
      int timeoutSeconds,
      AcceptOption accepted,
      PrintWriter out,
      Consumer<Boolean> setRefunded) {
    this.setRefunded = setRefunded;
    this.accepted = accepted;
    this.opened = opened;
    this.timeoutSeconds = timeoutSeconds;
    this.out = out;
    this.waiting =
        new TimedWait(
            Duration.ofSeconds(timeoutSeconds),
            TransactionOptions.progress(out),
            InstantSource.system());
  }

  /** Waits for a transfer of the TokenBridge. */
  Result await(List<ChainDescriptor> chains, MessageId id) {
    return await(chains, id, /* isRouted= */ false);
  }

  /**
   * Waits until a final block has delivered the transfer, or the timeout expires. It waits for a
   * delayed payout only if that needs the confirmation of a token route's verifier, because other
   * delays can take days. If a chain's RPC endpoint is unreachable, it retries until the timeout,
   * because the bridge delivers the transfer regardless.
   *
   * @param chains the source and the destination, in that order
   */
  Result await(List<ChainDescriptor> chains, MessageId id, boolean isRouted) {
    // Reset the flag, which an earlier wait for a purchase of gas may have set. That purchase's
    // refund says nothing about this transfer.
    setRefunded.accept(false);
    String inFlight = "waiting for " + chains.getLast().label() + " to execute it";
    String status;
    boolean isErrorPrinted = false;
    do {
      status = inFlight;
      try {
        History history = opened.open(chains.getLast()).history();
        Lookup<Arrival> arrival = history.arrival(id, Optional.empty());
        while (arrival.isAwaited() && waiting.pause(arrival.obstacle().orElse(inFlight))) {
          arrival = history.arrival(id, Optional.empty());
        }
        if (arrival.obstacle().isPresent()) {
          arrival = history.arrival(id, departureTime(chains.getFirst(), id));
        }
        if (arrival instanceof Lookup.Found<Arrival>(Arrival found)) {
          status = "delivered; waiting until " + chains.getLast().label() + " finalizes the block";
          // Read the delivery again once its height is final, because a reorg may have moved it
          // before that.
          if (history.isFinal(found.mark().block())
              && history.arrival(id, Optional.of(found.mark().at())).equals(arrival)) {
            return reportArrival(chains, id, found, isRouted);
          }
        }
        if (arrival instanceof Lookup.Unavailable<Arrival>(String why, _)) {
          printUnknown(why);
          return Result.IN_FLIGHT;
        }
      } catch (IOException unreachable) {
        if (!isErrorPrinted) {
          isErrorPrinted = true;
          out.println("  " + unreachable.getMessage());
          out.println(
              "  The transfer was sent and is not lost: make no new transfer. Waiting until the"
                  + " chain responds …");
        }
        status = String.valueOf(unreachable.getMessage());
      }
    } while (waiting.pause(status));
    out.println("no final result after " + timeoutSeconds + " s; it is not lost");
    out.println("To track it:  mallard message " + id);
    return Result.IN_FLIGHT;
  }

  /**
   * Returns when the source sent the message. A destination without a log index searches for the
   * delivery near that time.
   */
  private Optional<Instant> departureTime(ChainDescriptor source, MessageId id) throws IOException {
    return opened
        .open(source)
        .history()
        .departure(id, Optional.empty())
        .found()
        .map(sent -> sent.at());
  }

  private Result reportArrival(
      List<ChainDescriptor> chains, MessageId id, Arrival arrival, boolean isRouted)
      throws IOException {
    Optional<ForgeryCheck.Doubt> doubt = new ForgeryCheck(opened, chains).of(id.stream());
    if (doubt.isPresent() && doubt.get().hidesOutcomeOf(id)) {
      printUnknown(doubt.get().text());
      return Result.IN_FLIGHT;
    }
    if (doubt.isPresent() && !accepted.accepts(doubt.get().code().id())) {
      throw new IOException(
          doubt.get().text()
              + ". To see what may be a forged copy's outcome, add --accept "
              + doubt.get().code().id());
    }
    ChainDescriptor destination = chains.getLast();
    String transaction = arrival.mark().transaction();
    Optional<PayoutStatus> payout = Optional.empty();
    if (arrival.outcome() == Outcome.EXECUTED) {
      payout =
          Optional.of(
              isRouted
                  ? routedPayout(chains, id)
                  : opened.open(destination).history().payout(id, arrival.mark()));
    }
    boolean isUnpaid = payout.map(one -> one.state() == PayoutStatus.State.CANCELLED).orElse(true);
    if (isRouted && isUnpaid && hasRoutedRefund(chains, id)) {
      out.println("  the recipient was not paid, and the transfer has been refunded");
      setRefunded.accept(true);
      return new Result(payout.isPresent() ? State.CANCELLED : State.FAILED, transaction);
    }
    State state = printStatus(arrival, payout, destination, id, isRouted);
    TransferReport.printLink(destination, transaction, out);
    setRefunded.accept(state == State.FAILED && !isRouted); // Other refunds need a claim.
    return new Result(state, transaction);
  }

  private boolean hasRoutedRefund(List<ChainDescriptor> chains, MessageId id) throws IOException {
    try {
      Optional<RoutedTransfer> routed =
          RoutedTransfer.find(id, opened.open(chains.getFirst()), opened.open(chains.getLast()));
      return routed.isPresent() && routed.get().stage() instanceof RoutedTransfer.Refunded;
    } catch (Refusal unlisted) {
      return false;
    }
  }

  private PayoutStatus routedPayout(List<ChainDescriptor> chains, MessageId id) throws IOException {
    try {
      RoutedTransfer routed =
          RoutedTransfer.find(id, opened.open(chains.getFirst()), opened.open(chains.getLast()))
              .orElseThrow(() ->
                  new IOException(
                      chains.getFirst().label() + " now shows another message as " + id));
      RoutedTransfer.Stage stage = routed.stage();
      while (routed.isVerifying(stage) && waiting.pause(describeWait(stage, id))) {
        stage = routed.stage();
      }
      return routed.payoutAt(stage);
    } catch (Refusal unlisted) {
      return new PayoutStatus(PayoutStatus.State.UNKNOWN, String.valueOf(unlisted.getMessage()));
    }
  }

  private static String describeWait(RoutedTransfer.Stage stage, MessageId id) {
    return stage.waiting().filter(Payout::awaitsVerifier).isPresent()
        ? "waiting until the route's verifier confirms it"
        : "confirmed; waiting until a node releases it, or you run `mallard release " + id + "`";
  }

  private void printUnknown(String why) {
    out.println("  delivered, but its outcome is unknown: " + why);
    out.println("Make no new transfer before you have checked the recipient's balance.");
  }

  private State printStatus(
      Arrival arrival,
      Optional<PayoutStatus> payout,
      ChainDescriptor destination,
      MessageId id,
      boolean isRouted) {
    String chain = destination.label();
    String why = payout.map(PayoutStatus::why).orElse("");
    return switch (ChainVerdict.ofArrival(arrival, payout).status()) {
      case DELIVERED -> {
        out.println("  executed");
        yield State.ARRIVED;
      }
      case PAYOUT_DELAYED -> {
        out.println(
            "  delayed: the recipient does not have the tokens yet; the payout waits on "
                + (chain + " " + why));
        out.println("Make no new transfer. Nodes may release it once it is due.");
        out.println("To release it:  mallard release " + id);
        yield State.DELAYED;
      }
      case FAILED, EXPIRED, REFUND_PENDING, REFUND_NEEDS_RETRY, REFUND_DELAYED, REFUNDED -> {
        out.println("  " + arrival.outcome().name().toLowerCase(Locale.ROOT));
        out.println(
            (isRouted ? "  the recipient was not paid" : "  it will be refunded")
                + (arrival.reason().isEmpty() ? "" : ": " + arrival.reason()));
        // Even an automatic refund can fail: the Inbox gives it a fixed amount of gas, and stores
        // one that needs more for a retry.
        out.println(
            (isRouted ? "To get a refund" : "If the refund does not come")
                + ":  mallard claim "
                + id);
        yield State.FAILED;
      }
      case PENDING, UNKNOWN -> {
        printUnknown(why);
        yield State.SENT;
      }
      case CANCELLED -> {
        out.println(
            isRouted
                ? "  cancelled: the route on " + chain + " will not pay it"
                : "  cancelled: the administrator of " + chain + " cancelled the payout");
        out.println("To get a refund:  mallard claim " + id);
        yield State.CANCELLED;
      }
    };
  }
}
