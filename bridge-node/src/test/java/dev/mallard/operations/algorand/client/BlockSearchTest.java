package dev.mallard.operations.algorand.client;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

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
import org.apache.tuweni.bytes.Bytes32;
import org.junit.jupiter.api.Test;

final class BlockSearchTest {
  private final List<Long> requested = new ArrayList<>();
  private long oldest;
  private long secondsPerRequest;

  @Test
  void findsEveryUnprunedRoundWhereverItBegins() throws IOException {
    oldest = 15;
    for (long round = oldest; round <= 30; round++) {
      assertEquals(Optional.of(round), find(30, round, Optional.empty()).found());
      for (long hint = 0; hint < 40; hint++) {
        assertEquals(Optional.of(round), find(30, round, near(hint)).found());
      }
    }
  }

  @Test
  void aTimeLeadsToAnOldBlockOfAnArchive() throws IOException {
    assertEquals(Optional.of(1_003L), find(50_000_000, 1_003, near(1_000)).found());
    assertTrue(requested.size() < 40, requested::toString);
  }

  @Test
  void namesTheFirstUnprunedRound() throws IOException {
    oldest = 4_000;
    String expected =
        "the algod of chain 7 has pruned the blocks before round 4000: use an archival algod";
    assertEquals(Optional.of(expected), find(5_000, 20, Optional.empty()).obstacle());
    assertEquals(1_002, requested.size());
    assertEquals(Optional.of(expected), find(5_000, 20, near(20)).obstacle());
  }

  @Test
  void stopsAtTheBlockLimit() throws IOException {
    String why = find(100_000, 20, Optional.empty()).obstacle().orElseThrow();
    assertTrue(why.contains("limit after rounds 92001 to 100000"), why);
    assertEquals(BlockSearch.BLOCKS_MAX, requested.size());
  }

  @Test
  void stopsAtTheTimeLimit() throws IOException {
    secondsPerRequest = 25;
    String why = find(100, 20, Optional.empty()).obstacle().orElseThrow();
    assertTrue(why.contains("limit after rounds 98 to 100"), why);
  }

  @Test
  void blamesADeploymentBlockThatIsTooLate() throws IOException {
    String why = find(30, 5, Optional.empty()).obstacle().orElseThrow();
    assertTrue(why.endsWith("check deployment-block"), why);
  }

  @Test
  void anEventHasItsOwnAgeOrThatOfTheOldestBlockRead() throws IOException {
    oldest = 4_000;
    assertEquals(Optional.empty(), age(4_990));
    assertEquals(Optional.of(Duration.ofMinutes(5)), age(4_900));
    assertEquals(Optional.of(Duration.ofMinutes(50)), age(20));
  }

  @Test
  void aSlowAlgodGivesALowerBoundInTime() throws IOException {
    InstantSource clock = () -> Instant.ofEpochMilli(requested.size() * 500L);
    assertEquals(
        Optional.of(Duration.ofSeconds(90)),
        new BlockSearch(new RsmId(7), this::block, 10, 5_000, clock)
            .age(_ -> false, Duration.ofMinutes(1), /* isBrief= */ false));
  }

  @Test
  void aBriefSearchEndsOnceTheEventIsOldEnough() throws IOException {
    InstantSource clock = () -> Instant.ofEpochMilli(requested.size() * 500L);
    assertEquals(
        Optional.of(Duration.ofMinutes(1)),
        new BlockSearch(new RsmId(7), this::block, 10, 5_000, clock)
            .age(_ -> false, Duration.ofMinutes(1), /* isBrief= */ true));
  }

  @Test
  void tooFewBlocksGiveNoAge() {
    oldest = 4_990;
    assertThrows(IOException.class, () -> age(20));
  }

  private Optional<Duration> age(long round) throws IOException {
    return new BlockSearch(new RsmId(7), this::block, 10, 5_000, () -> Instant.EPOCH)
        .age(block -> block.round() == round, Duration.ofMinutes(1), /* isBrief= */ false);
  }

  private static Optional<Instant> near(long round) {
    return Optional.of(Instant.ofEpochSecond(3 * round));
  }

  private Lookup<Long> find(long last, long wanted, Optional<Instant> near) throws IOException {
    InstantSource clock = () -> Instant.ofEpochSecond(requested.size() * secondsPerRequest);
    return new BlockSearch(new RsmId(7), this::block, 10, last, clock)
        .find(near, block -> Optional.of(block.round()).filter(round -> round == wanted));
  }

  private Optional<Block> block(long round) {
    requested.add(round);
    return near(round)
        .filter(_ -> round >= oldest)
        .map(time -> new Block(round, Bytes32.ZERO, Bytes32.ZERO, time, Bytes32.ZERO, List.of()));
  }
}
