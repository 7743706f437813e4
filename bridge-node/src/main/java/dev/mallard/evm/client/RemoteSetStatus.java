package dev.mallard.evm.client;

import dev.mallard.chain.evm.ContractsVersion;
import java.io.IOException;
import java.math.BigInteger;
import java.time.Instant;

/**
 * The trusting period and replacement notice that one chain holds for a remote chain's validator
 * set.
 *
 * @param version the version of the contracts on {@code chain}
 * @param end the end of the trusting period, in epoch seconds; 0 if the chains are not connected
 * @param isLapsed whether the replacement announced in {@code notice} can no longer be executed
 */
public record RemoteSetStatus(
    long chain,
    BigInteger remote,
    ContractsVersion version,
    BigInteger end,
    boolean isExpired,
    ReplacementNotice notice,
    boolean isLapsed) {

  /** Reads the status of a remote chain's validator set from the given deployment. */
  public static RemoteSetStatus read(DeployedChain deployment, BigInteger remote)
      throws IOException {
    IoFuture<BigInteger> now = IoFuture.start(() -> ChainTime.now(deployment.chain()));
    IoFuture<BigInteger> pendingEnd = IoFuture.start(deployment.inbox().tableEnd(remote));
    ContractsVersion version = deployment.version();
    ReplacementNotice notice = ReplacementNotice.read(deployment, version, remote);
    BigInteger end = pendingEnd.get();
    boolean isExpired = end.signum() > 0 && now.get().compareTo(end) > 0;
    return new RemoteSetStatus(
        deployment.chain().chainId(),
        remote,
        version,
        end,
        isExpired,
        notice,
        notice.isLapsed(now.get()));
  }

  /** Returns a sentence fragment for the user that says when the validator set expired. */
  public String describeExpiry() {
    return "the validator set of chain "
        + remote
        + " expired on chain "
        + chain
        + " at "
        + time(end);
  }

  /** Formats a chain timestamp, given in seconds, as an ISO-8601 instant. */
  public static String time(BigInteger seconds) {
    BigInteger latest = BigInteger.valueOf(Instant.MAX.getEpochSecond());
    return Instant.ofEpochSecond(seconds.min(latest).longValueExact()).toString();
  }
}
