package dev.mallard.testnet.scenarios.epochs;

import dev.mallard.stake.BridgeAddress;
import dev.mallard.testnet.harness.state.NetworkState.Node;
import dev.mallard.testnet.harness.state.NetworkState.Side;
import dev.mallard.text.Percent;
import java.io.IOException;
import java.math.BigInteger;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/**
 * Reads the history of one chain's epochs from its StakeRegistry and from the other chains'
 * Inboxes.
 */
public final class EpochRecords implements AutoCloseable {
  private final Side side;
  private final EpochLog local;
  private final List<RemoteChain> others = new ArrayList<>();
  private final Map<BridgeAddress, String> names = new HashMap<>();

  /** A connected chain, which must adopt each new validator set. */
  private record RemoteChain(long id, EpochLog log) {}

  /**
   * Opens connections to the given chains.
   *
   * @param side the chain whose epochs are read
   * @param others the chains that are connected to it
   */
  public EpochRecords(Side side, List<Side> others) throws IOException {
    this.side = side;
    this.local = EpochLog.open(side);
    for (Side other : others) {
      this.others.add(new RemoteChain(other.chainId(), EpochLog.open(other)));
    }
    for (Node node : side.nodes()) {
      names.put(BridgeAddress.fromHex(node.key()), node.name());
    }
  }

  /** Returns the chain's current epoch. */
  public long newest() throws IOException {
    return local.newest();
  }

  /**
   * Returns the ids of the chains whose Inboxes have not yet accepted the given epoch's validator
   * set.
   */
  public List<Long> chainsBehind(long epoch) throws IOException {
    List<Long> behind = new ArrayList<>();
    for (RemoteChain other : others) {
      if (other.log().trusted(side.id()) < epoch) {
        behind.add(other.id());
      }
    }
    return behind;
  }

  /**
   * Reads the record of an epoch, whose validator set all other chains' Inboxes must already have
   * accepted.
   */
  public EpochChange read(long epoch) throws IOException {
    EpochLog.Inclusion begun = local.begun(epoch);
    List<EpochChange.Adoption> adoptions = new ArrayList<>();
    for (RemoteChain other : others) {
      EpochLog.Inclusion adopted = other.log().adopted(side.id(), epoch);
      adoptions.add(
          new EpochChange.Adoption(
              other.id(), Math.max(0, adopted.seconds() - begun.seconds()), adopted.gas()));
    }
    return new EpochChange(
        side.chainId(),
        epoch,
        begun.gas(),
        changes(local.table(epoch - 1), local.table(epoch)),
        adoptions);
  }

  private List<String> changes(
      Map<BridgeAddress, BigInteger> old, Map<BridgeAddress, BigInteger> now) throws IOException {
    Map<BridgeAddress, BridgeAddress> replaced = new HashMap<>();
    for (BridgeAddress key : old.keySet()) {
      if (!now.containsKey(key)) {
        local.successor(key).filter(now::containsKey).ifPresent(next -> replaced.put(next, key));
      }
    }
    List<String> changes = new ArrayList<>();
    now.forEach((key, stake) -> {
      Optional<BigInteger> oldStake = Optional.ofNullable(old.get(key));
      if (oldStake.isEmpty()) {
        Optional<BridgeAddress> before = Optional.ofNullable(replaced.get(key));
        changes.add(
            name(key)
                + before.map(former -> " replaced " + name(former)).orElse(" joined")
                + " with stake "
                + share(stake, now));
      } else if (!oldStake.get().equals(stake)) {
        changes.add(
            name(key)
                + " changed its stake from "
                + share(oldStake.get(), old)
                + " to "
                + share(stake, now));
      }
    });
    old.keySet().stream()
        .filter(key -> !now.containsKey(key) && !replaced.containsValue(key))
        .forEach(key -> changes.add(name(key) + " left"));
    return changes.isEmpty() ? List.of("no change") : changes;
  }

  private static String share(BigInteger stake, Map<BridgeAddress, BigInteger> set) {
    return Percent.of(stake, set.values().stream().reduce(BigInteger.ZERO, BigInteger::add));
  }

  private String name(BridgeAddress key) {
    return names.getOrDefault(key, key.toHex());
  }

  @Override
  public void close() {
    local.close();
    others.forEach(other -> other.log().close());
  }
}
