package dev.mallard.operations.evm.recovery;

import static dev.mallard.operations.family.chain.ChainNames.chainLabel;

import dev.mallard.chain.KeccakAccumulator;
import dev.mallard.chain.evm.internal.contracts.InboxReader;
import dev.mallard.contracts.Inbox;
import dev.mallard.operations.evm.chainfile.ChainFile;
import dev.mallard.operations.evm.client.DeployedChain;
import dev.mallard.stake.Hash32;
import dev.mallard.stake.StreamId;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import org.web3j.protocol.core.methods.response.Log;
import org.web3j.utils.Numeric;

/**
 * The history of the entries that an Inbox has accepted from one chain, reconstructed from its logs
 * and from the call data of its deliveries.
 */
public final class AcceptedHistory {
  private final DeployedChain destination;
  private final StreamId stream;
  private final State state;
  private final List<Delivery> all = new ArrayList<>();
  private final List<Delivery> effective = new ArrayList<>();

  /**
   * The Inbox's state for the stream: entry count, last bundle number, trusted epoch and
   * accumulator.
   */
  public record State(long count, long sequence, long epoch, Hash32 acc) {}

  /**
   * One delivery transaction, in which the Inbox accepted the entries {@code firstIndex..count}.
   */
  public record Delivery(
      String transaction, long block, long firstIndex, long count, long sequence, Hash32 acc) {}

  /**
   * An entry that is part of the Inbox's current accumulator, with the accumulator before the
   * entry.
   */
  public record AcceptedEntry(DeliveryCalldata.Entry entry, Hash32 accBefore, Delivery delivery) {}

  private AcceptedHistory(DeployedChain source, DeployedChain destination) throws IOException {
    this.destination = destination;
    this.stream = new StreamId(source.id(), destination.id());
    var inboxState = destination.read(destination.inboxReader().stream(source.number()));
    this.state =
        new State(
            inboxState.accepted().count(),
            inboxState.sequence(),
            inboxState.epoch().longValue(),
            inboxState.accepted().acc());
  }

  static AcceptedHistory read(DeployedChain source, DeployedChain destination) throws IOException {
    ChainFile file = destination.file();
    AcceptedHistory history = new AcceptedHistory(source, destination);
    destination
        .events(destination.file().inbox(), Inbox.DELIVERED_EVENT, source.number())
        .forEach(destination.chain().latestBlock(), history::add);
    history.dropFrom(history.state.count() + 1);
    long next = 1;
    for (Delivery delivery : history.effective) {
      next = delivery.firstIndex() <= next ? delivery.count() + 1 : next;
    }
    if (next <= history.state.count()) {
      throw new IOException(
          destination.rpcLabel()
              + " lacks the log of the delivery of entry "
              + next
              + ": use an RPC that has all logs since block "
              + file.deploymentBlock());
    }
    return history;
  }

  private void add(Log log) {
    InboxReader.Delivered event = InboxReader.DELIVERED.decode(log);
    Delivery delivery =
        new Delivery(
            log.getTransactionHash(),
            log.getBlockNumber().longValueExact(),
            event.firstIndex(),
            event.count(),
            event.sequence(),
            event.acc());
    dropFrom(delivery.firstIndex());
    all.add(delivery);
    effective.add(delivery);
  }

  /**
   * Removes from {@code effective} the deliveries that begin at or after the given entry index,
   * because a rewind has undone them. A rewind is evident when a later delivery repeats that index,
   * or when the Inbox's entry count is below it.
   */
  private void dropFrom(long index) {
    while (!effective.isEmpty() && effective.getLast().firstIndex() >= index) {
      effective.removeLast();
    }
  }

  /** Returns the Inbox's state at the time when this history was read. */
  public State state() {
    return state;
  }

  /**
   * Returns every delivery, including those that were undone when the Inbox was rewound after a
   * forgery.
   */
  List<Delivery> all() {
    return List.copyOf(all);
  }

  /**
   * Returns the deliveries that make up the Inbox's current accumulator. A rewind may have undone
   * the last entries of some of them.
   */
  List<Delivery> effective() {
    return List.copyOf(effective);
  }

  /**
   * Returns the index of the last entry that no rewind has undone, within the delivery at {@code
   * position} in {@link #effective()}.
   */
  long lastEffectiveIndex(int position) {
    return position + 1 < effective.size()
        ? effective.get(position + 1).firstIndex() - 1
        : state.count();
  }

  /**
   * Returns the Inbox's current entries with an index above {@code count}, verified against its
   * accumulator.
   */
  List<AcceptedEntry> entriesAfter(long count) throws IOException {
    int first = effective.size();
    while (first > 0 && lastEffectiveIndex(first - 1) > count) {
      first--;
    }
    // Hashing must start from a known accumulator. The logs give one only for the end of each
    // delivery, so go back further while a rewind has undone the end of the preceding delivery.
    while (first > 0 && lastEffectiveIndex(first - 1) != effective.get(first - 1).count()) {
      first--;
    }
    Hash32 acc = first == 0 ? Hash32.ZERO : effective.get(first - 1).acc();
    List<AcceptedEntry> held = new ArrayList<>();
    for (int position = first; position < effective.size(); position++) {
      Delivery delivery = effective.get(position);
      for (DeliveryCalldata.Entry entry : entries(delivery)) {
        if (entry.index() <= lastEffectiveIndex(position)) {
          if (entry.index() > count) {
            held.add(new AcceptedEntry(entry, acc, delivery));
          }
          acc = KeccakAccumulator.extend(acc, entry.hash());
        }
      }
    }
    if (!acc.equals(state.acc())) {
      throw new IOException(
          "the deliveries on "
              + chainLabel(stream.destination())
              + " do not match its Inbox's accumulator: repeat the command, or use another"
              + " RPC");
    }
    return held;
  }

  /** Returns the entries that the Inbox newly accepted in a delivery. */
  List<DeliveryCalldata.Entry> entries(Delivery delivery) throws IOException {
    int size = Math.toIntExact(delivery.count() - delivery.firstIndex() + 1);
    return call(delivery).entries(stream, delivery.firstIndex(), size);
  }

  DeliveryCalldata call(Delivery delivery) throws IOException {
    String hash = delivery.transaction();
    var found = destination.chain().transaction(hash);
    if (found.isEmpty()) {
      throw new IOException(
          destination.rpcLabel() + " lacks transaction " + hash + ": use another");
    }
    return new DeliveryCalldata(Numeric.hexStringToByteArray(found.get().call().data()));
  }
}
