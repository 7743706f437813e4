package dev.mallard.chain.evm;

import dev.mallard.stake.FaultModel;
import dev.mallard.stake.registry.Registry;
import dev.mallard.stake.registry.RegistryEntry;
import java.util.List;
import org.web3j.abi.FunctionEncoder;
import org.web3j.abi.datatypes.Address;
import org.web3j.abi.datatypes.DynamicArray;
import org.web3j.abi.datatypes.DynamicStruct;
import org.web3j.abi.datatypes.Utf8String;
import org.web3j.abi.datatypes.generated.Uint256;
import org.web3j.abi.datatypes.generated.Uint96;

/** Encodes return values of {@code StakeRegistry.table} with web3j's encoder. */
final class EncodedRegistry {

  private EncodedRegistry() {}

  /** Returns the registry's ABI encoding in hex, without a {@code 0x} prefix. */
  static String encoded(Registry registry) {
    return encoded(registry, registry.entry(0).endpoint());
  }

  /** Returns the registry's ABI encoding in hex, with the first validator's endpoint replaced. */
  static String encoded(Registry registry, String firstEndpoint) {
    List<DynamicStruct> rows =
        registry.entries().stream()
            .map(e -> row(e, e.validator().index() == 0 ? firstEndpoint : e.endpoint()))
            .toList();
    FaultModel faults = registry.table().faultModel();
    return FunctionEncoder.encodeConstructor(
        List.of(
            new DynamicArray<>(DynamicStruct.class, rows),
            new Uint256(faults.u().units()),
            new Uint256(faults.r().units())));
  }

  private static DynamicStruct row(RegistryEntry entry, String endpoint) {
    return new DynamicStruct(
        new Address(entry.validator().key().toHex()),
        new Uint96(entry.validator().stake().units()),
        new Utf8String(endpoint));
  }
}
