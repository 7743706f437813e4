package dev.mallard.algorand.node;

import dev.mallard.algorand.client.AlgorandChain;
import dev.mallard.algorand.client.AlgorandChainFile;
import dev.mallard.chain.algorand.internal.algod.Algod;
import dev.mallard.chain.algorand.internal.app.BridgeReader;
import dev.mallard.chain.algorand.internal.app.SourceBox;
import dev.mallard.chain.algorand.internal.app.StreamBox;
import dev.mallard.family.node.ReadLimit;
import dev.mallard.stake.BridgeAddress;
import dev.mallard.stake.RsmId;
import java.io.IOException;
import java.net.URI;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/** Reads a deployment through one algod, which it verifies at the first use. Thread-safe. */
public final class ChainAccess {
  private static final Duration TIMEOUT = Duration.ofSeconds(5);

  private final Algod algod;
  private final ReadLimit.Read<AlgorandChainFile> locator;
  private final ReadLimit blockReads = new ReadLimit(1);
  private volatile @Nullable AlgorandChain verified;
  private volatile Head head = new Head(-1, Instant.EPOCH);

  private record Head(long round, Instant time) {}

  /** A read through one algod. */
  interface Read<T> {
    T from(ChainAccess access) throws IOException;
  }

  ChainAccess(AlgorandChainFile file) {
    this.algod = new Algod(file.rpc(), "", TIMEOUT);
    this.locator = () -> file;
  }

  public ChainAccess(AlgorandChain connected) {
    this.algod = connected.algod();
    this.locator = connected::file;
    this.verified = connected;
  }

  /** Finds the deployment by its Inbox or StakeRegistry, on whichever network the algod serves. */
  ChainAccess(RsmId id, URI url, BridgeAddress application) {
    this.algod = new Algod(url, "", TIMEOUT);
    this.locator = () -> AlgorandChainFile.locate(id, url, algod, application);
  }

  /** Tries each algod until one succeeds. */
  static <T> T readAny(List<ChainAccess> algods, Read<T> read) throws IOException {
    IOException failure = new IOException("no algod is configured");
    for (ChainAccess access : algods) {
      try {
        return read.from(access);
      } catch (IOException failed) {
        failure = failed;
      }
    }
    throw failure;
  }

  AlgorandChain chain() throws IOException {
    AlgorandChain known = verified;
    if (known == null) {
      known = AlgorandChain.connect(locator.run(), algod);
      verified = known;
    }
    return known;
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
      head = new Head(round, algod.block(round).timestamp());
    }
    return head.time();
  }

  AlgorandChainFile file() throws IOException {
    return locator.run();
  }
}
