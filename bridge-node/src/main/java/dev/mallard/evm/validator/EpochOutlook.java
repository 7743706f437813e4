package dev.mallard.evm.validator;

import static dev.mallard.chain.evm.ContractsFeature.STAKE_LIMITS;
import static dev.mallard.evm.client.ContractViews.ask;
import static dev.mallard.evm.client.ContractViews.askAddress;
import static dev.mallard.evm.client.ContractViews.isNonZero;

import dev.mallard.chain.evm.ContractsVersion;
import dev.mallard.chain.evm.RegistryReader;
import dev.mallard.contracts.Outbox;
import dev.mallard.contracts.StakeRegistry;
import dev.mallard.evm.client.ChainClient;
import dev.mallard.evm.client.ChainTime;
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
 * Who validates on a chain now, and what the next epoch changes.
 *
 * @param epoch 0 before the first one
 * @param startedAt when it began
 * @param now the chain's time, which also advances while it produces no block
 * @param obstacle why the epoch can't end now, in words; empty if it can
 * @param isStakeElsewhere whether a staking module of the chain holds the stake: then there are no
 *     bonds
 * @param isKnownEverywhere whether all connected chains have taken up its validators
 * @param members who validates, who will, and whose bond is still held; by key
 * @param formerKeys replaced keys that no longer validate, but can still get their bond slashed
 * @param evidence how long a key stays liable once no connected chain trusts it
 * @param limits empty on contracts version 1
 */
public record EpochOutlook(
    long chain,
    long epoch,
    Instant startedAt,
    Instant now,
    Optional<String> obstacle,
    boolean isStakeElsewhere,
    boolean isKnownEverywhere,
    List<Member> members,
    List<Member> formerKeys,
    Duration evidence,
    ContractsVersion version,
    Optional<StakeLimits> limits) {
  /** Who was in none of so many epochs has been paid back, or could have been. */
  private static final long EPOCHS_BACK = 30;

  /** What the contract says for a time that is not known yet. */
  private static final int TIME_BITS = 40;

  public EpochOutlook {
    members = List.copyOf(members);
    formerKeys = List.copyOf(formerKeys);
  }

  /**
   * One bridge key.
   *
   * @param stake in the present epoch, in wei; 0 for who is not in it
   * @param stakeBehind the same for its bond, which may be there with the key that it replaces
   * @param bonded wei, also of who has left; or what the registry has noted from a staking module
   * @param isListed whether it will be in the epochs to come
   * @param isSlashed whether its bond is lost, or it is barred: it signed what the chain never sent
   * @param isHeir whether it replaces another key, whose stake it takes over at once
   * @param countsFrom until when others can answer the stake that was bonded last
   * @param isAwake whether its node has said within a day that it runs
   * @param silentAfter when the next epoch leaves it out, unless its node says that it runs
   * @param isBelieved of who has left: whether a connected chain may still believe the key
   * @param freeAt of who has left: when the bond is free, or sooner once no chain believes the key
   */
  public record Member(
      BridgeAddress key,
      BigInteger stake,
      BigInteger stakeBehind,
      BigInteger bonded,
      boolean isListed,
      boolean isSlashed,
      boolean isHeir,
      Instant countsFrom,
      boolean isAwake,
      Instant silentAfter,
      boolean isBelieved,
      Optional<Instant> freeAt) {
    /** Whether it is in the present epoch. */
    public boolean isActive() {
      return stake.signum() > 0;
    }

    /** Whether nobody needs its node any more for what the chain itself sends. */
    public boolean hasLeft() {
      return !isListed && !isActive() && !isBelieved;
    }
  }

  /**
   * Asks the chain.
   *
   * @param registry its StakeRegistry
   * @param own a key that is told of in any case
   */
  public static EpochOutlook read(
      BridgeAddress registry, ChainClient chain, Optional<BridgeAddress> own) throws IOException {
    StakeRegistry contract = chain.load(StakeRegistry::load, registry.toHex());
    BigInteger epoch = ask(contract.epoch());
    Instant now = time(ChainTime.now(chain)).orElseThrow();
    Map<BridgeAddress, BigInteger> present = table(contract, epoch);
    TreeSet<BridgeAddress> keys = new TreeSet<>(present.keySet());
    own.ifPresent(keys::add);
    keys.addAll(stakes(ask(contract.candidates())).keySet());
    for (long back = 1; back <= EPOCHS_BACK && back < epoch.longValueExact(); back++) {
      keys.addAll(table(contract, epoch.subtract(BigInteger.valueOf(back))).keySet());
    }
    Rules rules =
        new Rules(
            chain.load(Outbox::load, ask(contract.outbox())),
            epoch,
            now,
            ask(contract.AWAKE_SECONDS()),
            ask(contract.epochSecondsMin()),
            ask(contract.SILENT_SECONDS()),
            ask(contract.epochs(BigInteger.ONE)).component2());
    List<Member> members = new ArrayList<>();
    List<Member> formerKeys = new ArrayList<>();
    for (BridgeAddress key : keys) {
      Member member = member(contract, key, present.getOrDefault(key, BigInteger.ZERO), rules);
      if (member.isActive()
          || member.bonded().signum() > 0
          || own.filter(key::equals).isPresent()) {
        members.add(member);
      } else if (!member.isSlashed() && member.freeAt().filter(now::isBefore).isPresent()) {
        formerKeys.add(member);
      }
    }
    ContractsVersion version =
        ContractsVersion.read(chain.web3j(), rules.outbox().getContractAddress());
    BigInteger total = present.values().stream().reduce(BigInteger.ZERO, BigInteger::add);
    Instant startedAt = time(ask(contract.epochs(epoch)).component2()).orElseThrow();
    return new EpochOutlook(
        chain.chainId(),
        epoch.longValueExact(),
        startedAt,
        now,
        EpochObstacle.find(contract, chain, members, startedAt, now, version.has(STAKE_LIMITS)),
        isNonZero(ask(contract.stakeModule())),
        isKnownEverywhere(rules.outbox(), epoch),
        members,
        formerKeys,
        Duration.ofSeconds(ask(contract.evidenceSeconds()).longValue()),
        version,
        version.has(STAKE_LIMITS)
            ? Optional.of(StakeLimits.read(contract, total))
            : Optional.empty());
  }

  private record Rules(
      Outbox outbox,
      BigInteger epoch,
      Instant now,
      BigInteger awake,
      BigInteger epochMin,
      BigInteger silent,
      BigInteger firstEpochAt) {}

  private static Member member(
      StakeRegistry contract, BridgeAddress key, BigInteger stake, Rules rules) throws IOException {
    var link = ask(contract.links(key.toHex()));
    var node = ask(contract.nodes(key.toHex()));
    boolean isListed = isNonZero(link.component1());
    Optional<Instant> freeAt =
        isListed ? Optional.empty() : time(ask(contract.bondFreeAt(key.toHex())));
    return new Member(
        key,
        stake,
        node.component3().equals(rules.epoch()) ? node.component4() : stake,
        link.component2(),
        isListed,
        askAddress(contract.ownerOf(key.toHex())).equals(RegistryReader.NOBODY),
        node.component4().signum() > 0 && node.component3().equals(rules.epoch()),
        time(node.component2().add(rules.epochMin())).orElseThrow(),
        !rules.now().isAfter(time(node.component1().add(rules.awake())).orElseThrow()),
        time(node.component1().max(rules.firstEpochAt()).add(rules.silent())).orElseThrow(),
        freeAt.filter(rules.now()::isBefore).isPresent()
            && !isKnownEverywhere(rules.outbox(), ask(contract.leftFrom(key.toHex()))),
        freeAt);
  }

  private static boolean isKnownEverywhere(Outbox outbox, BigInteger epoch) throws IOException {
    return ask(outbox.confirmedAt(epoch)).signum() > 0;
  }

  private static Map<BridgeAddress, BigInteger> table(StakeRegistry contract, BigInteger epoch)
      throws IOException {
    return epoch.signum() == 0 ? Map.of() : stakes(ask(contract.table(epoch)).component1());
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

  /** What all in the present epoch have together, in wei. */
  public BigInteger total() {
    return sum(members.stream().map(Member::stake));
  }

  /** Whether a member has neither left nor been silent for so long that it is left out. */
  public boolean isStaying(Member member) {
    return member.isListed() && (epoch == 0 || !now.isAfter(member.silentAfter()));
  }

  /** What those who stay have bonded together, in wei: the most that the next epoch can have. */
  public BigInteger stayingStake() {
    return sum(members.stream().filter(this::isStaying).map(Member::bonded));
  }

  /**
   * When enough of the silent validators stop counting for the others to end the epoch. Empty if no
   * wait is needed, or if waiting cannot help: on contracts version 1, and where the validators
   * with a heartbeat have at most half of the stake, or less than the floor.
   */
  public Optional<Instant> endWithoutSilent() {
    List<Member> listed = members.stream().filter(Member::isListed).toList();
    BigInteger awake = sum(listed.stream().filter(Member::isAwake).map(Member::bonded));
    List<Member> asleep =
        listed.stream()
            .filter(member -> !member.isAwake())
            .sorted(Comparator.comparing(Member::silentAfter))
            .toList();
    BigInteger counted = sum(asleep.stream().map(EpochOutlook::kept));
    if (limits.isEmpty() || awake.compareTo(counted) <= 0) {
      return Optional.empty();
    }
    Optional<Instant> time = Optional.empty();
    for (Member member : asleep) {
      if (awake.compareTo(counted.shiftLeft(1)) > 0) {
        break;
      }
      counted = counted.subtract(kept(member));
      time = Optional.of(member.silentAfter());
    }
    boolean isEnough = awake.add(counted).compareTo(limits.get().floor()) >= 0;
    return time.filter(end -> isEnough && end.isAfter(now));
  }

  /** A validator without a recent heartbeat gains no stake. */
  static BigInteger kept(Member member) {
    return member.bonded().min(member.stakeBehind());
  }

  private static BigInteger sum(Stream<BigInteger> stakes) {
    return stakes.reduce(BigInteger.ZERO, BigInteger::add);
  }

  /** One of the members. */
  public Optional<Member> member(BridgeAddress key) {
    return members.stream().filter(member -> member.key().equals(key)).findFirst();
  }
}
