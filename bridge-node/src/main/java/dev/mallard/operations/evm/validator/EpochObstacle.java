package dev.mallard.operations.evm.validator;

import dev.mallard.chain.evm.ContractErrors;
import dev.mallard.chain.evm.internal.contracts.StakeRegistryReader;
import dev.mallard.chain.evm.internal.transactions.EncodedCall;
import dev.mallard.contracts.StakeRegistry;
import dev.mallard.operations.evm.client.ChainClient;
import dev.mallard.operations.evm.client.ContractViews;
import dev.mallard.operations.evm.client.RefusedException;
import dev.mallard.operations.family.model.validator.EpochOutlook;
import dev.mallard.operations.family.model.validator.EpochOutlook.Member;
import dev.mallard.stake.BridgeAddress;
import dev.mallard.text.Percent;
import java.io.IOException;
import java.math.BigInteger;
import java.time.Instant;
import java.util.List;
import java.util.Optional;

/**
 * Explains why an epoch cannot end. The registry reverts with {@code NotEnoughAwake} for two
 * causes: validators send no heartbeats, or so much stake is leaving the validator set that the
 * epoch may end only at its maximum length.
 *
 * @param offline the stake of validators that stay, but have no recent heartbeat
 * @param excluded the part of the offline stake that no longer counts, because it has sent no
 *     heartbeat for too long
 * @param latestEnd when the epoch reaches its maximum length, after which it can end although much
 *     stake is leaving
 * @param current the stake of the current validator set, of which explanations give percentages
 */
record EpochObstacle(
    BigInteger offline, BigInteger excluded, Instant latestEnd, BigInteger current) {
  private static final int SELECTOR_BYTES = 4;
  private static final int WORD_BYTES = 32;

  /**
   * Simulates {@code endEpoch}, and returns why it fails, or empty if it would succeed.
   *
   * @param excludesOffline whether this version of the contracts stops counting validators after a
   *     long time without a heartbeat
   */
  static Optional<String> find(
      StakeRegistryReader registry,
      ChainClient chain,
      List<Member> members,
      Instant startedAt,
      Instant now,
      boolean excludesOffline)
      throws IOException {
    String address = registry.contract().toHex();
    try {
      String _ =
          chain.call(
              address,
              EncodedCall.toRegistry(BridgeAddress.fromHex(address), StakeRegistry::endEpoch)
                  .data());
      return Optional.empty();
    } catch (RefusedException refused) {
      byte[] data = refused.revertData();
      if (data.length < SELECTOR_BYTES + 2 * WORD_BYTES
          || !new ContractErrors()
              .nameOf(data)
              .equals(StakeRegistry.NOTENOUGHAWAKE_ERROR.getName())) {
        return Optional.of(String.valueOf(refused.getMessage()));
      }
      List<Member> offline =
          members.stream()
              .filter(member -> member.isListed() && !member.hasRecentHeartbeat())
              .toList();
      List<Member> excluded =
          offline.stream()
              .filter(one -> excludesOffline && now.isAfter(one.silentAfter()))
              .toList();
      Instant latestEnd =
          startedAt.plusSeconds(
              ContractViews.latest(chain).read(registry.epochSecondsMax()).longValueExact());
      return Optional.of(
          new EpochObstacle(
                  retainedStake(offline),
                  retainedStake(excluded),
                  latestEnd,
                  members.stream().map(Member::stake).reduce(BigInteger.ZERO, BigInteger::add))
              .explain(argument(data, 0), argument(data, 1)));
    }
  }

  /** Returns an explanation of the revert {@code NotEnoughAwake(awake, needed)}. */
  String explain(BigInteger awake, BigInteger needed) {
    String threshold = Percent.of(needed, current);
    String share = Percent.of(awake, current);
    String present = share.equals(threshold) ? "just under " + share : share;
    BigInteger neededOfRemaining = needed(awake.add(offline));
    if (needed.compareTo(neededOfRemaining) <= 0) {
      return ("too few validators have sent a heartbeat in the last day: they have " + present)
          + (" of the current stake, and " + threshold + " is needed");
    }
    String leaving =
        ("stake is leaving, and until " + latestEnd + " the next validator set needs " + threshold)
            + (" of the current stake with a heartbeat, but has " + present);
    String silent =
        "; validators with "
            + Percent.of(offline, current)
            + " have sent no heartbeat in the last day";
    if (awake.compareTo(neededOfRemaining) < 0) {
      return leaving + silent + ", which blocks the end of the epoch after that time too";
    }
    return awake.add(offline).compareTo(needed) >= 0
        ? leaving + silent + ": start their nodes, or wait until that time"
        : "too much " + leaving + ": bond more stake, or wait until that time";
  }

  /**
   * Returns how much stake must have a recent heartbeat for {@code endEpoch} to succeed. It must be
   * over half of {@code total}, and over 2/3 of what remains of {@code total} without the
   * validators that are excluded for being offline too long.
   */
  private BigInteger needed(BigInteger total) {
    return moreThanTwoThirds(total.subtract(excluded)).max(moreThanHalf(total));
  }

  private static BigInteger moreThanTwoThirds(BigInteger stake) {
    return stake.shiftLeft(1).divide(BigInteger.valueOf(3)).add(BigInteger.ONE).min(stake);
  }

  private static BigInteger moreThanHalf(BigInteger stake) {
    return stake.shiftRight(1).add(BigInteger.ONE).min(stake);
  }

  private static BigInteger retainedStake(List<Member> members) {
    return members.stream()
        .map(EpochOutlook::retainedStake)
        .reduce(BigInteger.ZERO, BigInteger::add);
  }

  private static BigInteger argument(byte[] data, int index) {
    return new BigInteger(1, data, SELECTOR_BYTES + index * WORD_BYTES, WORD_BYTES);
  }
}
