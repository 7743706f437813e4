package dev.mallard.node.store.index;

import dev.mallard.chain.TokenTransfer;
import dev.mallard.node.store.index.rows.Position;
import dev.mallard.operations.family.model.transfer.TransferAccounts;
import dev.mallard.picsou.internal.kv.RecordReader;
import dev.mallard.picsou.internal.kv.RecordWriter;
import dev.mallard.picsou.internal.kv.StoreException;
import dev.mallard.stake.Hash32;
import dev.mallard.stake.StreamId;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import org.apache.tuweni.bytes.Bytes;

/**
 * Consecutive messages of one bundle, which are stored as one record. Usually it is the whole
 * bundle.
 *
 * @param start the first message's position; the others follow it
 */
record MessageRun(Position start, List<MessageRecord> messages) {
  /**
   * The most messages in one record. It bounds the record's size, and so the cost of reading one
   * message. It is part of the storage format.
   */
  static final int MESSAGES_MAX = 64;

  private static final int VERSION = 1;

  /**
   * The placeholder that backfilled messages store in place of an arrival number (position in
   * indexing order). Their real {@link Position} is in a separate row. With this value, release
   * 0.3.0 finds such messages by id, and never confuses them with those indexed as they arrived.
   */
  private static final long NO_ARRIVAL = -(1L << 40);

  // Each encoded message begins with a byte of these flags. If its sender or recipient is absent,
  // it is the same as in the previous message.
  private static final int HAS_SENDER = 1;
  private static final int HAS_RECIPIENT = 2;
  private static final int HAS_TRANSACTION = 4;
  private static final int HAS_TRANSFER = 8;

  /**
   * Marks a token route's transfer, which is stored in a separate row. Release 0.4.0 ignores this
   * bit and that row. After a rollback it would otherwise treat the transfer as the TokenBridge's,
   * and take the receipt of a failure as proof of a refund.
   */
  private static final int HAS_ROUTE_TRANSFER = 16;

  MessageRun {
    if (messages.isEmpty() || messages.size() > MESSAGES_MAX) {
      throw new IllegalArgumentException("a run of " + messages.size() + " messages");
    }
  }

  /** Splits messages with consecutive positions into as few runs as possible. */
  static List<MessageRun> split(Position start, List<MessageRecord> messages) {
    List<MessageRun> runs = new ArrayList<>();
    int from = 0;
    for (int to = 1; to <= messages.size(); to++) {
      if (to == messages.size()
          || to - from == MESSAGES_MAX
          || !areAdjacent(messages.get(to - 1), messages.get(to))) {
        runs.add(new MessageRun(start.plus(from), messages.subList(from, to)));
        from = to;
      }
    }
    return runs;
  }

  private static boolean areAdjacent(MessageRecord previous, MessageRecord next) {
    return next.index() == previous.index() + 1
        && next.sequence() == previous.sequence()
        && next.epoch() == previous.epoch()
        && next.stream().equals(previous.stream());
  }

  StreamId stream() {
    return messages.getFirst().stream();
  }

  long first() {
    return messages.getFirst().index();
  }

  long last() {
    return messages.getLast().index();
  }

  /** Returns the message with the given index, which must be in this run. */
  MessageRecord get(long index) {
    return messages.get((int) (index - first()));
  }

  Position position(long index) {
    return start.plus(index - first());
  }

  long firstArrival() {
    return start.isLive() ? start.arrival() : NO_ARRIVAL;
  }

  long lastArrival() {
    return firstArrival() + messages.size() - 1;
  }

  /** Returns the messages with indexes from {@code from} to {@code to}, inclusive. */
  MessageRun slice(long from, long to) {
    int offset = (int) (from - first());
    return new MessageRun(start.plus(offset), messages.subList(offset, (int) (to - first()) + 1));
  }

  byte[] encode(RecordWriter out) {
    MessageRecord first = messages.getFirst();
    out.begin(VERSION)
        .u64(firstArrival())
        .u64(first.sequence())
        .u64(first.epoch())
        .u8(messages.size());
    Bytes sender = Bytes.EMPTY;
    Bytes recipient = Bytes.EMPTY;
    for (MessageRecord message : messages) {
      encode(
          out, message, !message.sender().equals(sender), !message.recipient().equals(recipient));
      sender = message.sender();
      recipient = message.recipient();
    }
    return out.endArray();
  }

  private static void encode(
      RecordWriter out, MessageRecord message, boolean hasSender, boolean hasRecipient) {
    boolean hasTransfer = message.transfer().isPresent() && !message.isOfListedRoute();
    out.u8(
        (hasSender ? HAS_SENDER : 0)
            | (hasRecipient ? HAS_RECIPIENT : 0)
            | (message.sourceTransaction().isPresent() ? HAS_TRANSACTION : 0)
            | (hasTransfer ? HAS_TRANSFER : 0)
            | (message.isOfListedRoute() ? HAS_ROUTE_TRANSFER : 0));
    if (hasSender) {
      out.blob(message.sender());
    }
    if (hasRecipient) {
      out.blob(message.recipient());
    }
    if (message.sourceTransaction().isPresent()) {
      out.hash(message.sourceTransaction().get());
    }
    if (hasTransfer) {
      out.blob(message.transfer().get().head()).blob(message.accounts().recipient());
    }
    out.u32(message.flags()).u64(message.deadlineSeconds()).u32(message.payloadBytes());
  }

  boolean hasRouteTransfers() {
    return messages.stream().anyMatch(MessageRecord::isOfListedRoute);
  }

  /**
   * Encodes the separate row that holds the token routes' transfers, which {@link #encode} leaves
   * out.
   */
  byte[] encodeRouteTransfers(RecordWriter out) {
    out.begin(VERSION);
    for (MessageRecord message : messages) {
      if (message.isOfListedRoute()) {
        out.blob(message.transfer().map(TokenTransfer::head).orElse(Bytes.EMPTY));
      }
    }
    return out.endArray();
  }

  /** Completes a decoded run with its row from {@link #encodeRouteTransfers}. */
  MessageRun withRouteTransfers(RecordReader row) throws StoreException {
    return row.decodeAll(
        VERSION,
        in -> {
          List<MessageRecord> completed = new ArrayList<>();
          for (MessageRecord message : messages) {
            completed.add(
                message.isOfListedRoute()
                    ? message.withTransfer(TokenTransfer.read(in.blob()), message.accounts())
                    : message);
          }
          return new MessageRun(start, completed);
        });
  }

  /** Decodes a record. Fields are copied, so that one message does not retain the whole record. */
  static MessageRun decode(StreamId stream, long last, RecordReader record) throws StoreException {
    return record.decodeAll(
        VERSION, in -> new MessageRun(Position.live(in.u64()), readMessages(stream, last, in)));
  }

  private static List<MessageRecord> readMessages(StreamId stream, long last, RecordReader in)
      throws StoreException {
    long sequence = in.u64();
    long epoch = in.u64();
    List<MessageRecord> messages = new ArrayList<>();
    Bytes sender = Bytes.EMPTY;
    Bytes recipient = Bytes.EMPTY;
    for (int left = in.u8(); left > 0; left--) {
      int bits = in.u8();
      sender = (bits & HAS_SENDER) == 0 ? sender : in.blob().copy();
      recipient = (bits & HAS_RECIPIENT) == 0 ? recipient : in.blob().copy();
      Optional<Hash32> transaction =
          (bits & HAS_TRANSACTION) == 0 ? Optional.empty() : Optional.of(in.hash());
      Optional<TokenTransfer> transfer = Optional.empty();
      TransferAccounts accounts = TransferAccounts.NONE;
      if ((bits & HAS_TRANSFER) != 0) {
        transfer = Optional.of(new TokenTransfer(in.blob().copy()));
        accounts = accounts.withRecipient(in.blob().copy());
      }
      messages.add(
          new MessageRecord(
              stream,
              last - left + 1,
              sequence,
              epoch,
              sender,
              recipient,
              in.u32(),
              in.u64(),
              in.u32(),
              transfer,
              transaction,
              MessageOutcome.UNKNOWN,
              accounts,
              (bits & HAS_ROUTE_TRANSFER) == 0
                  ? MessageRecord.Route.NONE
                  : MessageRecord.Route.LISTED));
    }
    return messages;
  }
}
