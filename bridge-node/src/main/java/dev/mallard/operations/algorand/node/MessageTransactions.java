package dev.mallard.operations.algorand.node;

import dev.mallard.chain.KeccakAccumulator;
import dev.mallard.chain.MessageId;
import dev.mallard.chain.OutboxEntry;
import dev.mallard.chain.algorand.internal.algod.ExecutedTransaction;
import dev.mallard.chain.algorand.internal.contracts.EventDecoder;
import dev.mallard.chain.algorand.internal.contracts.TokenEvent;
import dev.mallard.chain.algorand.internal.contracts.model.AppEvent;
import dev.mallard.chain.algorand.internal.contracts.model.ShortAddresses;
import dev.mallard.chain.algorand.internal.transactions.Address;
import dev.mallard.chain.algorand.internal.transactions.TransactionId;
import dev.mallard.operations.algorand.client.AlgorandChain;
import dev.mallard.operations.family.model.guide.AnswerPayload;
import dev.mallard.operations.family.model.guide.MessageDetails;
import dev.mallard.stake.Hash32;
import dev.mallard.stake.RsmId;
import java.io.IOException;
import java.util.List;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.stream.Stream;
import org.apache.tuweni.bytes.Bytes;
import org.apache.tuweni.bytes.Bytes32;

/**
 * Reads a message's details from its transactions, which algod finds by their ids for 1,000 rounds.
 */
public record MessageTransactions(AlgorandChain chain, MessageId id) {
  /** Returns the details that the source shows, or empty if {@code sentIn} lacks the message. */
  public Optional<MessageDetails> sending(Hash32 sentIn) throws IOException {
    Optional<ExecutedTransaction> transaction = confirmed(sentIn);
    Optional<Address> holder = holder(transaction);
    List<AppEvent> events = events(transaction);
    return sentTo(id.stream().destination(), events)
        .filter(entry -> entry.index() == id.index())
        .findFirst()
        .map(entry ->
            MessageDetails.ofSending(
                entry,
                holder.map(ShortAddresses::ofAccount),
                holder
                    .map(Address::toString)
                    .or(() -> senderAccount(entry, transaction.orElseThrow())),
                cost(events, AppEvent.Sent.class)));
  }

  /** Returns the account that sent a token transfer. */
  Optional<Address> transferSender(Hash32 sentIn) throws IOException {
    return holder(confirmed(sentIn));
  }

  private Optional<Address> holder(Optional<ExecutedTransaction> transaction) throws IOException {
    if (transaction.isEmpty()) {
      return Optional.empty();
    }
    try {
      return TokenEvent.of(chain.tokens().client(), transaction.get()).stream()
          .filter(event ->
              event.chain().equals(id.stream().destination()) && event.index() == id.index())
          .flatMap(event ->
              event instanceof TokenEvent.Sent sent ? Stream.of(sent.sender()) : Stream.empty())
          .findFirst();
    } catch (IllegalArgumentException malformed) {
      throw new IOException("algod returned a malformed event", malformed);
    }
  }

  /** Adds the details that the destination shows. */
  public MessageDetails delivery(MessageDetails sent, Optional<Hash32> deliveredIn)
      throws IOException {
    Optional<ExecutedTransaction> transaction =
        deliveredIn.isEmpty() ? Optional.empty() : confirmed(deliveredIn.get());
    List<AppEvent> events = events(transaction);
    boolean isKept =
        sent.entry().has(OutboxEntry.SYSTEM)
            && chain.reader().isKept(new KeccakAccumulator().entryHash(id.stream(), sent.entry()));
    return sent.withDelivery(
        transaction.map(_ -> cost(events, AppEvent.Settled.class)),
        AnswerPayload.resultOf(id.index(), sentTo(id.stream().source(), events)),
        isKept ? OptionalLong.of(Long.MAX_VALUE) : OptionalLong.empty(),
        Optional.empty());
  }

  private Optional<ExecutedTransaction> confirmed(Hash32 transaction) throws IOException {
    return chain.confirmed(new TransactionId(Bytes32.wrap(transaction.toBytes())));
  }

  private List<AppEvent> events(Optional<ExecutedTransaction> transaction) throws IOException {
    try {
      return transaction.map(call -> EventDecoder.events(chain.apps(), call)).orElse(List.of());
    } catch (IllegalArgumentException malformed) {
      throw new IOException("algod returned a malformed event", malformed);
    }
  }

  private static Stream<OutboxEntry> sentTo(RsmId destination, List<AppEvent> events) {
    return events.stream()
        .flatMap(event ->
            event instanceof AppEvent.Sent sent && sent.destination().equals(destination)
                ? Stream.of(sent.entry())
                : Stream.empty());
  }

  private static Optional<String> senderAccount(
      OutboxEntry entry, ExecutedTransaction transaction) {
    return Optional.of(transaction.sender())
        .filter(account ->
            Bytes.wrap(ShortAddresses.ofAccount(account).toBytes()).equals(entry.sender()))
        .map(Address::toString);
  }

  /**
   * Returns a cost that only counts the messages that share the transaction. It has no fee, because
   * Algorand pools fees over a group.
   */
  private static MessageDetails.Cost cost(
      List<AppEvent> events, Class<? extends AppEvent> counted) {
    return new MessageDetails.Cost(
        0,
        Optional.empty(),
        (int) Math.max(1, events.stream().filter(counted::isInstance).count()));
  }
}
