package dev.mallard.evm.transfer;

import dev.mallard.evm.client.DeployedChain;
import dev.mallard.evm.client.IoFuture;
import dev.mallard.family.token.RateLimit;
import dev.mallard.stake.BridgeAddress;
import java.io.IOException;
import java.math.BigInteger;
import java.time.Duration;
import java.time.Instant;
import java.util.Optional;
import org.web3j.crypto.Hash;
import org.web3j.protocol.core.DefaultBlockParameterName;
import org.web3j.protocol.core.methods.response.EthBlock;
import org.web3j.protocol.core.methods.response.EthGetStorageAt;
import org.web3j.utils.Numeric;

/**
 * The leaky bucket of a rate limit, which mirrors the arithmetic of {@code RateLimit.sol}. The view
 * function {@code limitOf} omits the amount by which delayed payouts exceed the capacity, so the
 * level is read directly from the TokenBridge's storage.
 *
 * @param used the bucket's level: the amount that has been paid or promised and has not drained yet
 * @param isExact false if the bucket is full and its level could not be read from storage, so that
 *     {@code used} is only a lower bound
 */
record LimitBucket(BigInteger capacity, BigInteger perSecond, BigInteger used, boolean isExact) {
  /** The longest delay that a rate limit can impose, the contract's {@code WAIT_SECONDS_MAX}. */
  private static final BigInteger WAIT_SECONDS_MAX =
      BigInteger.valueOf(Duration.ofDays(7).toSeconds());

  /**
   * The storage slot of the TokenBridge's mapping {@code limits}, in contracts of versions 1 and 2.
   */
  private static final BigInteger LIMITS_SLOT = BigInteger.valueOf(6);

  private static final int CAPACITY_BITS = 128;
  private static final int USED_BITS = 192;
  private static final int WORD_DIGITS = 64;

  /**
   * Reads the bucket for a token's payouts from one chain. Returns empty if they have no rate
   * limit.
   */
  static Optional<LimitBucket> read(DeployedChain deployment, BridgeAddress token, BigInteger from)
      throws IOException {
    Optional<RateLimit> found = deployment.limit(token, from);
    if (found.isEmpty()) {
      return Optional.empty();
    }
    RateLimit limit = found.get();
    BigInteger slot = mappingSlot(mappingSlot(LIMITS_SLOT, Numeric.toBigInt(token.toHex())), from);
    Optional<BigInteger> used = level(deployment, slot, limit);
    return Optional.of(
        new LimitBucket(
            limit.capacity(),
            limit.perSecond(),
            used.orElse(limit.capacity().subtract(limit.room())),
            used.isPresent() || limit.room().signum() > 0));
  }

  /**
   * Returns for how many seconds a payout of this amount would be delayed, or 0 if it would be paid
   * at once.
   */
  long delaySeconds(BigInteger amount) {
    BigInteger excess = used.add(amount).subtract(capacity).max(BigInteger.ZERO);
    BigInteger seconds = excess.add(perSecond).subtract(BigInteger.ONE).divide(perSecond);
    return seconds.min(WAIT_SECONDS_MAX).longValueExact();
  }

  /**
   * Returns the bucket's current level, or empty if the RPC fails or the storage slot does not hold
   * the expected limit.
   */
  private static Optional<BigInteger> level(
      DeployedChain deployment, BigInteger slot, RateLimit limit) {
    IoFuture<BigInteger> settings = IoFuture.start(() -> word(deployment, slot));
    IoFuture<BigInteger> state = IoFuture.start(() -> word(deployment, slot.add(BigInteger.ONE)));
    try {
      BigInteger now = now(deployment);
      if (!settings.get().equals(limit.perSecond().shiftLeft(CAPACITY_BITS).or(limit.capacity()))) {
        return Optional.empty();
      }
      BigInteger since = state.get().shiftRight(USED_BITS);
      BigInteger stored = state.get().subtract(since.shiftLeft(USED_BITS));
      BigInteger drained = now.subtract(since).max(BigInteger.ZERO).multiply(limit.perSecond());
      return Optional.of(stored.subtract(drained).max(BigInteger.ZERO));
    } catch (IOException unavailable) {
      return Optional.empty();
    }
  }

  /**
   * Returns the chain's time in seconds, like {@code ChainTime.now}. It does not fetch the block's
   * transactions, because the RPC clients that serve quotes reject large responses.
   */
  private static BigInteger now(DeployedChain deployment) throws IOException {
    EthBlock head =
        deployment
            .chain()
            .web3j()
            .ethGetBlockByNumber(DefaultBlockParameterName.LATEST, false)
            .send();
    if (head.hasError() || head.getBlock() == null) {
      throw new IOException("chain " + deployment.id() + " did not return its newest block");
    }
    return head.getBlock().getTimestamp().max(BigInteger.valueOf(Instant.now().getEpochSecond()));
  }

  private static BigInteger word(DeployedChain deployment, BigInteger slot) throws IOException {
    EthGetStorageAt response =
        deployment
            .chain()
            .web3j()
            .ethGetStorageAt(
                deployment.file().bridge().toHex(), slot, DefaultBlockParameterName.LATEST)
            .send();
    if (response.hasError() || !String.valueOf(response.getData()).matches("0x\\p{XDigit}{1,64}")) {
      throw new IOException(
          "chain " + deployment.id() + " did not return the TokenBridge's storage");
    }
    return Numeric.toBigInt(response.getData());
  }

  /** Returns the storage slot of a Solidity mapping's entry. */
  private static BigInteger mappingSlot(BigInteger mapping, BigInteger key) {
    return Numeric.toBigInt(
        Hash.sha3(
            Numeric.toHexStringWithPrefixZeroPadded(key, WORD_DIGITS)
                + Numeric.toHexStringNoPrefixZeroPadded(mapping, WORD_DIGITS)));
  }
}
