package dev.mallard.evm.client;

import java.io.IOException;
import java.math.BigInteger;
import java.time.Instant;

/**
 * Time as commands judge it. On a chain without empty blocks the newest timestamp may be hours old.
 */
public final class ChainTime {
  private static final long TRANSFER_GAS = 21_000;

  /** The last second of the year 9999: a forged validator set may name any expiry. */
  private static final BigInteger SECONDS_MAX = BigInteger.valueOf(253_402_300_799L);

  private ChainTime() {}

  /** Seconds that a contract reports, cut to what a calendar shows. */
  public static Instant instant(BigInteger seconds) {
    return Instant.ofEpochSecond(seconds.min(SECONDS_MAX).longValueExact());
  }

  /** About the timestamp that a block produced now would have, in seconds. */
  public static BigInteger now(ChainClient chain) throws IOException {
    return newest(chain).max(BigInteger.valueOf(Instant.now().getEpochSecond()));
  }

  /**
   * A step to put before a call that a contract accepts only from {@code seconds} on, because gas
   * is estimated at the newest block's timestamp. If that time has come and no block shows it, the
   * payer sends itself an empty transfer.
   */
  public static Step reaching(Wallet payer, BigInteger seconds) {
    ChainClient chain = payer.chain();
    return new Step(
        "produce a block with an empty transfer, because the chain is idle",
        TRANSFER_GAS,
        () -> newest(chain).compareTo(seconds) >= 0 || now(chain).compareTo(seconds) < 0,
        () -> chain.transact(payer, payer.address(), BigInteger.ZERO, "0x"));
  }

  /** The newest block's timestamp, in seconds. */
  public static BigInteger newest(ChainClient chain) throws IOException {
    return chain.block(chain.latestBlock()).getTimestamp();
  }
}
