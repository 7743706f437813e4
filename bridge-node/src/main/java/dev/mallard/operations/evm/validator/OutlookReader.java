package dev.mallard.operations.evm.validator;

import static dev.mallard.chain.evm.ContractsFeature.STAKE_LIMITS;
import static dev.mallard.operations.evm.client.ContractViews.callAddressView;
import static dev.mallard.operations.evm.client.ContractViews.callView;
import static dev.mallard.operations.evm.client.ContractViews.isNonZero;

import dev.mallard.chain.evm.ContractsFeature;
import dev.mallard.chain.evm.ContractsVersion;
import dev.mallard.chain.evm.RegistryReader;
import dev.mallard.contracts.Outbox;
import dev.mallard.contracts.StakeRegistry;
import dev.mallard.operations.evm.client.ChainClient;
import dev.mallard.operations.evm.client.ChainTime;
import dev.mallard.operations.evm.client.ContractState;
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

  private OutlookReader() {}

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
            ContractState.epochOf(contract, BigInteger.ONE).startedAt());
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
    Instant startedAt = time(ContractState.epochOf(contract, epoch).startedAt()).orElseThrow();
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
        new RegistryTraits(
            version.toString(),
            version.weaknesses(),
            chain.currency(),
            version.has(ContractsFeature.RETURNING_BONDS),
            /* shortensUnbondingOnRequest= */ false),
        version.has(STAKE_LIMITS) ? Optional.of(limits(contract, total)) : Optional.empty(),
        Optional.empty());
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
    var link = ContractState.linkOf(contract, key.toHex());
    var node = ContractState.nodeOf(contract, key.toHex());
    boolean isListed = isNonZero(link.next());
    Optional<Instant> unbondsAt =
        isListed ? Optional.empty() : time(callView(contract.bondFreeAt(key.toHex())));
    return new Member(
        key,
        stake,
        node.inheritedIn().equals(rules.epoch()) ? node.inherited() : stake,
        link.stake(),
        isListed,
        callAddressView(contract.ownerOf(key.toHex())).equals(RegistryReader.NOBODY),
        node.inherited().signum() > 0 && node.inheritedIn().equals(rules.epoch()),
        time(node.bondedAt().add(rules.epochMin())).orElseThrow(),
        !rules.now().isAfter(time(node.awakeAt().add(rules.heartbeatSeconds())).orElseThrow()),
        time(node.awakeAt().max(rules.firstEpochAt()).add(rules.silentSeconds())).orElseThrow(),
        unbondsAt.filter(rules.now()::isBefore).isPresent()
            && !isConfirmedByAllChains(rules.outbox(), callView(contract.leftFrom(key.toHex()))),
        unbondsAt,
        Optional.empty());
  }

  private static boolean isConfirmedByAllChains(Outbox outbox, BigInteger epoch)
      throws IOException {
    return callView(outbox.confirmedAt(epoch)).signum() > 0;
  }

  private static Map<BridgeAddress, BigInteger> table(StakeRegistry contract, BigInteger epoch)
      throws IOException {
    return epoch.signum() == 0
        ? Map.of()
        : stakes(ContractState.tableOf(contract, epoch).validators());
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

  /**
   * Reads the limits from the registry.
   *
   * @param total the total stake of the current epoch, in wei
   */
  private static StakeLimits limits(StakeRegistry registry, BigInteger total) throws IOException {
    BigInteger available = callView(registry.bondRoom());
    Optional<Cap> cap = Optional.empty();
    if (!available.equals(UNCAPPED) && total.signum() > 0) {
      BigInteger seconds = callView(registry.growthSeconds()).min(PERIOD_SECONDS_MAX);
      BigInteger parts = callView(registry.GROWTH_PARTS());
      BigInteger allowance = total.add(parts).subtract(BigInteger.ONE).divide(parts);
      cap =
          Optional.of(new Cap(available, allowance, Duration.ofSeconds(seconds.longValueExact())));
    }
    return new StakeLimits(
        callView(registry.stakeFloor()), cap, callView(registry.needsAdmission()));
  }
}
