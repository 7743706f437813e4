package dev.mallard.chain.algorand.internal.read;

import dev.mallard.chain.ChainUnavailableException;
import dev.mallard.chain.FailureKind;
import dev.mallard.chain.algorand.internal.algod.BoxNames;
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
import java.util.OptionalLong;
import org.apache.tuweni.bytes.Bytes;

/** Reads the applications' boxes through {@link AlgodPool#state}. Thread-safe. */
public record BridgeState(AlgodPool pool, BridgeApps apps) {
  /** The most names that one request lists. */
  private static final int NAMES_MAX = 4_096;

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
    return chains(apps.inbox().id());
  }

  /** Returns the chains to which the Outbox sends. */
  public List<RsmId> destinations() throws ChainUnavailableException {
    return chains(apps.outbox().id());
  }

  /** Returns the numbers of a source's oldest pages, in ascending order. */
  public List<Long> pages(RsmId source) throws ChainUnavailableException {
    return numbers(apps.inbox().id(), prefix('p', source), 0, NAMES_MAX);
  }

  /** Returns the epochs of the oldest local validator sets that are stored, in ascending order. */
  public List<Long> storedEpochs() throws ChainUnavailableException {
    return numbers(apps.registry().id(), Bytes.of('t'), 0, NAMES_MAX);
  }

  /** Returns the lowest count from {@code from} on whose accumulator the Outbox has recorded. */
  public Optional<Long> recordedCount(RsmId destination, long from)
      throws ChainUnavailableException {
    return numbers(apps.outbox().id(), prefix('a', destination), from, 1).stream().findFirst();
  }

  /**
   * Returns the remote validator set that the Inbox trusts in a state, which must still be current.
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

  static Bytes prefix(char kind, RsmId chain) {
    return Bytes.concatenate(Bytes.of(kind), Bytes.ofUnsignedLong(chain.value()));
  }

  /** Returns the numbers that follow a prefix in box names. */
  static List<Long> numbers(BoxNames boxes, Bytes prefix) {
    return boxes.names().stream()
        .filter(name -> name.size() == prefix.size() + Long.BYTES)
        .map(name -> name.getLong(prefix.size()))
        .toList();
  }

  private List<RsmId> chains(long application) throws ChainUnavailableException {
    return numbers(application, Bytes.of('s'), 0, NAMES_MAX).stream()
        .filter(id -> id > 0)
        .map(RsmId::new)
        .toList();
  }

  private List<Long> numbers(long application, Bytes prefix, long from, int limit)
      throws ChainUnavailableException {
    Bytes after =
        from == 0 ? Bytes.EMPTY : Bytes.concatenate(prefix, Bytes.ofUnsignedLong(from - 1));
    return numbers(
        pool.state(
            algod -> algod.boxNames(application, prefix, after, limit, OptionalLong.empty())),
        prefix);
  }
}
