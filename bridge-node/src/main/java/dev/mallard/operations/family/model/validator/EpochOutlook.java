package dev.mallard.operations.family.model.validator;

import dev.mallard.stake.BridgeAddress;
import java.math.BigInteger;
import java.time.Duration;
import java.time.Instant;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * A snapshot of a chain's current validator set, and of the changes that the next epoch will bring.
 * Amounts are in the native token's smallest unit.
 *
 * @param epoch the current epoch; 0 before the first epoch
 * @param startedAt when the current epoch began
 * @param now the chain's time, which also advances while the chain produces no block
 * @param obstacle why the epoch cannot end now; empty if it can
 * @param hasStakingModule whether the chain's staking module holds the stake, in which case there
 *     are no bonds
 * @param hasEqualWeights whether nothing is staked and each validator has a weight of 1, as on QBFT
 * @param isConfirmedByAllChains whether all connected chains have adopted the current validator set
 * @param members the current validators, the candidates, and recent validators whose bond is still
 *     held, sorted by key. The list also has the {@code own} key that was passed to {@code
 *     RegistryPort.outlook}
 * @param formerKeys replaced keys that no longer validate, but whose misbehaviour can still get the
 *     owner's bond slashed
 * @param evidence how long a key stays slashable once no connected chain trusts it
 * @param limits the limits on stake; empty on contracts version 1
 * @param omission says which bonds are missing from {@code members}, if there were too many to read
 */
public record EpochOutlook(
    long chain,
    long epoch,
    Instant startedAt,
    Instant now,
    Optional<String> obstacle,
    boolean hasStakingModule,
    boolean hasEqualWeights,
    boolean isConfirmedByAllChains,
    List<Member> members,
    List<Member> formerKeys,
    Duration evidence,
    RegistryTraits traits,
    Optional<StakeLimits> limits,
    Optional<String> omission) {
  public EpochOutlook {
    members = List.copyOf(members);
    formerKeys = List.copyOf(formerKeys);
  }

  /**
   * The state of one bridge key in the StakeRegistry.
   *
   * @param stake the key's stake in the current epoch; 0 if it is not in the set
   * @param stakeBehind the stake that its bond has in the current epoch: {@code stake} or, after a
   *     key rotation in this epoch, the stake of the replaced key
   * @param bonded its bond, also after it has left; with a staking module, the stake that the
   *     registry has recorded
   * @param isListed whether it is a candidate for future epochs
   * @param isSlashed whether it was slashed or tombstoned for attesting to something that the chain
   *     never sent
   * @param isReplacement whether it has replaced another key in this epoch, whose stake it takes
   *     over without a wait
   * @param countsFrom when its most recently bonded stake becomes eligible for a validator set; the
   *     delay gives other validators time to react to new stake
   * @param hasRecentHeartbeat whether its node has sent a heartbeat in the last day
   * @param silentAfter the time after which the next epoch excludes it, unless its node sends a
   *     heartbeat
   * @param isTrusted for a key that has left, whether a connected chain may still trust it
   * @param unbondsAt for a key that has left, when its unbonding period ends; the end moves earlier
   *     once no chain trusts the key
   * @param owner the account that owns the bond, in the chain's notation; empty if the family does
   *     not report it
   */
  public record Member(
      BridgeAddress key,
      BigInteger stake,
      BigInteger stakeBehind,
      BigInteger bonded,
      boolean isListed,
      boolean isSlashed,
      boolean isReplacement,
      Instant countsFrom,
      boolean hasRecentHeartbeat,
      Instant silentAfter,
      boolean isTrusted,
      Optional<Instant> unbondsAt,
      Optional<String> owner) {
    /** Returns whether the key is in the current validator set. */
    public boolean isActive() {
      return stake.signum() > 0;
    }

    /**
     * Returns whether the key is neither a candidate, nor a validator, nor still trusted by a
     * connected chain. The chain's outgoing streams then no longer need its node.
     */
    public boolean hasLeft() {
      return !isListed && !isActive() && !isTrusted;
    }
  }

  /** Returns the total stake of the current validator set. */
  public BigInteger total() {
    return sum(members.stream().map(Member::stake));
  }

  /**
   * Returns whether a member stays for the next epoch: it has neither left, nor gone without a
   * heartbeat for so long that it is excluded.
   */
  public boolean isStaying(Member member) {
    return member.isListed() && (epoch == 0 || !now.isAfter(member.silentAfter()));
  }

  /**
   * Returns the total bond of the staying members. This is the most stake that the next epoch could
   * have if it began now.
   */
  public BigInteger stayingStake() {
    return sum(members.stream().filter(this::isStaying).map(Member::bonded));
  }

  /**
   * Returns the time from which the online validators can end the epoch on their own. The registry
   * stops counting a validator that has sent no heartbeat for too long, so the online validators
   * eventually hold over 2/3 of the counted stake.
   *
   * <p>The result is empty if no wait is needed. It is also empty if waiting cannot help: the
   * contracts have version 1, the online validators hold at most half of the stake, or the counted
   * stake would fall below the registry's minimum total stake.
   */
  public Optional<Instant> endWithoutOfflineValidators() {
    List<Member> listed = members.stream().filter(Member::isListed).toList();
    BigInteger onlineStake =
        sum(listed.stream().filter(Member::hasRecentHeartbeat).map(Member::bonded));
    List<Member> offline =
        listed.stream()
            .filter(member -> !member.hasRecentHeartbeat())
            .sorted(Comparator.comparing(Member::silentAfter))
            .toList();
    BigInteger counted = sum(offline.stream().map(EpochOutlook::retainedStake));
    if (limits.isEmpty() || onlineStake.compareTo(counted) <= 0) {
      return Optional.empty();
    }
    Optional<Instant> time = Optional.empty();
    for (Member member : offline) {
      if (onlineStake.compareTo(counted.shiftLeft(1)) > 0) {
        break;
      }
      counted = counted.subtract(retainedStake(member));
      time = Optional.of(member.silentAfter());
    }
    boolean isEnough = onlineStake.add(counted).compareTo(limits.get().floor()) >= 0;
    return time.filter(end -> isEnough && end.isAfter(now));
  }

  /**
   * Returns the stake that a member without a recent heartbeat keeps in the next epoch. This is the
   * lower of its bond and its current stake, because a top-up takes effect only with a recent
   * heartbeat.
   */
  public static BigInteger retainedStake(Member member) {
    return member.bonded().min(member.stakeBehind());
  }

  private static BigInteger sum(Stream<BigInteger> stakes) {
    return stakes.reduce(BigInteger.ZERO, BigInteger::add);
  }

  /**
   * Returns when a former validator's unbonding period would end if it asked the registry to
   * shorten that period now. Returns empty if no such request would have an effect.
   */
  public Optional<Instant> shortenedUnbonding(Member member) {
    Instant end = now.plus(evidence);
    boolean isPossible =
        traits.shortensUnbondingOnRequest()
            && !member.isTrusted()
            && member.unbondsAt().filter(end::isBefore).isPresent();
    return isPossible ? Optional.of(end) : Optional.empty();
  }

  /** Returns the member with the given key, if there is one. */
  public Optional<Member> member(BridgeAddress key) {
    return members.stream().filter(member -> member.key().equals(key)).findFirst();
  }
}
