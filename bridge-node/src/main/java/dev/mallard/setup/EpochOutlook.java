package dev.mallard.setup;

import dev.mallard.chain.evm.RegistryReader;
import dev.mallard.contracts.Outbox;
import dev.mallard.contracts.StakeRegistry;
import dev.mallard.stake.BridgeAddress;
import java.io.IOException;
import java.math.BigInteger;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.TreeSet;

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
 */
public record EpochOutlook(
    long chain,
    long epoch,
    Instant startedAt,
    Instant now,
    Optional<String> obstacle,
    boolean isStakeElsewhere,
    boolean isKnownEverywhere,
    List<Member> members) {
  /** Who was in none of so many epochs has been paid back, or could have been. */
  private static final long EPOCHS_BACK = 30;

  /** What the contract says for a time that is not known yet. */
  private static final int TIME_BITS = 40;

  public EpochOutlook {
    members = List.copyOf(members);
  }

  /**
   * One bridge key.
   *
   * @param stake in the present epoch, in wei; 0 for who is not in it
   * @param bonded wei, also of who has left; or what the registry has noted from a staking module
   * @param isListed whether it will be in the epochs to come
   * @param isSlashed whether its bond is lost, or it is barred: it signed what the chain never sent
   * @param isHeir whether it replaces another key, whose stake it takes over at once
   * @param countsFrom until when others can answer the stake that was bonded last
   * @param isAwake whether its node has said within a day that it runs
   * @param isBelieved of who has left: whether a connected chain may still believe the key
   * @param freeAt of who has left: when the bond is free, or sooner once no chain believes the key
   */
  public record Member(
      BridgeAddress key,
      BigInteger stake,
      BigInteger bonded,
      boolean isListed,
      boolean isSlashed,
      boolean isHeir,
      Instant countsFrom,
      boolean isAwake,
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
    StakeRegistry contract = ChainContracts.registry(registry, chain);
    BigInteger epoch = ChainContracts.ask(contract.epoch());
    Instant now = time(ChainTime.now(chain)).orElseThrow();
    Map<BridgeAddress, BigInteger> present = table(contract, epoch);
    TreeSet<BridgeAddress> keys = new TreeSet<>(present.keySet());
    own.ifPresent(keys::add);
    keys.addAll(stakes(ChainContracts.ask(contract.candidates())).keySet());
    for (long back = 1; back <= EPOCHS_BACK && back < epoch.longValueExact(); back++) {
      keys.addAll(table(contract, epoch.subtract(BigInteger.valueOf(back))).keySet());
    }
    Rules rules =
        new Rules(
            ChainContracts.outbox(ChainContracts.ask(contract.outbox()), chain),
            epoch,
            now,
            ChainContracts.ask(contract.AWAKE_SECONDS()),
            ChainContracts.ask(contract.epochSecondsMin()));
    List<Member> members = new ArrayList<>();
    for (BridgeAddress key : keys) {
      Member member = member(contract, key, present.getOrDefault(key, BigInteger.ZERO), rules);
      if (member.isActive()
          || member.bonded().signum() > 0
          || own.filter(key::equals).isPresent()) {
        members.add(member);
      }
    }
    return new EpochOutlook(
        chain.chainId(),
        epoch.longValueExact(),
        time(ChainContracts.ask(contract.epochs(epoch)).component2()).orElseThrow(),
        now,
        chain.refusal(registry.toHex(), contract.endEpoch().encodeFunctionCall()),
        ChainContracts.isSomewhere(ChainContracts.ask(contract.stakeModule())),
        isKnownEverywhere(rules.outbox(), epoch),
        members);
  }

  private record Rules(
      Outbox outbox, BigInteger epoch, Instant now, BigInteger awake, BigInteger epochMin) {}

  private static Member member(
      StakeRegistry contract, BridgeAddress key, BigInteger stake, Rules rules) throws IOException {
    var link = ChainContracts.ask(contract.links(key.toHex()));
    var node = ChainContracts.ask(contract.nodes(key.toHex()));
    boolean isListed = ChainContracts.isSomewhere(link.component1());
    Optional<Instant> freeAt =
        isListed ? Optional.empty() : time(ChainContracts.ask(contract.bondFreeAt(key.toHex())));
    return new Member(
        key,
        stake,
        link.component2(),
        isListed,
        BridgeAddress.fromHex(ChainContracts.ask(contract.ownerOf(key.toHex())))
            .equals(RegistryReader.NOBODY),
        node.component4().signum() > 0 && node.component3().equals(rules.epoch()),
        time(node.component2().add(rules.epochMin())).orElseThrow(),
        !rules.now().isAfter(time(node.component1().add(rules.awake())).orElseThrow()),
        freeAt.filter(rules.now()::isBefore).isPresent()
            && !isKnownEverywhere(
                rules.outbox(), ChainContracts.ask(contract.leftFrom(key.toHex()))),
        freeAt);
  }

  private static boolean isKnownEverywhere(Outbox outbox, BigInteger epoch) throws IOException {
    return ChainContracts.ask(outbox.confirmedAt(epoch)).signum() > 0;
  }

  private static Map<BridgeAddress, BigInteger> table(StakeRegistry contract, BigInteger epoch)
      throws IOException {
    return epoch.signum() == 0
        ? Map.of()
        : stakes(ChainContracts.ask(contract.table(epoch)).component1());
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
    return members.stream().map(Member::stake).reduce(BigInteger.ZERO, BigInteger::add);
  }

  /** One of the members. */
  public Optional<Member> member(BridgeAddress key) {
    return members.stream().filter(member -> member.key().equals(key)).findFirst();
  }
}
