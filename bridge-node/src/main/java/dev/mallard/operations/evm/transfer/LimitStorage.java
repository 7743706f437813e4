package dev.mallard.operations.evm.transfer;

import dev.mallard.chain.evm.ContractsFeature;
import dev.mallard.chain.evm.ContractsVersion;
import dev.mallard.chain.model.RateLimit;
import dev.mallard.operations.evm.client.ChainTime;
import dev.mallard.operations.evm.client.DeployedChain;
import dev.mallard.operations.family.model.IoFuture;
import dev.mallard.operations.family.model.transfer.LimitBucket;
import dev.mallard.stake.BridgeAddress;
import java.io.IOException;
import java.math.BigInteger;
import java.util.Optional;
import org.web3j.crypto.Hash;
import org.web3j.protocol.core.DefaultBlockParameterName;
import org.web3j.protocol.core.methods.response.EthGetStorageAt;
import org.web3j.utils.Numeric;

/**
 * Reads a rate limit's two buckets: counters that payouts fill and time drains, of which the second
 * is the queue for large payouts. The view function {@code limitOf} omits the queue and the amount
 * by which delayed payouts exceed the capacity, so the levels are read directly from the
 * TokenBridge's storage.
 */
final class LimitStorage {
  /**
   * The storage slot of the TokenBridge's mapping {@code limits}, in contracts of versions 1 and 2.
   */
  private static final BigInteger LIMITS_SLOT = BigInteger.valueOf(6);

  private static final int CAPACITY_BITS = 128;
  private static final int LEVEL_BITS = 192;
  private static final int WORD_DIGITS = 64;

  /** The levels of a limit's buckets. Contracts without a queue leave its word zero. */
  private record Levels(BigInteger used, BigInteger queued) {}

  private LimitStorage() {}

  /**
   * Reads the buckets for a token's payouts from one chain. Returns empty if they have no rate
   * limit.
   */
  static Optional<LimitBucket> read(DeployedChain deployment, BridgeAddress token, BigInteger from)
      throws IOException {
    Optional<RateLimit> found = deployment.limit(token, from);
    if (found.isEmpty()) {
      return Optional.empty();
    }
    RateLimit limit = found.get();
    IoFuture<ContractsVersion> version = IoFuture.start(deployment::version);
    BigInteger slot = mappingSlot(mappingSlot(LIMITS_SLOT, Numeric.toBigInt(token.toHex())), from);
    Optional<Levels> stored = levels(deployment, slot, limit);
    boolean hasQueue = version.get().has(ContractsFeature.PAYOUT_QUEUE);
    Levels levels =
        stored.orElse(new Levels(limit.capacity().subtract(limit.room()), BigInteger.ZERO));
    return Optional.of(
        new LimitBucket(
            limit.capacity(),
            limit.perSecond(),
            levels.used(),
            hasQueue ? Optional.of(levels.queued()) : Optional.empty(),
            stored.isPresent() || (!hasQueue && limit.room().signum() > 0)));
  }

  /**
   * Returns the buckets' current levels, or empty if the RPC fails or the storage slot does not
   * hold the expected limit.
   */
  private static Optional<Levels> levels(
      DeployedChain deployment, BigInteger slot, RateLimit limit) {
    IoFuture<BigInteger> settings = IoFuture.start(() -> word(deployment, slot));
    IoFuture<BigInteger> used = IoFuture.start(() -> word(deployment, slot.add(BigInteger.ONE)));
    IoFuture<BigInteger> queued = IoFuture.start(() -> word(deployment, slot.add(BigInteger.TWO)));
    try {
      BigInteger now = ChainTime.now(deployment.chain());
      if (!settings.get().equals(limit.perSecond().shiftLeft(CAPACITY_BITS).or(limit.capacity()))) {
        return Optional.empty();
      }
      return Optional.of(
          new Levels(level(used.get(), limit, now), level(queued.get(), limit, now)));
    } catch (IOException unavailable) {
      return Optional.empty();
    }
  }

  /**
   * Returns a bucket's level at the time {@code now}. Its storage word has a timestamp in the high
   * bits, and the level at that time in the low bits.
   */
  private static BigInteger level(BigInteger word, RateLimit limit, BigInteger now) {
    BigInteger since = word.shiftRight(LEVEL_BITS);
    BigInteger stored = word.subtract(since.shiftLeft(LEVEL_BITS));
    long seconds = now.subtract(since).max(BigInteger.ZERO).longValue();
    return LimitBucket.drained(stored, limit.perSecond(), seconds);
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
          deployment.file().label() + " did not return the TokenBridge's storage");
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
