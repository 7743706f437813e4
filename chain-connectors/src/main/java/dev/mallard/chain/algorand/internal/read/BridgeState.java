package dev.mallard.chain.algorand.internal.read;

import dev.mallard.chain.ChainUnavailableException;
import dev.mallard.chain.FailureKind;
import dev.mallard.chain.algorand.internal.contracts.BridgeApps;
import dev.mallard.chain.algorand.internal.contracts.BridgeReader;
import dev.mallard.chain.algorand.internal.contracts.BridgeReader.At;
import dev.mallard.chain.algorand.internal.contracts.model.SourceBox;
import dev.mallard.chain.algorand.internal.contracts.model.StreamBox;
import dev.mallard.stake.RsmId;
import dev.mallard.stake.StakeTable;
import java.io.IOException;
import java.util.List;
import java.util.Optional;

/** Reads the applications' boxes through {@link AlgodPool#state}. Thread-safe. */
public record BridgeState(AlgodPool pool, BridgeApps apps) {

  /** One or more reads from the same algod. */
  @FunctionalInterface
  public interface Read<T> {
    T from(BridgeReader reader) throws IOException;
  }

  public <T> T read(Read<T> read) throws ChainUnavailableException {
    return pool.state(algod -> read.from(new BridgeReader(algod, apps)));
  }

  /** Returns the Outbox's state of the stream to a chain. */
  public At<StreamBox> stream(RsmId destination) throws ChainUnavailableException {
    return read(reader -> reader.stream(destination)).orElseThrow(() -> notConnected(destination));
  }

  /** Returns the Inbox's state of the stream from a chain. */
  public At<SourceBox> source(RsmId source) throws ChainUnavailableException {
    return read(reader -> reader.source(source)).orElseThrow(() -> notConnected(source));
  }

  /** Returns the chains whose entries the Inbox accepts. */
  public List<RsmId> sources() throws ChainUnavailableException {
    return read(BridgeReader::sources);
  }

  /** Returns the chains to which the Outbox sends. */
  public List<RsmId> destinations() throws ChainUnavailableException {
    return read(BridgeReader::destinations);
  }

  /**
   * Returns the numbers of the oldest pages, the boxes in which the Inbox records a source's
   * pending entries, in ascending order.
   */
  public List<Long> pages(RsmId source) throws ChainUnavailableException {
    return read(reader -> reader.pages(source, BridgeReader.NUMBERS_MAX)).keys();
  }

  /** Returns the epochs of the oldest local validator sets that are stored, in ascending order. */
  public List<Long> storedEpochs() throws ChainUnavailableException {
    return read(BridgeReader::storedEpochs);
  }

  /** Returns the lowest count from {@code from} on whose accumulator the Outbox has recorded. */
  public Optional<Long> recordedCount(RsmId destination, long from)
      throws ChainUnavailableException {
    return read(reader -> reader.recordedCount(destination, from));
  }

  /**
   * Returns the remote validator set that the Inbox trusts in the given state. It fails if the
   * Inbox has switched to another set since.
   */
  public StakeTable trustedTable(RsmId source, SourceBox state) throws ChainUnavailableException {
    return read(reader -> reader.trustedTable(source, state))
        .orElseThrow(() ->
            pool.unavailable("the Inbox has just adopted another validator set of chain " + source))
        .table();
  }

  ChainUnavailableException notConnected(RsmId remote) {
    return pool.unavailable(
        FailureKind.NOT_CONNECTED,
        "chain " + remote + " is not connected to it: run `mallard connect`");
  }
}
