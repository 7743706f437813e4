package dev.mallard.chain.ledger;

import dev.mallard.chain.BlockHead;
import dev.mallard.chain.BlockRef;
import dev.mallard.chain.ChainUnavailableException;
import dev.mallard.chain.OutboxEntry;
import dev.mallard.chain.Outcome;
import dev.mallard.stake.BridgeAddress;
import dev.mallard.stake.Hash32;
import dev.mallard.stake.RsmId;
import dev.mallard.stake.StakeTable;
import dev.mallard.stake.registry.Registry;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/**
 * One block of a ledger. It contains the full state of all streams, so that a reader needs no
 * earlier block to learn that state.
 *
 * @param writer an id unique to this block, by which its writer can recognize it
 * @param links the state of the streams with each connected RSM, after this block
 * @param sent the entries that this block sends, by destination
 * @param arrival the delivery that this block accepts, if any
 * @param connected a remote validator set that is trusted from this block on, if any
 * @param validators the ledger's own new validator set, if this block starts an epoch
 * @param localSet a reference to the ledger's own validator set after this block
 * @param digestsFrom by destination, the block after which entries may hold their payload's digest
 *     instead of the payload ([OUT-4])
 */
record LedgerBlock(
    RsmId chain,
    BlockHead head,
    String writer,
    Map<RsmId, LinkState> links,
    Map<RsmId, SentEntries> sent,
    Optional<AcceptedDelivery> arrival,
    Optional<StakeTable> connected,
    Optional<Registry> validators,
    LocalSet localSet,
    Map<RsmId, Long> digestsFrom) {

  /** Returns the empty block 0, which stands for the state before the first block. */
  static LedgerBlock none(RsmId chain) {
    return new LedgerBlock(
        chain,
        new BlockHead(new BlockRef(0, Hash32.ZERO), Hash32.ZERO, 0),
        "",
        Map.of(),
        Map.of(),
        Optional.empty(),
        Optional.empty(),
        Optional.empty(),
        new LocalSet(0, 0, 0),
        Map.of());
  }

  LedgerBlock {
    links = Map.copyOf(links);
    sent = Map.copyOf(sent);
    digestsFrom = Map.copyOf(digestsFrom);
  }

  /**
   * A reference to the ledger's own validator set. All fields are 0 before the first epoch.
   *
   * @param blockNumber the number of the block that contains the set
   * @param endSeconds the last second in which other chains trust the set
   */
  record LocalSet(long epoch, long blockNumber, long endSeconds) {}

  /** The entries that a block sends on one stream, and that stream's position before them. */
  record SentEntries(LinkState.Position before, List<OutboxEntry> entries) {}

  /**
   * A delivery from another RSM that a block accepts.
   *
   * @param submitter the bridge key of the node that wrote the block
   * @param outcomes the outcome of each entry from {@code firstIndex} on
   * @param storedEntries the entries stored in the block; only receipts if a {@link Recipient} has
   *     executed the others
   */
  record AcceptedDelivery(
      RsmId source,
      BridgeAddress submitter,
      long firstIndex,
      List<Outcome> outcomes,
      List<OutboxEntry> storedEntries) {
    List<Receipts.Report> reports() {
      return storedEntries.stream().flatMap(entry -> Receipts.reportIn(entry).stream()).toList();
    }
  }

  /** Returns whether this is a heartbeat block, which has no entries, delivery or validator set. */
  boolean isEmpty() {
    return sent.isEmpty() && arrival.isEmpty() && connected.isEmpty() && validators.isEmpty();
  }

  BlockRef ref() {
    return head.ref();
  }

  long number() {
    return head.ref().number();
  }

  Optional<LinkState> link(RsmId other) {
    return Optional.ofNullable(links.get(other));
  }

  LinkState requireLink(RsmId other) throws ChainUnavailableException {
    return link(other)
        .orElseThrow(() ->
            new ChainUnavailableException(
                "chain "
                    + chain
                    + " is not connected to chain "
                    + other
                    + ": `mallard mirror start` or `mallard ledger connect` connects them"));
  }

  /**
   * Returns the entry count, bundle count and accumulator that the outgoing stream to the given RSM
   * has after this block.
   */
  LinkState.Position sentAfter(RsmId other) {
    return link(other).map(LinkState::sent).orElse(LinkState.Position.START);
  }

  /** Returns the entries, possibly none, that this block sends to the given RSM. */
  SentEntries sentTo(RsmId other) {
    return sent.getOrDefault(other, new SentEntries(sentAfter(other), List.of()));
  }
}
