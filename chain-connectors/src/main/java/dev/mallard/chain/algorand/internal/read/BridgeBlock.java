package dev.mallard.chain.algorand.internal.read;

import dev.mallard.chain.BlockHead;
import dev.mallard.chain.BlockRef;
import dev.mallard.chain.OutboxEntry;
import dev.mallard.chain.algorand.internal.algod.Block;
import dev.mallard.chain.algorand.internal.algod.ExecutedTransaction;
import dev.mallard.chain.algorand.internal.contracts.BridgeApps;
import dev.mallard.chain.algorand.internal.contracts.EventDecoder;
import dev.mallard.chain.algorand.internal.contracts.model.AppEvent;
import dev.mallard.chain.algorand.internal.transactions.Address;
import dev.mallard.stake.Hash32;
import dev.mallard.stake.RsmId;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import org.apache.tuweni.bytes.Bytes;

/**
 * A verified block, reduced to what the bridge's applications did in it.
 *
 * @param hasBridgeCalls whether any of them was called, so that their state may have changed
 */
public record BridgeBlock(
    BlockHead head, boolean hasBridgeCalls, List<Logged> events, List<PayoutLog> payouts) {
  /** An event, with the id, sender and arguments of the top-level transaction that caused it. */
  public record Logged(Hash32 transaction, Address sender, List<Bytes> arguments, AppEvent event) {}

  /** An entry of an outgoing stream, with the accumulator that the Outbox logged after it. */
  record Sent(Hash32 transaction, OutboxEntry entry, Hash32 acc) {}

  static BridgeBlock of(Block block, BridgeApps apps) {
    BlockRef ref = new BlockRef(block.round(), Hash32.of(block.hash().toArray()));
    List<Logged> events = new ArrayList<>();
    for (Block.Entry top : block.transactions()) {
      ExecutedTransaction call = top.transaction();
      for (AppEvent event : EventDecoder.events(apps, call)) {
        events.add(
            new Logged(
                Hash32.of(top.id().bytes().toArray()), call.sender(), call.arguments(), event));
      }
    }
    return new BridgeBlock(
        new BlockHead(
            ref, Hash32.of(block.previous().toArray()), block.timestamp().getEpochSecond()),
        block.transactions().stream()
            .flatMap(top -> top.transaction().tree())
            .anyMatch(call -> apps.contains(call.applicationId())),
        List.copyOf(events),
        block.transactions().stream().flatMap(top -> PayoutLog.in(top, apps)).toList());
  }

  long round() {
    return head.ref().number();
  }

  BlockRef parent() {
    return new BlockRef(round() - 1, head.parentHash());
  }

  /** Returns the entries to a chain, in index order. */
  List<Sent> sent(RsmId destination) {
    List<Sent> entries = new ArrayList<>();
    for (Logged logged : events) {
      if (logged.event() instanceof AppEvent.Sent sent && sent.destination().equals(destination)) {
        entries.add(new Sent(logged.transaction(), sent.entry(), sent.acc()));
      }
    }
    entries.sort(Comparator.comparingLong(sent -> sent.entry().index()));
    return entries;
  }
}
