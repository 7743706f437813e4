package dev.mallard.evm.client;

import static dev.mallard.chain.evm.ContractsFeature.NOTICE;
import static dev.mallard.evm.client.ContractViews.ask;

import dev.mallard.chain.evm.ContractsVersion;
import java.io.IOException;
import java.math.BigInteger;
import java.time.Instant;
import java.util.Optional;

/**
 * How one chain stands to the validator set of another.
 *
 * @param version of the contracts on {@code chain}
 * @param end of the trusting period, in seconds; 0 if the chains are not connected
 * @param replaceableAt when an announced replacement may happen at the earliest
 */
public record RemoteSetStatus(
    long chain,
    BigInteger remote,
    ContractsVersion version,
    BigInteger end,
    boolean isExpired,
    Optional<BigInteger> replaceableAt) {

  /** Asks the chain. */
  public static RemoteSetStatus read(DeployedChain on, BigInteger remote) throws IOException {
    IoFuture<BigInteger> now = IoFuture.ask(() -> ChainTime.now(on.chain()));
    IoFuture<BigInteger> asked = IoFuture.ask(on.inbox().tableEnd(remote));
    ContractsVersion version = on.version();
    Optional<BigInteger> replaceableAt = Optional.empty();
    if (version.has(NOTICE)) {
      BigInteger readyAt = ask(on.outbox().replacementOf(remote)).component2();
      replaceableAt = Optional.of(readyAt).filter(seconds -> seconds.signum() > 0);
    }
    BigInteger end = asked.get();
    boolean isExpired = end.signum() > 0 && now.get().compareTo(end) > 0;
    return new RemoteSetStatus(
        on.chain().chainId(), remote, version, end, isExpired, replaceableAt);
  }

  /** A clause that says when it expired. */
  public String expiry() {
    return "the validator set of chain "
        + remote
        + " expired on chain "
        + chain
        + " at "
        + time(end);
  }

  /** A timestamp of a chain, for people. */
  public static String time(BigInteger seconds) {
    BigInteger latest = BigInteger.valueOf(Instant.MAX.getEpochSecond());
    return Instant.ofEpochSecond(seconds.min(latest).longValueExact()).toString();
  }
}
