package dev.mallard.operations.algorand.transfer;

import dev.mallard.chain.MessageId;
import dev.mallard.chain.algorand.AlgorandNotation;
import dev.mallard.chain.algorand.internal.algod.Block;
import dev.mallard.chain.algorand.internal.algod.ExecutedTransaction;
import dev.mallard.chain.algorand.internal.contracts.TokenEvent;
import dev.mallard.chain.algorand.internal.contracts.TokenReader;
import dev.mallard.chain.algorand.internal.contracts.model.Origin;
import dev.mallard.chain.algorand.internal.contracts.model.ShortAddresses;
import dev.mallard.chain.algorand.internal.contracts.model.Tickets;
import dev.mallard.chain.algorand.internal.contracts.model.TransferBox;
import dev.mallard.chain.algorand.internal.transactions.Address;
import dev.mallard.chain.algorand.internal.transactions.TransactionId;
import dev.mallard.operations.algorand.client.AlgorandChain;
import dev.mallard.operations.algorand.client.EventSearch;
import dev.mallard.operations.family.model.message.ChainLocation;
import dev.mallard.operations.family.model.message.Lookup;
import dev.mallard.operations.family.model.transfer.PayoutStatus;
import dev.mallard.operations.family.model.transfer.PayoutStatus.State;
import dev.mallard.operations.family.model.transfer.SentTransfer;
import dev.mallard.operations.family.model.transfer.TransferAccounts;
import dev.mallard.stake.BridgeAddress;
import dev.mallard.stake.Hash32;
import dev.mallard.stake.RsmId;
import dev.mallard.stake.StreamId;
import java.io.IOException;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.function.Function;
import org.apache.tuweni.bytes.Bytes;
import org.apache.tuweni.bytes.Bytes32;

/**
 * Finds sent transfers, and the payouts of incoming ones. A sent transfer is found by its
 * transaction id, or by its ticket, the name of its permanent record in the TokenBridge.
 */
public record TransferSearch(AlgorandChain chain, TokenReader tokens) {
  static Optional<BridgeAddress> ticket(String text) {
    return hex(text, BridgeAddress.ADDRESS_BYTES).map(bytes -> BridgeAddress.of(bytes.toArray()));
  }

  /** Parses a transaction's id in base32, or in the hex that JSON documents have. */
  static Optional<TransactionId> transaction(String text) {
    return hex(text, Bytes32.SIZE)
        .map(Bytes::toArray)
        .or(() -> new AlgorandNotation().parseHash(text).map(Hash32::toBytes))
        .map(id -> new TransactionId(Bytes32.wrap(id)));
  }

  private static Optional<Bytes> hex(String text, int bytes) {
    return text.matches("(?i)0x[0-9a-f]{" + 2 * bytes + "}")
        ? Optional.of(Bytes.fromHexString(text.substring(2)))
        : Optional.empty();
  }

  /** Finds the transfers that a transaction id or a ticket names. */
  public Lookup<List<SentTransfer>> find(String reference) throws IOException {
    // Read the newest round before searching, so that a failed search has covered the round that
    // its message names.
    String advice =
        (chain.file().label() + " is at round " + chain.status().lastRound())
            + ", and finds a transaction id for only 1,000 rounds, but a ticket at any time";
    Optional<BridgeAddress> ticket = ticket(reference);
    Optional<List<SentTransfer>> found =
        ticket.isPresent()
            ? byTicket(ticket.get()).map(List::of)
            : byTransaction(transaction(reference).orElseThrow());
    return found.isPresent() ? new Lookup.Found<>(found.get()) : new Lookup.Unavailable<>(advice);
  }

  /** Returns the transfers that a call has sent, also through other applications. */
  List<SentTransfer> in(TransactionId id, ExecutedTransaction call) {
    return TokenEvent.of(tokens.client(), call).stream()
        .filter(TokenEvent.Sent.class::isInstance)
        .map(TokenEvent.Sent.class::cast)
        .map(sent ->
            new SentTransfer(
                messageId(sent.chain(), sent.index()),
                ShortAddresses.ofAccount(sent.sender()),
                id.bytes().toHexString(),
                Optional.of(sent.ticket())))
        .toList();
  }

  private Optional<List<SentTransfer>> byTransaction(TransactionId id) throws IOException {
    Optional<ExecutedTransaction> found = chain.confirmed(id);
    if (found.isEmpty()) {
      return Optional.empty();
    }
    List<SentTransfer> sent = in(id, found.get());
    if (sent.isEmpty()) {
      // Wallets often show the id of a group's first payment instead of its call. That must not be
      // reported as "not found", which would look like a failed transfer.
      throw new IOException(
          "transaction "
              + id
              + " is not a call that sent a transfer, but another in its group may be:"
              + " give the id of the TokenBridge's call, or the ticket");
    }
    return Optional.of(sent);
  }

  private Optional<SentTransfer> byTicket(BridgeAddress ticket) throws IOException {
    Optional<TransferBox> record = record(ticket);
    if (record.isEmpty()) {
      return Optional.empty();
    }
    MessageId id = messageId(record.get().chain(), record.get().index());
    String transaction =
        new EventSearch(chain)
            .sent(id, Optional.empty(), (location, _) -> location.transaction())
            .found()
            .orElse("");
    // The TokenBridge's record names only the account to refund. If another account sent the
    // transfer, the record's name (the ticket) is reported as the sender, because that name begins
    // with part of the sender's address.
    Address owner = record.get().account();
    boolean isSender = TransferAccounts.isTicketOf(ticket, ShortAddresses.ofAccount(owner));
    return Optional.of(
        new SentTransfer(
            id,
            isSender ? ShortAddresses.ofAccount(owner) : ticket,
            transaction,
            Optional.of(ticket)));
  }

  /**
   * Reads the TokenBridge's record of a sent transfer. While the transfer's refund waits, the
   * record is among the payouts' boxes instead of the transfers' boxes. It can move back between
   * the two look-ups, so the transfers' boxes are read once more at the end.
   */
  private Optional<TransferBox> record(BridgeAddress ticket) throws IOException {
    Optional<TransferBox> record = tokens.transfer(ticket);
    if (record.isEmpty()) {
      record =
          tokens.payout(ticket).filter(box -> box.state() != TransferBox.State.DELAYED_ARRIVAL);
    }
    return record.isPresent() ? record : tokens.transfer(ticket);
  }

  private MessageId messageId(RsmId destination, long index) {
    return new MessageId(new StreamId(chain.id(), destination), index);
  }

  /** Reads the payout of an incoming transfer that this chain has executed. */
  public PayoutStatus payout(MessageId id, ChainLocation executed) throws IOException {
    RsmId source = id.stream().source();
    Optional<TransferBox> waiting = tokens.payout(Tickets.ofArrival(source, id.index()));
    if (waiting.isPresent()) {
      return new PayoutStatus(State.DELAYED, whyDelayed(waiting.get()));
    }
    // A payout without a box was either made or cancelled, and only an event tells which.
    Function<Block, Optional<State>> end =
        block ->
            block.transactions().stream()
                .flatMap(entry -> TokenEvent.of(tokens.client(), entry.transaction()).stream())
                .filter(event -> event.chain().equals(source) && event.index() == id.index())
                .flatMap(event -> finalState(event).stream())
                .findFirst();
    Lookup<State> state = new EventSearch(chain).from(executed.block(), end);
    return new PayoutStatus(state.found().orElse(State.UNKNOWN), state.obstacle().orElse(""));
  }

  private static Optional<State> finalState(TokenEvent event) {
    return switch (event) {
      case TokenEvent.Paid paid when !paid.isRefund() -> Optional.of(State.PAID);
      case TokenEvent.Cancelled cancelled when !cancelled.isRefund() ->
          Optional.of(State.CANCELLED);
      default -> Optional.empty();
    };
  }

  private String whyDelayed(TransferBox payout) throws IOException {
    long now = chain.time().getEpochSecond();
    if (chain.reader().stream(payout.chain())
        .filter(box -> box.value().payoutsResumeAt() > now)
        .isPresent()) {
      return "until the pause ends";
    }
    Origin origin = tokens.originOf(chain.id(), payout.asset());
    boolean isLimited =
        tokens
            .route(origin, payout.chain())
            .filter(route -> route.capacity().signum() > 0)
            .isPresent();
    return isLimited && payout.readyAt() > now
        ? "for the rate limit, until " + Instant.ofEpochSecond(payout.readyAt())
        : "until an account releases it";
  }
}
