package dev.mallard.chain.ledger;

import dev.mallard.chain.ChainUnavailableException;
import dev.mallard.chain.OutboxEntry;
import dev.mallard.stake.RsmId;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.apache.tuweni.bytes.Bytes;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Puts payloads in the place of the references in a node's blocks, and releases them ([OUT-4]). */
record PayloadResolver(LedgerDesk desk) {
  private static final Logger LOG = LoggerFactory.getLogger(PayloadResolver.class);

  /** A reference stays where its entry is executed already, or its payload is lost. */
  List<OutboxEntry> resolve(RsmId destination, List<OutboxEntry> entries)
      throws ChainUnavailableException {
    List<OutboxEntry> resolved = new ArrayList<>();
    try {
      for (OutboxEntry entry : entries) {
        Optional<PayloadId> id = PayloadId.of(destination, entry);
        resolved.add(id.isEmpty() ? entry : find(id.get()).map(entry::withPayload).orElse(entry));
      }
    } catch (IOException e) {
      throw unavailable(e);
    }
    return resolved;
  }

  private Optional<Bytes> find(PayloadId id) throws IOException {
    PayloadStore store =
        desk.payloads().orElseThrow(() -> new IOException("this reader has no payload store"));
    Optional<Bytes> payload = store.read(id);
    if (payload.isPresent() || isConfirmed(id)) {
      return payload;
    }
    payload = store.fetch(id, desk.nodes(desk.blocks().newest()));
    if (payload.isEmpty() && !isConfirmed(id)) {
      LOG.warn(
          "the payload of message {} to chain {} is on no node's disk; the destination is told",
          id.index(),
          id.destination());
    }
    return payload;
  }

  private boolean isConfirmed(PayloadId id) throws ChainUnavailableException {
    return id.index() <= desk.link(id.destination()).confirmed();
  }

  /** Deletes what the receipts in a block's past cover. */
  void release(LedgerBlock newest) throws ChainUnavailableException {
    if (desk.payloads().isEmpty() || newest.digestsFrom().isEmpty()) {
      return;
    }
    try {
      for (Map.Entry<RsmId, LinkState> link : newest.links().entrySet()) {
        desk.payloads().get().release(link.getKey(), link.getValue().confirmed());
      }
    } catch (IOException e) {
      throw unavailable(e);
    }
  }

  private ChainUnavailableException unavailable(IOException cause) {
    return cause instanceof ChainUnavailableException known
        ? known
        : new ChainUnavailableException(
            "chain " + desk.rsm() + ", payloads: " + cause.getMessage(), cause);
  }
}
