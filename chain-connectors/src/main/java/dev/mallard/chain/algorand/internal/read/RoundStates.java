package dev.mallard.chain.algorand.internal.read;

import dev.mallard.chain.BlockHead;
import dev.mallard.chain.BlockRef;
import dev.mallard.chain.ChainUnavailableException;
import dev.mallard.chain.algorand.internal.contracts.BridgeReader;
import dev.mallard.chain.algorand.internal.contracts.BridgeReader.At;
import dev.mallard.chain.algorand.internal.contracts.model.Page;
import dev.mallard.chain.algorand.internal.contracts.model.SourceBox;
import dev.mallard.chain.algorand.internal.contracts.model.StreamBox;
import dev.mallard.stake.RsmId;
import java.io.IOException;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SequencedMap;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Caches the Inbox's and the Outbox's state for each remote chain at recent rounds, because algod
 * returns a box only as of its newest round. Thread-safe.
 */
public final class RoundStates {
  private static final Logger LOG = LoggerFactory.getLogger(RoundStates.class);
  private static final int CACHED_STATES_MAX = 1_024;

  /** How often a read is repeated because a block arrived between its requests. */
  private static final int ATTEMPTS_MAX = 4;

  /** The most blocks that are read to show that an earlier round had the present state. */
  private static final int QUIET_BLOCKS_MAX = 16;

  private final BridgeState state;
  private final BlockReader blocks;
  private final SequencedMap<Key, Connection> cache = new LinkedHashMap<>();
  private volatile Optional<Capture> captured = Optional.empty();

  /**
   * The state of both streams with one remote chain, after one round.
   *
   * @param oldestBase the incoming stream's state before the delivery that created the oldest
   *     {@link Page} of pending entries; empty if no entry is pending
   */
  public record Connection(SourceBox source, Optional<Page.Base> oldestBase, StreamBox stream) {}

  private record Key(RsmId remote, long round) {}

  /** The last round for which all connections were read from algod. */
  private record Capture(long round, List<RsmId> remotes) {}

  public RoundStates(BridgeState state, BlockReader blocks) {
    this.state = state;
    this.blocks = blocks;
  }

  /**
   * Tries to remember every connection's state after the newest block, and returns that block. It
   * is a later one than {@code latest} if algod has moved on.
   */
  public BlockHead capture(BlockHead latest) throws ChainUnavailableException {
    BlockHead head = latest;
    for (int i = 1; i < ATTEMPTS_MAX && isOutdatedAfterCapture(head.ref().number()); i++) {
      head = blocks.latest();
    }
    return head;
  }

  /** Returns a connection's state after a block, if that is remembered or has not changed since. */
  public Connection at(RsmId remote, BlockRef block) throws ChainUnavailableException {
    Key key = new Key(remote, block.number());
    Optional<Connection> cached = cached(key);
    if (cached.isPresent()) {
      return cached.get();
    }
    At<Connection> now = readNow(remote);
    if (!isUnchanged(block.number(), now.round())) {
      throw state
          .pool()
          .unavailable(
              "the state of round "
                  + block.number()
                  + " is not available: algod is at round "
                  + now.round());
    }
    remember(key, now.value());
    return now.value();
  }

  /** Returns a connection's state after a block if it is remembered. Never blocks. */
  public Optional<Connection> cached(RsmId remote, BlockRef block) {
    return cached(new Key(remote, block.number()));
  }

  /** Returns the newest remembered state of each connection. Never blocks. */
  public synchronized Map<RsmId, Connection> newest() {
    Map<RsmId, Connection> newest = new LinkedHashMap<>();
    cache.entrySet().stream()
        .sorted(Comparator.comparingLong(each -> each.getKey().round()))
        .forEachOrdered(each -> newest.put(each.getKey().remote(), each.getValue()));
    return newest;
  }

  /**
   * Caches the state of all streams at the given round, and returns true if that failed because
   * algod is already at a later round.
   */
  private boolean isOutdatedAfterCapture(long round) {
    Optional<Capture> current = captured.filter(each -> blocks.isQuiet(each.round(), round));
    if (current.isPresent()) {
      Capture last = current.get();
      for (RsmId remote : last.remotes()) {
        Key key = new Key(remote, round);
        cached(key)
            .or(() -> cached(new Key(remote, last.round())))
            .ifPresent(same -> remember(key, same));
      }
      return false;
    }
    try {
      List<RsmId> remotes = state.sources();
      for (RsmId remote : remotes) {
        if (cached(new Key(remote, round)).isEmpty() && readNow(remote).round() > round) {
          return true;
        }
      }
      captured = Optional.of(new Capture(round, remotes));
    } catch (ChainUnavailableException e) {
      // The caller that needs the state reads it again, and gets the failure then.
      LOG.debug("the state of round {} was not read: {}", round, e.getMessage());
    }
    return false;
  }

  private boolean isUnchanged(long from, long to) throws ChainUnavailableException {
    if (to < from || to - from > QUIET_BLOCKS_MAX) {
      return false;
    }
    for (long round = from + 1; round <= to; round++) {
      if (blocks.get(round).hasBridgeCalls()) {
        return false;
      }
    }
    return true;
  }

  private At<Connection> readNow(RsmId remote) throws ChainUnavailableException {
    for (int i = 0; i < ATTEMPTS_MAX; i++) {
      Optional<At<Connection>> read = state.read(reader -> readOneRound(reader, remote));
      if (read.isPresent()) {
        remember(new Key(remote, read.get().round()), read.get().value());
        return read.get();
      }
    }
    throw state.pool().unavailable("algod responds too slowly to read the Inbox within one round");
  }

  /**
   * Reads the boxes of both streams with a chain, or returns empty if algod's responses are from
   * different rounds.
   */
  private Optional<At<Connection>> readOneRound(BridgeReader reader, RsmId remote)
      throws IOException {
    At<SourceBox> source = reader.source(remote).orElseThrow(() -> state.notConnected(remote));
    long round = source.round();
    Optional<Page.Base> base = Optional.empty();
    if (source.value().pending() != 0) {
      BridgeReader.Listing<Long> oldest = reader.pages(remote, 1);
      if (oldest.round() != round || oldest.keys().isEmpty()) {
        return Optional.empty();
      }
      base =
          reader
              .page(remote, oldest.keys().getFirst())
              .filter(page -> page.round() == round)
              .map(page -> page.value().base());
      if (base.isEmpty()) {
        return Optional.empty();
      }
    }
    At<StreamBox> stream = reader.stream(remote).orElseThrow(() -> state.notConnected(remote));
    return stream.round() == round
        ? Optional.of(new At<>(round, new Connection(source.value(), base, stream.value())))
        : Optional.empty();
  }

  /** Forgets the states, so that the next head's are read again. */
  public synchronized void clear() {
    cache.clear();
    captured = Optional.empty();
  }

  private synchronized Optional<Connection> cached(Key key) {
    return Optional.ofNullable(cache.get(key));
  }

  private synchronized void remember(Key key, Connection connection) {
    cache.putLast(key, connection);
    if (cache.size() > CACHED_STATES_MAX) {
      cache.pollFirstEntry();
    }
  }
}
