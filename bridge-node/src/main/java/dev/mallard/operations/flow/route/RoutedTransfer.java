package dev.mallard.operations.flow.route;

import dev.mallard.chain.MessageId;
import dev.mallard.chain.TokenTransfer;
import dev.mallard.chain.model.Payout;
import dev.mallard.operations.family.Deployment;
import dev.mallard.operations.family.RoutePort;
import dev.mallard.operations.family.model.Refusal;
import dev.mallard.operations.family.model.claim.LoggedEntry;
import dev.mallard.operations.family.model.route.RouteTransfer;
import dev.mallard.operations.family.model.route.RouteTransfer.Progress;
import dev.mallard.operations.family.model.route.RouteTransfer.State;
import dev.mallard.operations.family.model.transfer.PayoutStatus;
import dev.mallard.stake.BridgeAddress;
import java.io.IOException;
import java.util.Optional;
import org.apache.tuweni.bytes.Bytes;

/** A transfer that a listed route has sent. The records of its two chains give its stage. */
public record RoutedTransfer(RoutePair pair, RouteTransfer transfer) {
  /**
   * The most attempts to read a transfer's stage. A read must be repeated if the payout stops
   * waiting during it, and once more if the refund does.
   */
  private static final int READS_MAX = 3;

  /** How far a transfer has come. */
  public sealed interface Stage {
    /** Returns the payout or the refund that waits at this stage. */
    default Optional<Payout> waiting() {
      return switch (this) {
        case PayoutWaits(Payout payout) -> Optional.of(payout);
        case RefundWaits(Payout payout) -> Optional.of(payout);
        default -> Optional.empty();
      };
    }
  }

  /** The destination has not accepted the transfer yet. */
  public record InFlight() implements Stage {}

  /** The recipient has the tokens. */
  public record Paid() implements Stage {}

  /** The payout waits on the destination. */
  public record PayoutWaits(Payout payout) implements Stage {}

  /**
   * The transfer has failed or was cancelled. It is refunded only once an account has the
   * destination send a new rejection, the message that it will never pay the transfer.
   */
  public record Unpaid() implements Stage {}

  /**
   * The destination has rejected the transfer, and the message that lets the source refund it is in
   * flight.
   */
  public record Rejected(MessageId rejection) implements Stage {}

  /** The refund waits on the source. */
  public record RefundWaits(Payout payout) implements Stage {}

  /** The refund address has the tokens. */
  public record Refunded() implements Stage {}

  /**
   * Returns a sent message's transfer, if a listed route has sent it. It sends no request unless
   * the source's file lists a route.
   */
  public static Optional<RoutedTransfer> find(
      MessageId id, Deployment source, Deployment destination) throws IOException {
    return source.routes().isEmpty()
        ? Optional.empty()
        : in(source.history().entries(id.stream()).at(id.index()), source, destination);
  }

  /**
   * Returns the transfer in a sent entry, if a listed route has sent it.
   *
   * @throws Refusal if the route cannot be followed to the destination
   */
  public static Optional<RoutedTransfer> in(
      LoggedEntry logged, Deployment source, Deployment destination) throws IOException {
    Optional<TokenTransfer> payload = TokenTransfer.read(logged.entry().payload());
    Optional<BridgeAddress> sender =
        source.routes().stream()
            .map(RoutePort::address)
            .filter(route -> Bytes.wrap(route.toBytes()).equals(logged.entry().sender()))
            .findAny();
    if (payload.isEmpty() || sender.isEmpty()) {
      return Optional.empty();
    }
    RoutePair pair =
        RoutePair.require(sender.get(), "the route of " + logged.id(), source, destination);
    return Optional.of(new RoutedTransfer(pair, RouteTransfer.of(logged.id(), payload.get())));
  }

  public MessageId id() {
    return transfer.id();
  }

  public Stage stage() throws IOException {
    for (int read = 0; read < READS_MAX; read++) {
      Optional<Stage> stage = readStage();
      if (stage.isPresent()) {
        return stage.get();
      }
    }
    throw new IOException(
        "the route's records of " + id() + " do not match its logs: an RPC may lag, so try again");
  }

  /**
   * Reads the stage once, and returns empty if a payout stopped waiting during the read. On each
   * chain the Inbox is read before the route, so the route's state is at least as new as the
   * Inbox's.
   */
  private Optional<Stage> readStage() throws IOException {
    boolean hasArrived = hasAccepted(pair.destination(), id());
    Progress arrival = pair.destination().route().progress(transfer);
    if (arrival.state() == State.PAID) {
      return Optional.of(new Paid());
    }
    if (arrival.payout() != 0) {
      return payout(pair.destination(), arrival).map(PayoutWaits::new);
    }
    Optional<MessageId> rejection =
        arrival.state() == State.REJECTED
            ? pair.destination().route().lastRejection(transfer)
            : Optional.empty();
    boolean isRejectionInFlight =
        rejection.isPresent() && !hasAccepted(pair.source(), rejection.get());
    Progress departure = pair.source().route().progress(transfer);
    if (departure.state() == State.REFUNDED) {
      return Optional.of(new Refunded());
    }
    if (departure.payout() != 0) {
      return payout(pair.source(), departure).map(RefundWaits::new);
    }
    if (isRejectionInFlight) {
      return rejection.map(Rejected::new);
    }
    return Optional.of(hasArrived ? new Unpaid() : new InFlight());
  }

  /** Returns the state of the payout at a stage, if the Inbox has executed the transfer. */
  public PayoutStatus payoutAt(Stage stage) throws IOException {
    return switch (stage) {
      case Paid _ -> new PayoutStatus(PayoutStatus.State.PAID, "");
      case PayoutWaits waits -> new PayoutStatus(PayoutStatus.State.DELAYED, why(waits.payout()));
      case InFlight _ -> throw new IOException(pair.destination().chain().label() + " lags");
      case Unpaid _, Rejected _, RefundWaits _, Refunded _ ->
          new PayoutStatus(PayoutStatus.State.CANCELLED, "");
    };
  }

  /**
   * Returns whether a transfer's payout waits on a token route that is not paused and has a
   * verifier, the account that confirms that payouts are genuine. The payout then needs only that
   * confirmation, and a transaction that releases it.
   */
  public boolean isVerifying(Stage stage) throws IOException {
    RoutePair.End end = pair.destination();
    return stage instanceof PayoutWaits
        && !end.link().isPaused()
        && end.route().roles().verifier().isPresent();
  }

  private String why(Payout payout) throws IOException {
    if (pair.destination().link().isPaused()) {
      return "until the route's issuer ends the pause";
    }
    if (payout.awaitsVerifier()) {
      return "until the route's verifier confirms it";
    }
    return payout
        .readyAt()
        .filter(pair.destination().chain().time()::isBefore)
        .map(at -> "for the rate limit, until " + at)
        .orElse("until an account releases it");
  }

  private static boolean hasAccepted(RoutePair.End end, MessageId id) throws IOException {
    return end.chain().inbox().stream(id.stream().source()).accepted().count() >= id.index();
  }

  private Optional<Payout> payout(RoutePair.End end, Progress record) throws IOException {
    return end.route().payoutsOf(Payout.Selection.of(end.chain().id(), id())).stream()
        .filter(payout -> payout.key().longValue() == record.payout())
        .findAny();
  }
}
