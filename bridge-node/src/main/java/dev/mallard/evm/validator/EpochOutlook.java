package dev.mallard.evm.validator;

import static dev.mallard.chain.evm.ContractsFeature.STAKE_LIMITS;
import static dev.mallard.evm.client.ContractViews.callAddressView;
import static dev.mallard.evm.client.ContractViews.callView;
import static dev.mallard.evm.client.ContractViews.isNonZero;

import dev.mallard.chain.evm.ContractsVersion;
import dev.mallard.chain.evm.RegistryReader;
import dev.mallard.contracts.Outbox;
import dev.mallard.contracts.StakeRegistry;
import dev.mallard.evm.client.ChainClient;
import dev.mallard.evm.client.ChainTime;
import dev.mallard.evm.stake.StakeModule;
import dev.mallard.guide.StakeSource;
import dev.mallard.stake.BridgeAddress;
import java.io.IOException;
import java.math.BigInteger;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.stream.Stream;

/**
 * A snapshot of a chain's current validator set, and of the changes that the next epoch will bring.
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
 *     held, sorted by key. The list also has the {@code own} key that was passed to {@link #read}
 * @param formerKeys replaced keys that no longer validate, but whose misbehaviour can still get the
 *     owner's bond slashed
 * @param evidence how long a key stays slashable once no connected chain trusts it
 * @param limits the limits on stake; empty on contracts version 1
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
    ContractsVersion version,
    Optional<StakeLimits> limits) {
  /**
   * The number of past epochs whose validator sets are searched for former validators. A key that
   * left earlier is assumed to be past its unbonding period.
   */
  private static final long EPOCHS_BACK = 30;

  /**
   * The maximum bit length of a real timestamp. The contract returns a larger number for a time
   * that is not known yet.
   */
  private static final int TIME_BITS = 40;

  public EpochOutlook {
    members = List.copyOf(members);
    formerKeys = List.copyOf(formerKeys);
  }

  /**
   * The state of one bridge key in the StakeRegistry.
   *
   * @param stake the key's stake in the current epoch, in wei; 0 if it is not in the set
   * @param stakeBehind the stake that its bond has in the current epoch: {@code stake} or, after a
   *     key rotation in this epoch, the stake of the replaced key
   * @param bonded its bond in wei, also after it has left; with a staking module, the stake that
   *     the registry has recorded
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
      Optional<Instant> unbondsAt) {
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

  /**
   * Reads the outlook from the chain.
   *
   * @param registry the address of the chain's StakeRegistry
   * @param own a key to include among the members even if the registry does not know it
   */
  public static EpochOutlook read(
      BridgeAddress registry, ChainClient chain, Optional<BridgeAddress> own) throws IOException {
    StakeRegistry contract = chain.load(StakeRegistry::load, registry.toHex());
    BigInteger epoch = callView(contract.epoch());
    Instant now = time(ChainTime.now(chain)).orElseThrow();
    Map<BridgeAddress, BigInteger> present = table(contract, epoch);
    TreeSet<BridgeAddress> keys = new TreeSet<>(present.keySet());
    own.ifPresent(keys::add);
    keys.addAll(stakes(callView(contract.candidates())).keySet());
    for (long back = 1; back <= EPOCHS_BACK && back < epoch.longValueExact(); back++) {
      keys.addAll(table(contract, epoch.subtract(BigInteger.valueOf(back))).keySet());
    }
    Rules rules =
        new Rules(
            chain.load(Outbox::load, callView(contract.outbox())),
            epoch,
            now,
            callView(contract.AWAKE_SECONDS()),
            callView(contract.epochSecondsMin()),
            callView(contract.SILENT_SECONDS()),
            callView(contract.epochs(BigInteger.ONE)).component2());
    List<Member> members = new ArrayList<>();
    List<Member> formerKeys = new ArrayList<>();
    for (BridgeAddress key : keys) {
      Member member = member(contract, key, present.getOrDefault(key, BigInteger.ZERO), rules);
      if (member.isActive()
          || member.bonded().signum() > 0
          || own.filter(key::equals).isPresent()) {
        members.add(member);
      } else if (!member.isSlashed() && member.unbondsAt().filter(now::isBefore).isPresent()) {
        formerKeys.add(member);
      }
    }
    ContractsVersion version =
        ContractsVersion.read(chain.web3j(), rules.outbox().getContractAddress());
    BigInteger total = present.values().stream().reduce(BigInteger.ZERO, BigInteger::add);
    Instant startedAt = time(callView(contract.epochs(epoch)).component2()).orElseThrow();
    Optional<StakeSource> source =
        StakeModule.of(chain, contract).map(module -> module.source().kind());
    return new EpochOutlook(
        chain.chainId(),
        epoch.longValueExact(),
        startedAt,
        now,
        EpochObstacle.find(contract, chain, members, startedAt, now, version.has(STAKE_LIMITS)),
        source.isPresent(),
        source
            .filter(kind -> kind == StakeSource.QBFT_CONTRACT || kind == StakeSource.QBFT_HEADERS)
            .isPresent(),
        isConfirmedByAllChains(rules.outbox(), epoch),
        members,
        formerKeys,
        Duration.ofSeconds(callView(contract.evidenceSeconds()).longValue()),
        version,
        version.has(STAKE_LIMITS)
            ? Optional.of(StakeLimits.read(contract, total))
            : Optional.empty());
  }

  private record Rules(
      Outbox outbox,
      BigInteger epoch,
      Instant now,
      BigInteger heartbeatSeconds,
      BigInteger epochMin,
      BigInteger silentSeconds,
      BigInteger firstEpochAt) {}

  private static Member member(
      StakeRegistry contract, BridgeAddress key, BigInteger stake, Rules rules) throws IOException {
    var link = callView(contract.links(key.toHex()));
    var node = callView(contract.nodes(key.toHex()));
    boolean isListed = isNonZero(link.component1());
    Optional<Instant> unbondsAt =
        isListed ? Optional.empty() : time(callView(contract.bondFreeAt(key.toHex())));
    return new Member(
        key,
        stake,
        node.component3().equals(rules.epoch()) ? node.component4() : stake,
        link.component2(),
        isListed,
        callAddressView(contract.ownerOf(key.toHex())).equals(RegistryReader.NOBODY),
        node.component4().signum() > 0 && node.component3().equals(rules.epoch()),
        time(node.component2().add(rules.epochMin())).orElseThrow(),
        !rules.now().isAfter(time(node.component1().add(rules.heartbeatSeconds())).orElseThrow()),
        time(node.component1().max(rules.firstEpochAt()).add(rules.silentSeconds())).orElseThrow(),
        unbondsAt.filter(rules.now()::isBefore).isPresent()
            && !isConfirmedByAllChains(rules.outbox(), callView(contract.leftFrom(key.toHex()))),
        unbondsAt);
  }

  private static boolean isConfirmedByAllChains(Outbox outbox, BigInteger epoch)
      throws IOException {
    return callView(outbox.confirmedAt(epoch)).signum() > 0;
  }

  private static Map<BridgeAddress, BigInteger> table(StakeRegistry contract, BigInteger epoch)
      throws IOException {
    return epoch.signum() == 0 ? Map.of() : stakes(callView(contract.table(epoch)).component1());
  }

  private static Map<BridgeAddress, BigInteger> stakes(List<?> validators) {
    Map<BridgeAddress, BigInteger> stakes = new TreeMap<>();
    for (Object each : validators) {
      StakeRegistry.Validator validator = (StakeRegistry.Validator) each;
      stakes.put(BridgeAddress.fromHex(validator.bridgeKey), validator.stake);
    }
    return stakes;
  }

  private static Optional<Instant> time(BigInteger seconds) {
    return seconds.bitLength() > TIME_BITS
        ? Optional.empty()
        : Optional.of(Instant.ofEpochSecond(seconds.longValueExact()));
  }

  /** Returns the total stake of the current validator set, in wei. */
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
   * Returns the total bond of the staying members, in wei. This is the most stake that the next
   * epoch could have if it began now.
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
  static BigInteger retainedStake(Member member) {
    return member.bonded().min(member.stakeBehind());
  }

  private static BigInteger sum(Stream<BigInteger> stakes) {
    return stakes.reduce(BigInteger.ZERO, BigInteger::add);
  }

  /** Returns the member with the given key, if there is one. */
  public Optional<Member> member(BridgeAddress key) {
    return members.stream().filter(member -> member.key().equals(key)).findFirst();
  }
}
