package dev.mallard.testnet.sim.chain;

import dev.mallard.c3b.stream.Attestation;
import dev.mallard.c3b.stream.Certificate;
import dev.mallard.c3b.stream.Signature;
import dev.mallard.chain.Accumulator;
import dev.mallard.chain.BlockHead;
import dev.mallard.chain.BlockRef;
import dev.mallard.chain.Delivery;
import dev.mallard.chain.InboxState;
import dev.mallard.chain.OutboxEntry;
import dev.mallard.chain.TableUpdate;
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
 * What Inbox.sol demands of a delivery, in its order ([DLV-1], [DLV-3]): known stream, something
 * new, no gap, the epoch in force, a new bundle, a certificate over the result.
 */
final class VirtualInbox {
  private static final int GAP_MAX = 4096;

  private final StreamId stream;
  private final InboxRules rules;
  private final LongSupplier clock;
  private final Accumulator accumulator;
  private final EpochTables tables;

  /** After entry i at place i, as far as was ever accepted; what was undone is overwritten. */
  private final List<Hash32> accs = new ArrayList<>(List.of(Hash32.ZERO));

  private InboxState state;

  /** In seconds: when the tables end that are known by then. */
  private long end = Long.MAX_VALUE;

  /** The first epoch that was adopted after that. */
  private Optional<Epoch> endless = Optional.empty();

  /**
   * @param clock seconds since 1970 by the chain's time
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

  /** The state belongs to a new block from now on. */
  void onBlock(BlockRef ref) {
    state = new InboxState(ref, state.count(), state.sequence(), state.epoch(), state.acc());
  }

  void endTables(long seconds) {
    end = seconds;
  }

  /** When an epoch's table ends; empty if it does not. */
  Optional<Long> end(Epoch epoch) {
    boolean ends = end < Long.MAX_VALUE && endless.filter(e -> e.compareTo(epoch) <= 0).isEmpty();
    return ends ? Optional.of(end) : Optional.empty();
  }

  /** The council names the source's present validators. */
  void renew(StakeTable present) {
    takeUp(new EpochStart(present, state.sequence() + 1));
    state =
        new InboxState(state.at(), state.count(), state.sequence(), present.epoch(), state.acc());
  }

  private void takeUp(EpochStart next) {
    tables.add(next);
    if (clock.getAsLong() >= end && endless.isEmpty()) {
      endless = Optional.of(next.table().epoch());
    }
  }

  /** What the contract would say in a certain state. */
  InboxVerdict judge(InboxState in, Delivery delivery) {
    if (!delivery.stream().equals(stream)) {
      return new InboxVerdict.Refused("UnknownSource");
    }
    int skip = rules.skip(in.count(), delivery);
    if (skip >= delivery.entries().size()) {
      return new InboxVerdict.AlreadyDelivered();
    }
    long count = in.count();
    Hash32 acc = accBefore(in, delivery.entries().get(skip).index());
    for (int i = skip; i < delivery.entries().size(); i++) {
      OutboxEntry entry = delivery.entries().get(i);
      if (!rules.isNext(count + 1, entry.index())) {
        return new InboxVerdict.Refused("Gap(" + (count + 1) + ", " + entry.index() + ")");
      }
      boolean isLast = i + 1 == delivery.entries().size();
      if (TableUpdate.isIn(entry) && !isLast && !rules.isEpochPassable()) {
        return new InboxVerdict.Refused("EpochEnds(" + entry.index() + ")");
      }
      count = entry.index();
      acc = accumulator.extend(stream, acc, entry);
    }
    return verify(in, delivery, skip, count, acc);
  }

  private InboxVerdict verify(InboxState in, Delivery delivery, int skip, long count, Hash32 acc) {
    if (!rules.isEpochInForce(in.epoch(), delivery.epoch())) {
      return new InboxVerdict.Refused("WrongEpoch(" + in.epoch() + ", " + delivery.epoch() + ")");
    }
    if (end(in.epoch()).filter(at -> clock.getAsLong() > at).isPresent()) {
      return new InboxVerdict.Refused("TableEnded");
    }
    if (!rules.isSequenceNew(in.sequence(), delivery.sequence())) {
      return new InboxVerdict.Refused(
          "WrongSequence(" + in.sequence() + ", " + delivery.sequence() + ")");
    }
    Optional<Certificate> certificate = certificate(delivery, count, acc);
    if (certificate.isEmpty() || !rules.isCertified(certificate.get())) {
      return new InboxVerdict.Refused("NotEnoughStake");
    }
    return new InboxVerdict.Accepted(skip, count, acc);
  }

  /** Where the hash chain goes on; only wrong rules ever ask for what lies behind. */
  private Hash32 accBefore(InboxState in, long index) {
    boolean isBehind = index >= 1 && index <= in.count();
    return isBehind && index <= accs.size() ? accs.get((int) index - 1) : in.acc();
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

  /** Takes what was judged, in the state at hand. */
  void accept(Delivery delivery, InboxVerdict.Accepted verdict, BlockHead block) {
    Hash32 acc = accBefore(state, delivery.entries().get(verdict.skip()).index());
    for (int i = verdict.skip(); i < delivery.entries().size(); i++) {
      OutboxEntry entry = delivery.entries().get(i);
      acc = accumulator.extend(stream, acc, entry);
      remember(entry.index(), acc);
    }
    state =
        new InboxState(
            block.ref(), verdict.count(), delivery.sequence(), epochAfter(delivery), verdict.acc());
  }

  /** An update to the present epoch or a former one changes nothing. */
  private Epoch epochAfter(Delivery delivery) {
    Optional<StakeTable> next =
        TableUpdate.read(stream.source(), delivery.entries().getLast())
            .filter(table -> table.epoch().compareTo(state.epoch()) > 0);
    next.ifPresent(table -> takeUp(new EpochStart(table, delivery.sequence() + 1)));
    return next.map(StakeTable::epoch).orElse(state.epoch());
  }

  /**
   * Wrong rules may leave gaps: they are filled with what no entry hashes to, unless they are
   * absurd.
   */
  private void remember(long index, Hash32 acc) {
    if (index > accs.size() + GAP_MAX) {
      return;
    }
    while (accs.size() <= index) {
      accs.add(Hash32.ZERO);
    }
    accs.set((int) index, acc);
  }
}
