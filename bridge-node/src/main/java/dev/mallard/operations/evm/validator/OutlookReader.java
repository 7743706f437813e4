package dev.mallard.operations.evm.validator;

import static dev.mallard.chain.evm.ContractsFeature.STAKE_LIMITS;

import dev.mallard.chain.evm.ContractsFeature;
import dev.mallard.chain.evm.ContractsVersion;
import dev.mallard.chain.evm.internal.contracts.OutboxReader;
import dev.mallard.chain.evm.internal.contracts.StakeRegistryReader;
import dev.mallard.chain.model.ValidatorSet;
import dev.mallard.operations.evm.client.ChainClient;
import dev.mallard.operations.evm.client.ChainTime;
import dev.mallard.operations.evm.client.ContractViews;
import dev.mallard.operations.evm.stake.StakeModule;
import dev.mallard.operations.family.model.guide.StakeSource;
import dev.mallard.operations.family.model.validator.EpochOutlook;
import dev.mallard.operations.family.model.validator.EpochOutlook.Member;
import dev.mallard.operations.family.model.validator.RegistryTraits;
import dev.mallard.operations.family.model.validator.StakeLimits;
import dev.mallard.operations.family.model.validator.StakeLimits.Cap;
import dev.mallard.stake.BridgeAddress;
import java.io.IOException;
import java.math.BigInteger;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.TreeSet;

/** Reads an {@link EpochOutlook} from an EVM chain's StakeRegistry. */
public final class OutlookReader {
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

  /** The value that {@code bondRoom} returns if new bonds are not capped. */
  private static final BigInteger UNCAPPED = BigInteger.TWO.pow(96).subtract(BigInteger.ONE);

  /**
   * The upper bound on the period in which the allowance for new bonds recovers. A longer period in
   * the registry is clamped to it, so that the period's end can be represented as a date.
   */
  private static final BigInteger PERIOD_SECONDS_MAX = BigInteger.TWO.pow(40);

  private final ContractViews views;
  private final StakeRegistryReader registry;

  private OutlookReader(ContractViews views, StakeRegistryReader registry) {
    this.views = views;
    this.registry = registry;
  }

  /**
   * Reads the outlook from the chain.
   *
   * @param registry the address of the chain's StakeRegistry
   * @param own a key to include among the members even if the registry does not know it
   */
  public static EpochOutlook read(
      BridgeAddress registry, ChainClient chain, Optional<BridgeAddress> own) throws IOException {
    return new OutlookReader(ContractViews.latest(chain), new StakeRegistryReader(registry))
        .read(own);
  }

  private EpochOutlook read(Optional<BridgeAddress> own) throws IOException {
    ChainClient chain = views.chain();
    BigInteger epoch = views.read(registry.epoch());
    Instant now = time(ChainTime.now(chain)).orElseThrow();
    Map<BridgeAddress, BigInteger> present = table(epoch);
    TreeSet<BridgeAddress> keys = new TreeSet<>(present.keySet());
    own.ifPresent(keys::add);
    keys.addAll(stakes(views.read(registry.candidates())).keySet());
    for (long back = 1; back <= EPOCHS_BACK && back < epoch.longValueExact(); back++) {
      keys.addAll(table(epoch.subtract(BigInteger.valueOf(back))).keySet());
    }
    Rules rules =
        new Rules(
            new OutboxReader(views.read(registry.outbox())),
            epoch,
            now,
            views.read(registry.awakeSeconds()),
            views.read(registry.epochSecondsMin()),
            views.read(registry.silentSeconds()),
            views.read(registry.startOf(BigInteger.ONE)));
    List<Member> members = new ArrayList<>();
    List<Member> formerKeys = new ArrayList<>();
    for (BridgeAddress key : keys) {
      Member member = member(key, present.getOrDefault(key, BigInteger.ZERO), rules);
      if (member.isActive()
          || member.bonded().signum() > 0
          || own.filter(key::equals).isPresent()) {
        members.add(member);
      } else if (!member.isSlashed() && member.unbondsAt().filter(now::isBefore).isPresent()) {
        formerKeys.add(member);
      }
    }
    ContractsVersion version = chain.versionOf(rules.outbox().contract());
    BigInteger total = present.values().stream().reduce(BigInteger.ZERO, BigInteger::add);
    Instant startedAt = time(BigInteger.valueOf(views.read(registry.startOf(epoch)))).orElseThrow();
    Optional<StakeSource> source =
        StakeModule.of(views, registry).map(module -> module.source().kind());
    return new EpochOutlook(
        chain.chainId(),
        epoch.longValueExact(),
        startedAt,
        now,
        EpochObstacle.find(registry, chain, members, startedAt, now, version.has(STAKE_LIMITS)),
        source.isPresent(),
        source
            .filter(kind -> kind == StakeSource.QBFT_CONTRACT || kind == StakeSource.QBFT_HEADERS)
            .isPresent(),
        isConfirmedByAllChains(rules.outbox(), epoch),
        members,
        formerKeys,
        Duration.ofSeconds(views.read(registry.evidenceSeconds()).longValue()),
        new RegistryTraits(
            version.toString(),
            version.weaknesses(),
            chain.currency(),
            version.has(ContractsFeature.RETURNING_BONDS),
            /* shortensUnbondingOnRequest= */ false),
        version.has(STAKE_LIMITS) ? Optional.of(limits(total)) : Optional.empty(),
        Optional.empty());
  }

  private record Rules(
      OutboxReader outbox,
      BigInteger epoch,
      Instant now,
      BigInteger heartbeatSeconds,
      BigInteger epochMin,
      BigInteger silentSeconds,
      long firstEpochAt) {}

  private Member member(BridgeAddress key, BigInteger stake, Rules rules) throws IOException {
    var link = views.read(registry.links(key));
    var node = views.read(registry.nodes(key));
    boolean isListed = link.isListed();
    boolean hasInherited = BigInteger.valueOf(node.inheritedIn()).equals(rules.epoch());
    Optional<Instant> unbondsAt =
        isListed ? Optional.empty() : time(views.read(registry.bondFreeAt(key)));
    return new Member(
        key,
        stake,
        hasInherited ? node.inherited() : stake,
        link.stake(),
        isListed,
        views.read(registry.ownerOf(key)).equals(StakeRegistryReader.NOBODY),
        node.inherited().signum() > 0 && hasInherited,
        time(rules.epochMin().add(BigInteger.valueOf(node.bondedAt()))).orElseThrow(),
        !rules
            .now()
            .isAfter(
                time(rules.heartbeatSeconds().add(BigInteger.valueOf(node.awakeAt())))
                    .orElseThrow()),
        time(rules
                .silentSeconds()
                .add(BigInteger.valueOf(Math.max(node.awakeAt(), rules.firstEpochAt()))))
            .orElseThrow(),
        unbondsAt.filter(rules.now()::isBefore).isPresent()
            && !isConfirmedByAllChains(rules.outbox(), views.read(registry.leftFrom(key))),
        unbondsAt,
        Optional.empty());
  }

  private boolean isConfirmedByAllChains(OutboxReader outbox, BigInteger epoch) throws IOException {
    return views.read(outbox.confirmedAt(epoch)).signum() > 0;
  }

  private Map<BridgeAddress, BigInteger> table(BigInteger epoch) throws IOException {
    return epoch.signum() == 0 ? Map.of() : stakes(views.read(registry.table(epoch)).members());
  }

  private static Map<BridgeAddress, BigInteger> stakes(List<ValidatorSet.Member> validators) {
    Map<BridgeAddress, BigInteger> stakes = new TreeMap<>();
    validators.forEach(validator -> stakes.put(validator.key(), validator.stake()));
    return stakes;
  }

  private static Optional<Instant> time(BigInteger seconds) {
    return seconds.bitLength() > TIME_BITS
        ? Optional.empty()
        : Optional.of(Instant.ofEpochSecond(seconds.longValueExact()));
  }

  /**
   * Reads the limits from the registry.
   *
   * @param total the total stake of the current epoch, in wei
   */
  private StakeLimits limits(BigInteger total) throws IOException {
    BigInteger available = views.read(registry.bondRoom());
    Optional<Cap> cap = Optional.empty();
    if (!available.equals(UNCAPPED) && total.signum() > 0) {
      BigInteger seconds = views.read(registry.growthSeconds()).min(PERIOD_SECONDS_MAX);
      BigInteger parts = views.read(registry.growthParts());
      BigInteger allowance = total.add(parts).subtract(BigInteger.ONE).divide(parts);
      cap =
          Optional.of(new Cap(available, allowance, Duration.ofSeconds(seconds.longValueExact())));
    }
    return new StakeLimits(
        views.read(registry.stakeFloor()), cap, views.read(registry.needsAdmission()));
  }
}
