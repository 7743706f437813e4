package dev.mallard.algorand.node;

import dev.mallard.algorand.client.AlgorandChain;
import dev.mallard.chain.MessageId;
import dev.mallard.chain.TransferDelay;
import dev.mallard.chain.algorand.internal.app.ShortAddresses;
import dev.mallard.chain.algorand.internal.codec.Address;
import dev.mallard.chain.algorand.internal.token.PayoutDelays;
import dev.mallard.chain.algorand.internal.token.Tickets;
import dev.mallard.chain.algorand.internal.token.TokenReader;
import dev.mallard.chain.algorand.internal.token.TransferBox;
import dev.mallard.family.node.TransferFeed;
import dev.mallard.stake.BridgeAddress;
import dev.mallard.stake.Hash32;
import dev.mallard.stake.RsmId;
import dev.mallard.store.index.TransferAccounts;
import java.io.IOException;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.function.Predicate;
import org.apache.tuweni.bytes.Bytes;

/** Reads the TokenBridge's records through the first algod that answers ([AVM-6], [AVM-8]). */
record AlgorandTransferFeed(List<ChainAccess> algods) implements TransferFeed {
  /** An application sees the previous block's time, which is at most this much earlier. */
  private static final Duration BLOCK_STEP_MAX = Duration.ofSeconds(25);

  @Override
  public BridgeAddress tokenBridge() throws IOException {
    return ChainAccess.readAny(
        algods, access -> ShortAddresses.ofApplication(access.chain().tokens().client().id()));
  }

  @Override
  public Optional<TransferAccounts> accounts(
      MessageId id, BridgeAddress ticket, Optional<Hash32> sentIn) throws IOException {
    return ChainAccess.readAny(algods, access -> accounts(access.chain(), id, ticket, sentIn));
  }

  /** The record names the refund's owner. Another sender appears only in the transaction. */
  private static Optional<TransferAccounts> accounts(
      AlgorandChain chain, MessageId id, BridgeAddress ticket, Optional<Hash32> sentIn)
      throws IOException {
    Optional<Address> owner = sent(chain.tokens(), id, ticket).map(TransferBox::account);
    Predicate<Address> isSender =
        account -> TransferAccounts.isTicketOf(ticket, ShortAddresses.ofAccount(account));
    Optional<Address> sender =
        owner.filter(isSender.negate()).isPresent() && sentIn.isPresent()
            ? new MessageTransactions(chain, id).transferSender(sentIn.get())
            : owner;
    Bytes known = sender.filter(isSender).<Bytes>map(Address::bytes).orElse(Bytes.EMPTY);
    return owner.map(account -> new TransferAccounts(known, Bytes.EMPTY, account.bytes()));
  }

  @Override
  public Optional<TransferDelay> arrival(MessageId id, Instant since) throws IOException {
    return ChainAccess.readAny(algods, access -> arrival(access, id, since));
  }

  /**
   * An arrival leaves no record. But a cancellation restarts the notices, so without a restart it
   * was released.
   */
  private static Optional<TransferDelay> arrival(ChainAccess access, MessageId id, Instant since)
      throws IOException {
    RsmId source = id.stream().source();
    // An algod that lags would lack the payout too.
    if (access.connection(source).filter(state -> state.blockTime().isAfter(since)).isEmpty()) {
      return Optional.empty();
    }
    Optional<TransferBox> waiting =
        access.chain().tokens().payout(Tickets.ofArrival(source, id.index()));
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

  @Override
  public Optional<TransferDelay> refund(MessageId id, BridgeAddress ticket) throws IOException {
    return ChainAccess.readAny(algods, access -> sent(access.chain().tokens(), id, ticket))
        .flatMap(AlgorandTransferFeed::refundOf);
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

  private static Optional<TransferBox> sent(TokenReader tokens, MessageId id, BridgeAddress ticket)
      throws IOException {
    Optional<TransferBox> waiting = tokens.payout(ticket);
    return (waiting.isPresent() ? waiting : tokens.transfer(ticket))
        .filter(box -> box.chain().equals(id.stream().destination()) && box.index() == id.index());
  }
}
