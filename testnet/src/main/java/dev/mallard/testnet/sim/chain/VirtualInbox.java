package dev.mallard.testnet.sim.chain;

import dev.mallard.chain.Accumulator;
import dev.mallard.chain.BlockHead;
import dev.mallard.chain.BlockRef;
import dev.mallard.chain.Delivery;
import dev.mallard.chain.InboxState;
import dev.mallard.chain.OutboxEntry;
import dev.mallard.chain.TableUpdate;
import dev.mallard.picsou.internal.c3b.stream.Attestation;
import dev.mallard.picsou.internal.c3b.stream.Certificate;
import dev.mallard.picsou.internal.c3b.stream.Signature;
import dev.mallard.stake.Epoch;
import dev.mallard.stake.EpochStart;
import dev.mallard.stake.EpochTables;
import dev.mallard.stake.Hash32;
import dev.mallard.stake.StakeTable;
import dev.mallard.stake.StreamId;
import java.util.ArrayList;
import java.util.BitSet;
import java.util.List;
import java.util.Optional;
import java.util.function.LongSupplier;

/**
 * A model of Inbox.sol. It accepts a delivery only if all of these hold ([DLV-1], [DLV-3]):
 *
 * <ul>
 *   <li>the stream is known, some entry is new, and the new entries leave no gap;
 *   <li>no entry follows a validator set update;
 *   <li>the epoch is current, and its validator set has not expired;
 *   <li>the bundle number is new;
 *   <li>a certificate covers the resulting count and accumulator.
 * </ul>
 */
final class VirtualInbox {
  private static final int GAP_MAX = 4096;

  private final StreamId stream;
  private final InboxRules rules;
  private final LongSupplier clock;
  private final Accumulator accumulator;
  private final EpochTables tables;

  /**
   * The accumulator after entry i, at index i, for every entry ever accepted. Values undone by a
   * reorg stay until they are overwritten.
   */
  private final List<Hash32> accs = new ArrayList<>(List.of(Hash32.ZERO));

  private InboxState state;

  /**
   * The time, in Unix seconds, at which the trusting period ends for every validator set adopted
   * before then; {@code Long.MAX_VALUE} if no set expires.
   */
  private long expirySeconds = Long.MAX_VALUE;

  /**
   * The epoch of the first validator set adopted at or after {@link #expirySeconds}, if any. That
   * set and all later ones never expire.
   */
  private Optional<Epoch> firstUnexpiringEpoch = Optional.empty();

  /**
   * Creates an Inbox that has accepted no entry.
   *
   * @param clock supplies the chain's time in Unix seconds
   */
  VirtualInbox(
      StreamId stream,
      StakeTable first,
      InboxRules rules,
      Accumulator accumulator,
      BlockRef genesis,
      LongSupplier clock) {
    this.stream = stream;
    this.clock = clock;
    this.rules = rules;
    this.accumulator = accumulator;
    this.tables = new EpochTables(first);
    this.state = new InboxState(genesis, 0, 0, first.epoch(), Hash32.ZERO);
  }

  InboxState state() {
    return state;
  }

  Optional<StakeTable> table(Epoch epoch) {
    return tables.of(epoch);
  }

  void restore(InboxState before) {
    state = before;
  }

  /** Begins a new block: the Inbox's state stays the same, but now refers to that block. */
  void onBlock(BlockRef ref) {
    state = new InboxState(ref, state.count(), state.sequence(), state.epoch(), state.acc());
  }

  void expireTablesAt(long seconds) {
    expirySeconds = seconds;
  }

  /** Returns when an epoch's validator set expires, in Unix seconds, or empty if it never does. */
  Optional<Long> expirySeconds(Epoch epoch) {
    boolean expires =
        expirySeconds < Long.MAX_VALUE
            && firstUnexpiringEpoch.filter(e -> e.compareTo(epoch) <= 0).isEmpty();
    return expires ? Optional.of(expirySeconds) : Optional.empty();
  }

  /**
   * Starts to trust the source's current validator set, which this chain's administrator has named
   * as a replacement.
   */
  void renew(StakeTable current) {
    adopt(new EpochStart(current, state.sequence() + 1));
    state =
        new InboxState(state.at(), state.count(), state.sequence(), current.epoch(), state.acc());
  }

  private void adopt(EpochStart next) {
    tables.add(next);
    if (clock.getAsLong() >= expirySeconds && firstUnexpiringEpoch.isEmpty()) {
      firstUnexpiringEpoch = Optional.of(next.table().epoch());
    }
  }

  /** Returns the contract's verdict on a delivery in the given state, without changing anything. */
  InboxVerdict evaluate(InboxState inbox, Delivery delivery) {
    if (!delivery.stream().equals(stream)) {
      return new InboxVerdict.Refused("UnknownSource");
    }
    int skip = rules.skip(inbox.count(), delivery);
    if (skip >= delivery.entries().size()) {
      return new InboxVerdict.AlreadyDelivered();
    }
    long count = inbox.count();
    Hash32 acc = accBefore(inbox, delivery.entries().get(skip).index());
    for (int i = skip; i < delivery.entries().size(); i++) {
      OutboxEntry entry = delivery.entries().get(i);
      if (!rules.isNext(count + 1, entry.index())) {
        return new InboxVerdict.Refused("Gap(" + (count + 1) + ", " + entry.index() + ")");
      }
      boolean isLast = i + 1 == delivery.entries().size();
      if (TableUpdate.isIn(entry) && !isLast && !rules.canCrossEpochEnd()) {
        return new InboxVerdict.Refused("EpochEnds(" + entry.index() + ")");
      }
      count = entry.index();
      acc = accumulator.extend(stream, acc, entry);
    }
    return verify(inbox, delivery, skip, count, acc);
  }

  private InboxVerdict verify(
      InboxState inbox, Delivery delivery, int skip, long count, Hash32 acc) {
    if (!rules.isCurrentEpoch(inbox.epoch(), delivery.epoch())) {
      return new InboxVerdict.Refused(
          "WrongEpoch(" + inbox.epoch() + ", " + delivery.epoch() + ")");
    }
    if (expirySeconds(inbox.epoch()).filter(at -> clock.getAsLong() > at).isPresent()) {
      return new InboxVerdict.Refused("TableEnded");
    }
    if (!rules.isSequenceNew(inbox.sequence(), delivery.sequence())) {
      return new InboxVerdict.Refused(
          "WrongSequence(" + inbox.sequence() + ", " + delivery.sequence() + ")");
    }
    Optional<Certificate> certificate = certificate(delivery, count, acc);
    if (certificate.isEmpty() || !rules.isCertified(certificate.get())) {
      return new InboxVerdict.Refused("NotEnoughStake");
    }
    return new InboxVerdict.Accepted(skip, count, acc);
  }

  /**
   * Returns the accumulator into which the entry with the given index is hashed. Normally that is
   * the Inbox's current accumulator. If a mutant lets an accepted entry run again, it is the stored
   * value from just before that entry.
   */
  private Hash32 accBefore(InboxState inbox, long index) {
    boolean isAlreadyAccepted = index >= 1 && index <= inbox.count();
    return isAlreadyAccepted && index <= accs.size() ? accs.get((int) index - 1) : inbox.acc();
  }

  private Optional<Certificate> certificate(Delivery delivery, long count, Hash32 acc) {
    BitSet signers = BitSet.valueOf(delivery.signers().toArrayUnsafe());
    int signatures = signers.cardinality();
    if (delivery.signatures().size() != signatures * Signature.BYTES) {
      return Optional.empty();
    }
    List<Signature> list = new ArrayList<>(signatures);
    for (int i = 0; i < signatures; i++) {
      list.add(new Signature(delivery.signatures().slice(i * Signature.BYTES, Signature.BYTES)));
    }
    Attestation attestation =
        new Attestation(
            stream, delivery.epoch(), delivery.sequence(), count, acc, delivery.header());
    return Optional.of(new Certificate(attestation, signers, list));
  }

  /** Applies a delivery that was found acceptable in the current state. */
  void accept(Delivery delivery, InboxVerdict.Accepted verdict, BlockHead block) {
    Hash32 acc = accBefore(state, delivery.entries().get(verdict.skip()).index());
    for (int i = verdict.skip(); i < delivery.entries().size(); i++) {
      OutboxEntry entry = delivery.entries().get(i);
      acc = accumulator.extend(stream, acc, entry);
      storeAccumulator(entry.index(), acc);
    }
    state =
        new InboxState(
            block.ref(), verdict.count(), delivery.sequence(), epochAfter(delivery), verdict.acc());
  }

  /**
   * Adopts the validator set update that ends a delivery, if there is one, and returns the
   * resulting epoch. An update to the current or an earlier epoch is ignored.
   */
  private Epoch epochAfter(Delivery delivery) {
    Optional<StakeTable> next =
        TableUpdate.read(stream.source(), delivery.entries().getLast())
            .filter(table -> table.epoch().compareTo(state.epoch()) > 0);
    next.ifPresent(table -> adopt(new EpochStart(table, delivery.sequence() + 1)));
    return next.map(StakeTable::epoch).orElse(state.epoch());
  }

  /**
   * Stores the accumulator after an entry. A mutant Inbox may accept an entry that leaves a gap in
   * the indices. The gap is filled with zero hashes, unless it exceeds {@link #GAP_MAX}, in which
   * case nothing is stored.
   */
  private void storeAccumulator(long index, Hash32 acc) {
    if (index > accs.size() + GAP_MAX) {
      return;
    }
    while (accs.size() <= index) {
      accs.add(Hash32.ZERO);
    }
    accs.set((int) index, acc);
  }
}
