package dev.mallard.node.index.entries;

import dev.mallard.chain.ChainUnavailableException;
import dev.mallard.chain.FailureKind;
import dev.mallard.chain.InboxState;
import dev.mallard.chain.KeccakAccumulator;
import dev.mallard.chain.OutboxEntry;
import dev.mallard.operations.family.model.stream.DeliveryLog;
import dev.mallard.stake.Hash32;
import dev.mallard.stake.StreamId;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.NavigableMap;
import java.util.Optional;
import java.util.TreeMap;

/**
 * Reads incoming entries from the local chain's deliveries, backwards from a finalized Inbox state.
 * The entries of a delivery must lead from the accumulator that the Inbox logged before it to the
 * one that it logged after it.
 */
final class DeliveryWalk {
  /**
   * The most entries that {@link #settled} may hold ([G-4]). It is four times the number that an
   * Algorand Inbox can have accepted but not yet executed.
   */
  private static final int SETTLED_MAX = 16_384;

  private final StreamId stream;
  private final DeliveryLog log;
  private final InboxState start;

  /** The deliveries in the logs read so far that may still be needed, oldest first. */
  private final List<DeliveryLog.Logged> deliveries = new ArrayList<>();

  /**
   * The entries found so far, by index, for example in Algorand's separate execution transactions.
   * They are unverified until the backward scan reaches the delivery that accepted them.
   */
  private final NavigableMap<Long, OutboxEntry> settled = new TreeMap<>();

  private long nextBlock;

  /** The lowest entry index of the deliveries read so far. */
  private long lowest;

  /** The highest entry index that can still be requested, because the scan only moves backwards. */
  private long highest;

  /** The verified entries of a delivery, and the indexes of those that no block holds. */
  record Delivered(List<Recovered> runs, List<Long> absent) {
    List<OutboxEntry> entries() {
      return runs.stream().flatMap(run -> run.entries().stream()).toList();
    }
  }

  DeliveryWalk(StreamId stream, DeliveryLog log, InboxState start) {
    this.stream = stream;
    this.log = log;
    this.start = start;
    this.nextBlock = start.at().number();
    this.lowest = start.count() + 1;
    this.highest = start.count();
  }

  boolean canReach(long index) {
    return index <= highest;
  }

  /**
   * Returns the entries of the delivery that contains entry {@code index}, up to that entry. If the
   * scan has not gone back far enough, it reads the logs of one more block range and returns empty.
   *
   * @throws IOException of kind {@link FailureKind#HISTORY_LOST} if the chain's node lacks the data
   */
  Optional<Delivered> step(long index) throws IOException {
    highest = index;
    settled.tailMap(index, false).clear();
    while (!deliveries.isEmpty() && deliveries.getLast().first() > index) {
      deliveries.removeLast();
    }
    // The Inbox logs an accumulator only at the end of a delivery. If a rewind has undone the last
    // entries of the previous delivery, its logged accumulator is unusable, and hashing must begin
    // one delivery earlier.
    int from = deliveries.size() - 1;
    while (from > 0 && deliveries.get(from - 1).last() >= deliveries.get(from).first()) {
      from--;
    }
    if (from < 0 || (from == 0 && deliveries.getFirst().first() > 1)) {
      readPage();
      return Optional.empty();
    }
    Hash32 acc = from == 0 ? Hash32.ZERO : deliveries.get(from - 1).acc();
    for (int i = from; i < deliveries.size() - 1; i++) {
      acc =
          accumulate(
              acc, read(deliveries.get(i), acc, deliveries.get(i + 1).first() - 1).entries());
    }
    return Optional.of(read(deliveries.getLast(), acc, index));
  }

  private void readPage() throws IOException {
    if (nextBlock < 0) {
      throw lost("the delivery of entry " + (lowest - 1));
    }
    if (settled.size() > SETTLED_MAX) {
      throw lost("the deliveries of " + settled.size() + " settled entries");
    }
    DeliveryLog.Page page = log.endingAt(nextBlock);
    page.settled().forEach(entry -> settled.put(entry.index(), entry));
    List<DeliveryLog.Logged> older = new ArrayList<>();
    nextBlock = page.previousBlock();
    for (DeliveryLog.Logged delivery : page.deliveries().reversed()) {
      boolean isOtherHistory =
          lowest > start.count()
              && delivery.last() == start.count()
              && !delivery.acc().equals(start.acc());
      if (delivery.last() < lowest - 1 || isOtherHistory) {
        // The RPC has omitted a delivery's log. Stop, because that delivery may have replaced the
        // earlier ones after a rewind.
        nextBlock = -1;
        break;
      }
      // This skips the deliveries that a rewind has undone.
      if (delivery.first() < lowest) {
        older.add(delivery);
        lowest = delivery.first();
      }
    }
    deliveries.addAll(0, older.reversed());
  }

  private Delivered read(DeliveryLog.Logged delivery, Hash32 before, long last) throws IOException {
    DeliveryLog.Contents contents = log.contents(delivery);
    contents.entries().forEach(entry -> settled.put(entry.index(), entry));
    List<Hash32> hashes =
        contents.hashes().isEmpty()
            ? contents.entries().stream().map(this::hash).toList()
            : contents.hashes();
    Hash32 acc = before;
    for (Hash32 hash : hashes) {
      acc = KeccakAccumulator.extend(acc, hash);
    }
    if (!acc.equals(delivery.acc()) || hashes.size() <= last - delivery.first()) {
      throw lost("call data that matches the accumulator of entry " + delivery.last());
    }
    List<List<OutboxEntry>> runs = new ArrayList<>();
    List<Long> absent = new ArrayList<>();
    for (long index = delivery.first(); index <= last; index++) {
      OutboxEntry entry = settled.get(index);
      if (entry == null) {
        absent.add(index);
      } else if (!hash(entry).equals(hashes.get((int) (index - delivery.first())))) {
        throw lost("call data that matches the hash of entry " + index);
      } else if (runs.isEmpty() || runs.getLast().getLast().index() != index - 1) {
        runs.add(new ArrayList<>(List.of(entry)));
      } else {
        runs.getLast().add(entry);
      }
    }
    return new Delivered(
        runs.stream()
            .map(run -> new Recovered(delivery.sequence(), contents.epoch(), run))
            .toList(),
        absent);
  }

  private Hash32 hash(OutboxEntry entry) {
    return new KeccakAccumulator().entryHash(stream, entry);
  }

  private Hash32 accumulate(Hash32 before, List<OutboxEntry> entries) {
    return new KeccakAccumulator().chain(stream, before, entries).getLast();
  }

  private IOException lost(String what) {
    return new ChainUnavailableException(
        FailureKind.HISTORY_LOST, "stream " + stream + ": the RPC lacks " + what);
  }
}
