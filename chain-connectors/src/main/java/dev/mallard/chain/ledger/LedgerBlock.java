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
 * One block of a ledger. It says by itself where all streams stand, so that no reader needs those
 * before it.
 *
 * @param writer a mark that no other block has: who wrote it can tell that it did
 * @param links the streams with each other RSM, behind this block
 * @param sent entries that leave with it, by destination
 * @param arrival what arrives with it
 * @param connected the validators of another RSM that are believed from this block on
 * @param validators of the ledger itself, if it names others than before
 * @param present who validates the ledger behind this block
 * @param digestsFrom by destination, the block after which entries may refer to their payloads
 *     ([OUT-4])
 */
record LedgerBlock(
    RsmId chain,
    BlockHead head,
    String writer,
    Map<RsmId, LinkState> links,
    Map<RsmId, Departure> sent,
    Optional<Arrival> arrival,
    Optional<StakeTable> connected,
    Optional<Registry> validators,
    Present present,
    Map<RsmId, Long> digestsFrom) {

  /** Before the first one. */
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
        new Present(0, 0, 0),
        Map.of());
  }

  LedgerBlock {
    links = Map.copyOf(links);
    sent = Map.copyOf(sent);
    digestsFrom = Map.copyOf(digestsFrom);
  }

  /**
   * The epoch of the ledger itself, the block that names its validators, and the last second in
   * which others believe them; all 0 before the first one.
   */
  record Present(long epoch, long namedAt, long endSeconds) {}

  /** Entries that leave, and where their stream stood before them. */
  record Departure(LinkState.Position before, List<OutboxEntry> entries) {}

  /**
   * A delivery from another RSM.
   *
   * @param submitter the bridge key of whose node wrote it
   * @param outcomes of each entry from {@code firstIndex} on
   * @param kept its entries; only receipts where a {@link Recipient} has taken the others
   */
  record Arrival(
      RsmId source,
      BridgeAddress submitter,
      long firstIndex,
      List<Outcome> outcomes,
      List<OutboxEntry> kept) {
    List<Receipts.Report> reports() {
      return kept.stream().flatMap(entry -> Receipts.reportIn(entry).stream()).toList();
    }
  }

  /** Whether it only shows that time passes. */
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
                    + ": `mallard mirror start` or `mallard ledger connect` does that"));
  }

  /** Where the stream to an RSM stands behind this block. */
  LinkState.Position sentAfter(RsmId other) {
    return link(other).map(LinkState::sent).orElse(LinkState.Position.START);
  }

  /** What leaves with it for an RSM; perhaps nothing. */
  Departure sentTo(RsmId other) {
    return sent.getOrDefault(other, new Departure(sentAfter(other), List.of()));
  }
}
