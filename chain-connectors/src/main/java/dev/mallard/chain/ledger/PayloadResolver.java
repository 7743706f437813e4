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

/**
 * Replaces the payload references in a ledger's entries with the payloads, and deletes payloads
 * that are no longer needed ([OUT-4]).
 */
record PayloadResolver(LedgerDesk client) {
  private static final Logger LOG = LoggerFactory.getLogger(PayloadResolver.class);

  /**
   * Returns the entries, with each payload reference (a digest) replaced by the stored payload. An
   * entry keeps its reference if the payload is lost, or was deleted because the entry has been
   * executed.
   */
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
        client.payloads().orElseThrow(() -> new IOException("this reader has no payload store"));
    Optional<Bytes> payload = store.read(id);
    if (payload.isPresent() || isConfirmed(id)) {
      return payload;
    }
    payload = store.fetch(id, client.nodes(client.blocks().newest()));
    if (payload.isEmpty() && !isConfirmed(id)) {
      LOG.warn(
          "the payload of message {} to chain {} is lost: no node returned it; the loss is reported"
              + " to the destination",
          id.index(),
          id.destination());
    }
    return payload;
  }

  private boolean isConfirmed(PayloadId id) throws ChainUnavailableException {
    return id.index() <= client.link(id.destination()).confirmed();
  }

  /** Deletes the payloads of all entries that receipts have confirmed as of the given block. */
  void release(LedgerBlock newest) throws ChainUnavailableException {
    if (client.payloads().isEmpty() || newest.digestsFrom().isEmpty()) {
      return;
    }
    try {
      for (Map.Entry<RsmId, LinkState> link : newest.links().entrySet()) {
        client.payloads().get().release(link.getKey(), link.getValue().confirmed());
      }
    } catch (IOException e) {
      throw unavailable(e);
    }
  }

  private ChainUnavailableException unavailable(IOException cause) {
    return cause instanceof ChainUnavailableException known
        ? known
        : new ChainUnavailableException(
            "chain " + client.rsm() + ", payloads: " + cause.getMessage(), cause);
  }
}
