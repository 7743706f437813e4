package dev.mallard.operations.family.model.transfer;

import static org.junit.jupiter.api.Assertions.assertEquals;

import java.math.BigInteger;
import java.util.Optional;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

final class LimitBucketTest {
  @ParameterizedTest
  @CsvSource({
    "0, 0, 0",
    "0, 100, 0",
    "0, 101, 1",
    "0, 110, 1",
    "0, 111, 2",
    "0, 1100, 100",
    "60, 40, 0",
    "1100, 1, 101",
    "0, 1000000000000000000000000000000, 604800"
  })
  void theExcessOverTheCapacityWaitsForAWeekAtMost(
      BigInteger used, BigInteger amount, long seconds) {
    LimitBucket bucket =
        new LimitBucket(BigInteger.valueOf(100), BigInteger.TEN, used, Optional.empty(), true);
    assertEquals(seconds, bucket.delaySeconds(amount));
  }

  /**
   * The rate limit has two leaky buckets. The first holds up to 36,100: the capacity of 100, and
   * the 36,000 that drain in an hour. Payouts that would wait longer enter the second bucket, the
   * queue.
   */
  @ParameterizedTest
  @CsvSource({
    // A lone payout waits as long as it would without a queue.
    "0, 0, 100, 0",
    "0, 0, 101, 1",
    "60, 0, 50040, 5000",
    // Payouts that wait at most an hour bypass the queue.
    "0, 900000, 100, 0",
    "0, 900000, 36100, 3600",
    "1100, 900000, 35000, 3600",
    // Larger payouts wait behind the queue. The first bucket's unused capacity shortens their wait.
    "0, 900000, 36101, 93601",
    "60, 900000, 50040, 95000",
    "1100, 900000, 35001, 93501",
    // The queue drains on its own, whatever the first bucket holds above the capacity.
    "36100, 0, 1, 1",
    "36100, 0, 50000, 5000",
    "0, 6048100, 36101, 604800",
    "0, 0, 1000000000000000000000000000000, 604800"
  })
  void onlyPayoutsThatWouldWaitOverAnHourEnterTheQueue(
      BigInteger used, BigInteger queued, BigInteger amount, long seconds) {
    LimitBucket bucket =
        new LimitBucket(BigInteger.valueOf(100), BigInteger.TEN, used, Optional.of(queued), true);
    assertEquals(seconds, bucket.delaySeconds(amount));
  }

  @ParameterizedTest
  @CsvSource({
    "36100, 900000, 50, 3605",
    "36100, 900000, 100, 3610",
    "36100, 900000, 101,",
    "36100, 0, 50,",
    "90, 900000, 50,"
  })
  void sendingLaterIsAdvisedOnlyIfItIsFasterThanTheQueue(
      BigInteger used, BigInteger queued, BigInteger amount, Long seconds) {
    LimitBucket bucket =
        new LimitBucket(BigInteger.valueOf(100), BigInteger.TEN, used, Optional.of(queued), true);
    assertEquals(Optional.ofNullable(seconds), bucket.secondsToAvoidQueue(amount));
  }

  @ParameterizedTest
  @CsvSource({"0, 100", "3, 70", "11, 0", "-5, 100"})
  void aLevelDrainsToZeroAndNeverRises(long seconds, BigInteger left) {
    assertEquals(left, LimitBucket.drained(BigInteger.valueOf(100), BigInteger.TEN, seconds));
  }
}
