package dev.mallard.operations.algorand.client;

import static dev.mallard.operations.family.chain.ChainNames.chainLabel;

import dev.mallard.chain.algorand.internal.algod.Block;
import dev.mallard.operations.family.model.message.Lookup;
import dev.mallard.stake.RsmId;
import java.io.IOException;
import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.Function;
import java.util.function.Predicate;

/**
 * A bounded search through the rounds {@code first} to {@code last}. Algod has no index of logs, so
 * it reads whole blocks, outwards from the likeliest round.
 */
record BlockSearch(RsmId chain, Blocks blocks, long first, long last, InstantSource clock) {
  /**
   * The most blocks that one search reads. The search spreads in both directions from its starting
   * block. In each direction it covers twice the longest time that the Inbox can allow for
   * executing an accepted entry.
   */
  static final int BLOCKS_MAX = 8_000;

  static final Duration TIMEOUT = Duration.ofMinutes(1);

  /**
   * The time limit of {@link #age}. It is short because a user is waiting, and a lower bound on the
   * age is enough.
   */
  private static final Duration AGE_TIMEOUT = Duration.ofSeconds(15);

  /** The blocks of one algod. */
  @FunctionalInterface
  interface Blocks {
    /** Returns a block, or empty if it is pruned. */
    Optional<Block> get(long round) throws IOException;
  }

  <T> Lookup<T> find(Optional<Instant> near, Function<Block, Optional<T>> match)
      throws IOException {
    return scan(near, match, TIMEOUT);
  }

  /**
   * Returns the age of an event that has happened, if that is at least {@code ageMin}. The search
   * goes backwards, so an event whose block is pruned or out of reach is older than every block
   * that was read, and gets the age of the oldest of them.
   *
   * @param isBrief whether to stop after a second if the event is already known to be at least
   *     {@code ageMin} old
   * @throws IOException also if the event is not found, and the blocks that were read cover less
   *     than {@code ageMin}
   */
  Optional<Duration> age(Predicate<Block> hasEvent, Duration ageMin, boolean isBrief)
      throws IOException {
    Instant enough = isBrief ? clock.instant().plusSeconds(1) : Instant.MAX;
    List<Instant> times = new ArrayList<>();
    Lookup<Block> event =
        scan(
            Optional.empty(),
            block -> {
              times.add(block.timestamp());
              boolean isOld =
                  Duration.between(block.timestamp(), times.getFirst()).compareTo(ageMin) >= 0;
              return Optional.of(block)
                  .filter(hasEvent.or(_ -> isOld && isBrief && clock.instant().isAfter(enough)));
            },
            AGE_TIMEOUT);
    Duration age =
        times.isEmpty() ? Duration.ZERO : Duration.between(times.getLast(), times.getFirst());
    if (age.compareTo(ageMin) >= 0) {
      return Optional.of(age);
    }
    if (event.obstacle().isPresent()) {
      throw new IOException(event.obstacle().get());
    }
    return Optional.empty();
  }

  private <T> Lookup<T> scan(
      Optional<Instant> near, Function<Block, Optional<T>> match, Duration timeout)
      throws IOException {
    Instant deadline = clock.instant().plus(timeout);
    long below = near.isPresent() ? firstRoundFrom(near.get()) : last;
    long above = below + 1;
    long oldest = first;
    for (int read = 0; below >= oldest || above <= last; read++) {
      if (read == BLOCKS_MAX || clock.instant().isAfter(deadline)) {
        return new Lookup.Unavailable<>(
            ("the search of "
                    + chainLabel(chain)
                    + " reached its limit after rounds "
                    + (below + 1))
                + (" to " + (above - 1))
                + (oldest > first ? ", and earlier ones are pruned" : "")
                + ": ask a bridge node, or an indexer");
      }
      boolean goesBack = below >= oldest && (above > last || read % 2 == 0);
      long round = goesBack ? below-- : above++;
      Optional<Block> block = blocks.get(round);
      Optional<T> found = block.flatMap(match);
      if (found.isPresent()) {
        return new Lookup.Found<>(found.get());
      }
      if (block.isEmpty()) {
        oldest = round + 1;
      }
    }
    return new Lookup.Unavailable<>(
        oldest > first
            ? "the algod of "
                + chainLabel(chain)
                + " has pruned the blocks before round "
                + oldest
                + ": use an archival algod"
            : "no block of "
                + chainLabel(chain)
                + " since round "
                + first
                + " has it: check deployment-block");
  }

  /** Returns the first unpruned round that is not older than the time, or else the last round. */
  private long firstRoundFrom(Instant time) throws IOException {
    long low = first;
    long high = last;
    while (low < high) {
      long middle = low + (high - low) / 2;
      if (blocks.get(middle).filter(block -> !block.timestamp().isBefore(time)).isPresent()) {
        high = middle;
      } else {
        low = middle + 1;
      }
    }
    return high;
  }
}
