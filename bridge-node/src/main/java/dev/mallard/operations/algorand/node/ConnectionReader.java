package dev.mallard.operations.algorand.node;

import dev.mallard.chain.algorand.internal.contracts.BridgeReader;
import dev.mallard.chain.algorand.internal.contracts.model.SourceBox;
import dev.mallard.chain.algorand.internal.contracts.model.StreamBox;
import dev.mallard.operations.algorand.client.AlgorandChain;
import dev.mallard.picsou.internal.limit.ReadLimit;
import dev.mallard.stake.RsmId;
import java.io.IOException;
import java.time.Instant;
import java.util.Optional;

/** Reads a deployment's connections, with the time that its applications see. Thread-safe. */
public final class ConnectionReader {

  private final AlgorandChain chain;

  private final ReadLimit blockReads = new ReadLimit(1);

  private volatile Head head = new Head(-1, Instant.EPOCH);

  private record Head(long round, Instant time) {}

  public ConnectionReader(AlgorandChain chain) {
    this.chain = chain;
  }

  AlgorandChain chain() {
    return chain;
  }

  /**
   * Reads the state of the connection with a remote chain; empty unless both directions are open.
   */
  Optional<ConnectionState> connection(RsmId remote) throws IOException {
    BridgeReader reader = chain().reader();
    Optional<StreamBox> outgoing = reader.stream(remote).map(BridgeReader.At::value);
    Optional<BridgeReader.At<SourceBox>> incoming = reader.source(remote);
    if (outgoing.isEmpty() || incoming.isEmpty()) {
      return Optional.empty();
    }
    Instant blockTime = blockReads.run(() -> timeFrom(incoming.get().round()));
    return Optional.of(
        new ConnectionState(
            outgoing.get(),
            ConnectionState.time(incoming.get().value().tableEnd()),
            blockTime,
            Instant.now()));
  }

  /** Returns the timestamp of that round or a later one. Each block is downloaded at most once. */
  private Instant timeFrom(long round) throws IOException {
    if (head.round() < round) {
      head = new Head(round, chain.timeOf(round));
    }
    return head.time();
  }
}
