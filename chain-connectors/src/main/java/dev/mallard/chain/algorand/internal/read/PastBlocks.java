package dev.mallard.chain.algorand.internal.read;

import dev.mallard.chain.ChainHistory;
import dev.mallard.chain.ChainUnavailableException;
import dev.mallard.chain.InboxEvent;
import dev.mallard.chain.algorand.internal.contracts.model.Page;
import dev.mallard.chain.algorand.internal.contracts.model.ShortAddresses;
import dev.mallard.stake.StreamId;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/**
 * Reads past blocks, a few in each call, because algod has no range queries.
 *
 * @param blocks a reader with its own {@link AlgodPool}, separate from that of the node's other
 *     reads
 */
public record PastBlocks(BlockReader blocks, long firstBlock) implements ChainHistory {
  private static final int PAGE_BLOCKS = 4;

  @Override
  public Page<InboxEvent> events(StreamId incoming, long from, long to)
      throws ChainUnavailableException {
    List<BridgeBlock> page = newest(from, to);
    // Submitters are not mapped to their bridge keys here, because the submitter of a delivery
    // matters only while the delivery is recent.
    InboxEvents reader = new InboxEvents(blocks, ShortAddresses::ofAccount);
    List<InboxEvent> events = new ArrayList<>();
    for (BridgeBlock block : page) {
      events.addAll(reader.in(block, incoming.source()));
    }
    return new Page<>(page.getFirst().head(), events);
  }

  @Override
  public Page<Sent> sent(StreamId outgoing, long firstIndex, long lastIndex, long to)
      throws ChainUnavailableException {
    List<BridgeBlock> page = newest(firstBlock, to);
    List<Sent> entries = new ArrayList<>();
    for (BridgeBlock block : page) {
      for (BridgeBlock.Sent sent : block.sent(outgoing.destination())) {
        if (firstIndex <= sent.entry().index() && sent.entry().index() <= lastIndex) {
          entries.add(new Sent(block.head(), sent.transaction(), sent.entry(), sent.acc()));
        }
      }
    }
    return new Page<>(page.getFirst().head(), entries);
  }

  private List<BridgeBlock> newest(long from, long to) throws ChainUnavailableException {
    List<BridgeBlock> page = new ArrayList<>(List.of(blocks.get(to)));
    for (long round = to - 1; round >= from && page.size() < PAGE_BLOCKS; round--) {
      Optional<BridgeBlock> block = blocks.find(round);
      if (block.isEmpty()) {
        break;
      }
      page.addFirst(block.get());
    }
    return page;
  }
}
