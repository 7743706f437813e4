package dev.mallard.operations.algorand.client;

import dev.mallard.chain.MessageId;
import dev.mallard.chain.OutboxEntry;
import dev.mallard.chain.algorand.internal.algod.Block;
import dev.mallard.chain.algorand.internal.contracts.EventDecoder;
import dev.mallard.chain.algorand.internal.contracts.model.AppEvent;
import dev.mallard.chain.algorand.internal.transactions.TransactionId;
import dev.mallard.operations.family.model.claim.LoggedEntry;
import dev.mallard.operations.family.model.message.Arrival;
import dev.mallard.operations.family.model.message.ChainLocation;
import dev.mallard.operations.family.model.message.Lookup;
import dev.mallard.operations.family.model.stream.RawDelivery;
import dev.mallard.stake.Hash32;
import dev.mallard.stake.RsmId;
import dev.mallard.stake.StreamId;
import java.io.IOException;
import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.util.List;
import java.util.Optional;
import java.util.function.BiFunction;
import java.util.function.BiPredicate;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.stream.Stream;
import org.apache.tuweni.bytes.Bytes32;

/**
 * Searches past blocks for an event of the bridge's applications. Callers first check in the
 * applications' state that the event has happened.
 */
public record EventSearch(AlgorandChain chain) {
  /** Finds the event that sent an entry, and returns what {@code read} makes of it. */
  public <T> Lookup<T> sent(
      MessageId id, Optional<Instant> near, BiFunction<ChainLocation, AppEvent.Sent, T> read)
      throws IOException {
    return find(
        near, (location, event) -> asSent(id, event).map(sent -> read.apply(location, sent)));
  }

  /**
   * Returns the time since an entry was sent, if that is at least {@code ageMin}. It is a lower
   * bound if the entry's block is pruned or out of reach, or if a brief search ends first.
   */
  public Optional<Duration> age(MessageId id, Duration ageMin, boolean isBrief) throws IOException {
    try {
      return search()
          .age(
              block -> eventsIn(block).stream().anyMatch(event -> asSent(id, event).isPresent()),
              ageMin,
              isBrief);
    } catch (IllegalArgumentException malformed) {
      throw malformed(malformed);
    }
  }

  private static Optional<AppEvent.Sent> asSent(MessageId id, AppEvent event) {
    return event instanceof AppEvent.Sent sent
            && sent.destination().equals(id.stream().destination())
            && sent.entry().index() == id.index()
        ? Optional.of(sent)
        : Optional.empty();
  }

  /**
   * Returns the newest sent entry that matches, by searching the blocks backwards. The stream must
   * have entries. Fails if the search reaches a block that it cannot read.
   */
  public Optional<LoggedEntry> newestSent(StreamId stream, Predicate<LoggedEntry> match)
      throws IOException {
    // The search ends at the first match, which it returns as a list of one. Without a match, it
    // ends at the stream's first entry with an empty list.
    Lookup<List<LoggedEntry>> end =
        newest(event -> {
          if (!(event instanceof AppEvent.Sent sent)
              || !sent.destination().equals(stream.destination())) {
            return Optional.empty();
          }
          List<LoggedEntry> matches =
              Stream.of(new LoggedEntry(stream, sent.entry(), sent.acc())).filter(match).toList();
          return matches.isEmpty() && sent.entry().index() > 1
              ? Optional.empty()
              : Optional.of(matches);
        });
    return end.found().orElseThrow(() -> new IOException(end.obstacle().orElseThrow())).stream()
        .findFirst();
  }

  /**
   * Passes the sent entries and their rounds to {@code reader}, newest first, until it returns
   * true. Returns whether it did.
   */
  public boolean readSent(RsmId destination, BiPredicate<OutboxEntry, Long> reader)
      throws IOException {
    return searchBlocks(
            Optional.empty(),
            block ->
                eventsIn(block).reversed().stream()
                    .filter(event ->
                        event instanceof AppEvent.Sent sent
                            && sent.destination().equals(destination)
                            && reader.test(sent.entry(), block.round()))
                    .findFirst())
        .found()
        .isPresent();
  }

  /** Finds the delivery that brought the Inbox's accumulator for a source to the given value. */
  public Optional<RawDelivery> delivery(RsmId source, Hash32 acc) throws IOException {
    Optional<ChainLocation> found =
        find(
                Optional.empty(),
                (location, event) ->
                    Optional.of(location)
                        .filter(_ ->
                            event instanceof AppEvent.Accepted accepted
                                && accepted.source().equals(source)
                                && accepted.acc().equals(acc)))
            .found();
    if (found.isEmpty()) {
      return Optional.empty();
    }
    long round = found.get().block();
    String id = new TransactionId(Bytes32.fromHexString(found.get().transaction())).toString();
    return Optional.of(new RawDelivery(round, id, chain.algod().rawBlock(round).toHexString()));
  }

  /**
   * Finds the outcome of an incoming entry that the Inbox has already executed, or has given up
   * (recorded as failed without executing it).
   */
  public Lookup<Arrival> settled(MessageId id, Optional<Instant> near) throws IOException {
    return find(
        near,
        (location, event) ->
            event instanceof AppEvent.Settled settled
                    && settled.source().equals(id.stream().source())
                    && settled.index() == id.index()
                ? Optional.of(new Arrival(location, settled.outcome(), settled.reason()))
                : Optional.empty());
  }

  /** Searches backwards from the last block for the newest event that {@code match} takes. */
  public <T> Lookup<T> newest(Function<AppEvent, Optional<T>> match) throws IOException {
    return searchBlocks(
        Optional.empty(),
        block ->
            eventsIn(block).reversed().stream().map(match).flatMap(Optional::stream).findFirst());
  }

  /** Returns the events of a round, or empty if its block is pruned. */
  public Optional<List<AppEvent>> inRound(long round) throws IOException {
    return chain.block(round).map(this::eventsIn);
  }

  private List<AppEvent> eventsIn(Block block) {
    return block.transactions().stream()
        .flatMap(entry -> EventDecoder.events(chain.apps(), entry.transaction()).stream())
        .toList();
  }

  private <T> Lookup<T> find(
      Optional<Instant> near, BiFunction<ChainLocation, AppEvent, Optional<T>> match)
      throws IOException {
    return searchBlocks(near, block -> firstIn(block, match));
  }

  private <T> Lookup<T> searchBlocks(Optional<Instant> near, Function<Block, Optional<T>> match)
      throws IOException {
    try {
      return search().find(near, match);
    } catch (IllegalArgumentException malformed) {
      throw malformed(malformed);
    }
  }

  private BlockSearch search() throws IOException {
    return new BlockSearch(
        chain.id(),
        chain::block,
        chain.file().deploymentBlock(),
        chain.algod().status().lastRound(),
        InstantSource.system());
  }

  private IOException malformed(IllegalArgumentException cause) {
    return new IOException(
        "algod at " + chain.algod().name() + " returned a malformed event: " + cause.getMessage(),
        cause);
  }

  private <T> Optional<T> firstIn(
      Block block, BiFunction<ChainLocation, AppEvent, Optional<T>> match) {
    for (Block.Entry entry : block.transactions()) {
      for (AppEvent event : EventDecoder.events(chain.apps(), entry.transaction())) {
        Optional<T> found =
            match.apply(
                new ChainLocation(
                    block.timestamp(), block.round(), entry.id().bytes().toHexString()),
                event);
        if (found.isPresent()) {
          return found;
        }
      }
    }
    return Optional.empty();
  }

  /** Searches the blocks forwards from a round, and returns the first result of {@code match}. */
  public <T> Lookup<T> from(long round, Function<Block, Optional<T>> match) throws IOException {
    long last = chain.algod().status().lastRound();
    return new BlockSearch(chain.id(), chain::block, round, last, InstantSource.system())
        .find(Optional.of(Instant.EPOCH), match);
  }
}
