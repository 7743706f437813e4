package dev.mallard.operations.algorand.node;

import dev.mallard.chain.MessageId;
import dev.mallard.chain.TransferDelay;
import dev.mallard.chain.algorand.internal.contracts.TokenReader;
import dev.mallard.chain.algorand.internal.contracts.model.PayoutDelays;
import dev.mallard.chain.algorand.internal.contracts.model.ShortAddresses;
import dev.mallard.chain.algorand.internal.contracts.model.Tickets;
import dev.mallard.chain.algorand.internal.contracts.model.TransferBox;
import dev.mallard.chain.algorand.internal.transactions.Address;
import dev.mallard.operations.family.model.transfer.TransferAccounts;
import dev.mallard.operations.family.model.transfer.TransferRecord;
import dev.mallard.stake.BridgeAddress;
import dev.mallard.stake.Hash32;
import dev.mallard.stake.RsmId;
import java.io.IOException;
import java.time.Duration;
import java.time.Instant;
import java.util.Optional;
import java.util.function.Predicate;
import org.apache.tuweni.bytes.Bytes;

/** Reads the TokenBridge's records of transfers ([AVM-6], [AVM-8]). */
public record TransferRecords(ConnectionReader access, TokenReader tokens) {
  /**
   * The most by which an application's clock is behind the time of its own block. An application
   * sees the previous block's timestamp.
   */
  private static final Duration BLOCK_STEP_MAX = Duration.ofSeconds(25);

  /**
   * Returns a sent transfer's accounts and the state of its refund. The TokenBridge's record names
   * only the account to refund. If a different account sent the transfer, that is read from the
   * transaction.
   */
  public Optional<TransferRecord> recordOf(
      MessageId id, BridgeAddress ticket, Optional<Hash32> sentIn) throws IOException {
    Optional<TransferBox> sent = sent(id, ticket);
    Optional<Address> owner = sent.map(TransferBox::account);
    Predicate<Address> isSender =
        account -> TransferAccounts.isTicketOf(ticket, ShortAddresses.ofAccount(account));
    Optional<Address> sender =
        owner.filter(isSender.negate()).isPresent() && sentIn.isPresent()
            ? new MessageTransactions(access.chain(), id).transferSender(sentIn.get())
            : owner;
    Bytes known = sender.filter(isSender).<Bytes>map(Address::bytes).orElse(Bytes.EMPTY);
    return sent.map(box ->
        new TransferRecord(
            new TransferAccounts(known, Bytes.EMPTY, box.account().bytes()), refundOf(box)));
  }

  /**
   * Returns the state of an incoming transfer's delayed payout. A release and a cancellation both
   * delete the payout's box. Only the cancellation also advances the stream's timestamp {@code
   * disturbedUntil}. If the box is gone and that timestamp is older than the payout's delay, the
   * payout was therefore released.
   */
  public Optional<TransferDelay> arrival(MessageId id, Instant since) throws IOException {
    RsmId source = id.stream().source();
    // An algod that has not yet passed the block in which the payout was delayed also lacks the
    // payout's box. A missing box would then not show that the payout has ended.
    if (access.connection(source).filter(state -> state.blockTime().isAfter(since)).isEmpty()) {
      return Optional.empty();
    }
    Optional<TransferBox> waiting = tokens.payout(Tickets.ofArrival(source, id.index()));
    if (waiting.isPresent()) {
      return Optional.of(PayoutDelays.of(id.index(), false, waiting.get().readyAt()));
    }
    return access
        .connection(source)
        .filter(state ->
            ConnectionState.time(state.outgoing().disturbedUntil())
                .isBefore(since.minus(BLOCK_STEP_MAX)))
        .map(_ -> PayoutDelays.of(id.index(), false, 0).ended(TransferDelay.State.RELEASED));
  }

  private static Optional<TransferDelay> refundOf(TransferBox box) {
    TransferDelay delay = PayoutDelays.of(box.index(), true, box.readyAt());
    return switch (box.state()) {
      case SENT ->
          Optional.of(delay.ended(TransferDelay.State.CANCELLED))
              .filter(_ -> !box.cause().equals(Hash32.ZERO));
      case REFUNDED -> Optional.of(delay.ended(TransferDelay.State.RELEASED));
      case DELAYED_ARRIVAL, DELAYED_REFUND, UNFUNDED_REFUND -> Optional.of(delay);
    };
  }

  private Optional<TransferBox> sent(MessageId id, BridgeAddress ticket) throws IOException {
    Optional<TransferBox> waiting = tokens.payout(ticket);
    return (waiting.isPresent() ? waiting : tokens.transfer(ticket))
        .filter(box -> box.chain().equals(id.stream().destination()) && box.index() == id.index());
  }
}
