package dev.mallard.evm.client;

import static dev.mallard.chain.evm.ContractsFeature.LAPSING_NOTICE;
import static dev.mallard.chain.evm.ContractsFeature.NOTICE;
import static dev.mallard.chain.evm.ContractsFeature.SHARED_NOTICE;
import static dev.mallard.evm.client.ContractViews.callView;

import dev.mallard.chain.evm.ContractsVersion;
import java.io.IOException;
import java.math.BigInteger;
import java.util.Optional;

/**
 * One Outbox's record of the announced replacements of validator sets on one connection. Times are
 * in seconds.
 *
 * @param readyAt the time from which this chain's administrator may replace the remote set; empty
 *     if it has announced no replacement
 * @param lapsesAt the last time at which the replacement is allowed; empty if the contracts set no
 *     limit
 * @param isOnlyRemote whether the remote chain has reported an announcement, and this chain has
 *     none
 */
public record ReplacementNotice(
    long chain,
    BigInteger remote,
    Optional<BigInteger> readyAt,
    Optional<BigInteger> lapsesAt,
    boolean isOnlyRemote) {

  /**
   * Reads the notice from the Outbox, calling only functions that the given contracts version has.
   */
  public static ReplacementNotice read(
      DeployedChain deployment, ContractsVersion version, BigInteger remote) throws IOException {
    // isUnderNotice is true if either chain has announced a replacement, so it is read first. In
    // the opposite order, a local announcement made between the two calls would look like one by
    // the remote chain.
    boolean isUnderNotice =
        version.has(SHARED_NOTICE) && callView(deployment.outbox().isUnderNotice(remote));
    BigInteger ready =
        version.has(NOTICE)
            ? ContractState.replacementOf(deployment.outbox(), remote).readyAt()
            : BigInteger.ZERO;
    long chain = deployment.chain().chainId();
    if (ready.signum() == 0) {
      return new ReplacementNotice(
          chain, remote, Optional.empty(), Optional.empty(), isUnderNotice);
    }
    Optional<BigInteger> lapsesAt =
        version.has(LAPSING_NOTICE)
            ? Optional.of(ready.add(callView(deployment.outbox().REPLACEMENT_SECONDS())))
            : Optional.empty();
    return new ReplacementNotice(chain, remote, Optional.of(ready), lapsesAt, false);
  }

  /**
   * Returns whether this chain has announced a replacement whose deadline has passed at {@code
   * now}, in epoch seconds.
   */
  public boolean isLapsed(BigInteger now) {
    return lapsesAt.filter(last -> now.compareTo(last) > 0).isPresent();
  }

  /**
   * Returns a sentence fragment for the user that says when the announced replacement of the
   * validator set lapsed.
   */
  public String describeLapse() {
    return "the announcement on chain "
        + chain
        + " to replace the validator set of chain "
        + remote
        + " lapsed at "
        + RemoteSetStatus.time(lapsesAt.orElseThrow());
  }

  /**
   * Returns a sentence fragment that tells the user how to withdraw a lapsed announcement, which
   * reopens deposits.
   */
  public String describeWithdrawal() {
    return "deposits stay closed until it is withdrawn, which any account can do with"
        + " `mallard council call Outbox.withdrawReplacement "
        + remote
        + " --at "
        + chain
        + "`";
  }
}
