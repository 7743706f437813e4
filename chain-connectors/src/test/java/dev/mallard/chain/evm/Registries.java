package dev.mallard.chain.evm;

import dev.mallard.stake.BridgeAddress;
import dev.mallard.stake.Epoch;
import dev.mallard.stake.FaultModel;
import dev.mallard.stake.RsmId;
import dev.mallard.stake.Stake;
import dev.mallard.stake.Validator;
import dev.mallard.stake.registry.Registry;
import dev.mallard.stake.registry.RegistryEntry;
import java.math.BigInteger;
import java.util.List;
import java.util.stream.IntStream;

/** Builds registries for tests. Each validator's key and endpoint are derived from its index. */
final class Registries {

  private Registries() {}

  static Registry bft(long... stakes) {
    return bft(IntStream.range(0, stakes.length).mapToObj(i -> Stake.of(stakes[i])).toList());
  }

  static Registry bft(List<Stake> stakes) {
    BigInteger total = stakes.stream().map(Stake::units).reduce(BigInteger.ZERO, BigInteger::add);
    return of(stakes, FaultModel.bft(new Stake(total)));
  }

  static Registry of(List<Stake> stakes, FaultModel faultModel) {
    List<RegistryEntry> entries =
        IntStream.range(0, stakes.size()).mapToObj(i -> entry(i, stakes.get(i))).toList();
    return Registry.of(new RsmId(31337), new Epoch(3), entries, faultModel);
  }

  static RegistryEntry entry(int index, Stake stake) {
    return new RegistryEntry(
        new Validator(index, key(index), stake), "127.0.0.1:" + (7000 + index));
  }

  static BridgeAddress key(int index) {
    return BridgeAddress.fromHex(String.format(java.util.Locale.ROOT, "0x%040x", index + 1));
  }
}
