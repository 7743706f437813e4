package dev.mallard.evm.recovery;

import static dev.mallard.evm.client.ContractViews.ask;

import dev.mallard.chain.KeccakAccumulator;
import dev.mallard.contracts.Inbox;
import dev.mallard.evm.client.ChainFile;
import dev.mallard.evm.client.DeployedChain;
import dev.mallard.stake.Hash32;
import dev.mallard.stake.StreamId;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import org.web3j.protocol.core.methods.response.Log;
import org.web3j.utils.Numeric;

/** What an Inbox has accepted from one chain, from its logs and its deliveries' call data. */
public final class AcceptedHistory {
  private final DeployedChain destination;
  private final StreamId stream;
  private final State state;
  private final List<Delivery> all = new ArrayList<>();
  private final List<Delivery> standing = new ArrayList<>();

  /** Where the Inbox stands. */
  public record State(long count, long sequence, long epoch, Hash32 acc) {}

  /** One transaction, with the entries {@code firstIndex..count} that were new in it. */
  public record Delivery(
      String transaction, long block, long firstIndex, long count, long sequence, Hash32 acc) {}

  /** An entry that the Inbox holds, with the accumulator before it. */
  public record Held(DeliveryCall.Entry entry, Hash32 accBefore, Delivery delivery) {}

  private AcceptedHistory(DeployedChain source, DeployedChain destination) throws IOException {
    this.destination = destination;
    this.stream = new StreamId(source.id(), destination.id());
    var said = ask(destination.inbox().stream(source.number()));
    this.state =
        new State(
            said.component1().longValueExact(),
            said.component2().longValueExact(),
            said.component3().longValue(),
            Hash32.of(said.component4()));
  }

  static AcceptedHistory read(DeployedChain source, DeployedChain destination) throws IOException {
    ChainFile file = destination.file();
    AcceptedHistory history = new AcceptedHistory(source, destination);
    destination
        .events(destination.inbox(), Inbox.DELIVERED_EVENT, source.number())
        .forEach(destination.chain().latestBlock(), history::add);
    history.dropFrom(history.state.count() + 1);
    long next = 1;
    for (Delivery delivery : history.standing) {
      next = delivery.firstIndex() <= next ? delivery.count() + 1 : next;
    }
    if (next <= history.state.count()) {
      throw new IOException(
          "the logs of chain "
              + file.id()
              + " lack the delivery of entry "
              + next
              + ": use an RPC that has all logs since block "
              + file.deploymentBlock());
    }
    return history;
  }

  private void add(Log log) {
    Inbox.DeliveredEventResponse event = Inbox.getDeliveredEventFromLog(log);
    Delivery delivery =
        new Delivery(
            log.getTransactionHash(),
            log.getBlockNumber().longValueExact(),
            event.firstIndex.longValueExact(),
            event.count.longValueExact(),
            event.sequence.longValueExact(),
            Hash32.of(event.acc));
    dropFrom(delivery.firstIndex());
    all.add(delivery);
    standing.add(delivery);
  }

  /** An index is only delivered again after a rewind. */
  private void dropFrom(long index) {
    while (!standing.isEmpty() && standing.getLast().firstIndex() >= index) {
      standing.removeLast();
    }
  }

  /** Where the Inbox stood when it was read. */
  public State state() {
    return state;
  }

  /** Every delivery, also those that a rewind has undone. */
  List<Delivery> all() {
    return List.copyOf(all);
  }

  /** The deliveries behind the Inbox's present accumulator; a rewind may have cut some short. */
  List<Delivery> standing() {
    return List.copyOf(standing);
  }

  /** The last entry of a standing delivery that the Inbox still holds. */
  long heldUpTo(int place) {
    return place + 1 < standing.size() ? standing.get(place + 1).firstIndex() - 1 : state.count();
  }

  /** The entries that the Inbox holds after a count, checked against its accumulator. */
  List<Held> after(long count) throws IOException {
    int first = standing.size();
    while (first > 0 && heldUpTo(first - 1) > count) {
      first--;
    }
    // The accumulator before a delivery is only logged if the previous one was not cut short.
    while (first > 0 && heldUpTo(first - 1) != standing.get(first - 1).count()) {
      first--;
    }
    Hash32 acc = first == 0 ? Hash32.ZERO : standing.get(first - 1).acc();
    List<Held> held = new ArrayList<>();
    for (int place = first; place < standing.size(); place++) {
      Delivery delivery = standing.get(place);
      for (DeliveryCall.Entry entry : entries(delivery)) {
        if (entry.index() <= heldUpTo(place)) {
          if (entry.index() > count) {
            held.add(new Held(entry, acc, delivery));
          }
          acc = KeccakAccumulator.extend(acc, entry.hash());
        }
      }
    }
    if (!acc.equals(state.acc())) {
      throw new IOException(
          "the deliveries on chain "
              + stream.destination()
              + " do not add up to its Inbox's accumulator: repeat the command, or use another RPC");
    }
    return held;
  }

  /** Those that were new in a delivery. */
  List<DeliveryCall.Entry> entries(Delivery delivery) throws IOException {
    int size = Math.toIntExact(delivery.count() - delivery.firstIndex() + 1);
    return call(delivery).entries(stream, delivery.firstIndex(), size);
  }

  DeliveryCall call(Delivery delivery) throws IOException {
    String hash = delivery.transaction();
    var found = destination.chain().web3j().ethGetTransactionByHash(hash).send().getResult();
    if (found == null) {
      throw new IOException(
          "the RPC of chain "
              + stream.destination()
              + " lacks transaction "
              + hash
              + ": use another");
    }
    return new DeliveryCall(Numeric.hexStringToByteArray(found.getInput()));
  }
}
