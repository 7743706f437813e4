package dev.mallard.operations.evm.client;

import dev.mallard.chain.model.UnixTime;
import dev.mallard.operations.family.model.Step;
import java.io.IOException;
import java.math.BigInteger;
import java.time.Instant;

/**
 * Estimates a chain's current time for commands. On a chain without empty blocks, the newest
 * block's timestamp may be hours old.
 */
public final class ChainTime {

  /** Timestamps are capped, because a forged validator set may name any expiry. */
  private static final BigInteger SECONDS_MAX = BigInteger.valueOf(UnixTime.SECONDS_MAX);

  private ChainTime() {}

  /**
   * Converts a contract's timestamp in seconds to an instant, capped at the end of the year 9999.
   */
  public static Instant instant(BigInteger seconds) {
    return Instant.ofEpochSecond(seconds.min(SECONDS_MAX).longValueExact());
  }

  /** Returns false for a result of {@link #instant} that was capped, and so means "never". */
  public static boolean isFinite(Instant time) {
    return time.getEpochSecond() < UnixTime.SECONDS_MAX;
  }

  /** Estimates the timestamp, in seconds, that a block produced now would have. */
  public static BigInteger now(ChainClient chain) throws IOException {
    return newest(chain).max(BigInteger.valueOf(Instant.now().getEpochSecond()));
  }

  /**
   * Returns a step to put before a call that a contract accepts only from the time {@code seconds}
   * on. Gas estimation uses the newest block's timestamp, so on an idle chain it would fail even
   * after that time. In that case the step sends an empty transfer from the payer to itself, which
   * makes the chain produce a block.
   */
  public static Step planBlockAt(Wallet payer, BigInteger seconds) {
    ChainClient chain = payer.chain();
    return new Step(
        "produce a block with an empty transfer, because the chain is idle",
        () -> newest(chain).compareTo(seconds) >= 0 || now(chain).compareTo(seconds) < 0,
        payer.payment(payer.address(), BigInteger.ZERO).endingBatch());
  }

  /** Returns the newest block's timestamp, in seconds. */
  public static BigInteger newest(ChainClient chain) throws IOException {
    return BigInteger.valueOf(chain.blocks().latest().timestampSeconds());
  }
}
