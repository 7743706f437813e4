package dev.mallard.evm.transfer;

import dev.mallard.evm.client.DeployedChain;
import dev.mallard.evm.client.IoFuture;
import dev.mallard.family.quote.LimitBucket;
import dev.mallard.family.token.RateLimit;
import dev.mallard.stake.BridgeAddress;
import java.io.IOException;
import java.math.BigInteger;
import java.time.Instant;
import java.util.Optional;
import org.web3j.crypto.Hash;
import org.web3j.protocol.core.DefaultBlockParameterName;
import org.web3j.protocol.core.methods.response.EthBlock;
import org.web3j.protocol.core.methods.response.EthGetStorageAt;
import org.web3j.utils.Numeric;

/**
 * Reads the bucket of a rate limit. The view function {@code limitOf} omits the amount by which
 * delayed payouts exceed the capacity, so the level is read directly from the TokenBridge's
 * storage.
 */
final class LimitStorage {
  /**
   * The storage slot of the TokenBridge's mapping {@code limits}, in contracts of versions 1 and 2.
   */
  private static final BigInteger LIMITS_SLOT = BigInteger.valueOf(6);

  private static final int CAPACITY_BITS = 128;
  private static final int USED_BITS = 192;
  private static final int WORD_DIGITS = 64;

  private LimitStorage() {}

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
            Optional.empty(),
            used.isPresent() || limit.room().signum() > 0));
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
