package dev.mallard.chain.evm.internal.abi;

import dev.mallard.chain.evm.internal.rpc.AbiReader;
import dev.mallard.chain.evm.internal.rpc.EndpointFaultException;
import dev.mallard.stake.BridgeAddress;
import dev.mallard.stake.FaultModel;
import dev.mallard.stake.Stake;
import dev.mallard.stake.StakeTable;
import dev.mallard.stake.Validator;
import dev.mallard.stake.registry.Endpoint;
import dev.mallard.stake.registry.RegistryEntry;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;

/**
 * The decoded result of {@code StakeRegistry.table(uint64)}: {@code (Validator[] validators,
 * uint256 u, uint256 r)} with {@code Validator(address bridgeKey, uint96 stake, string endpoint)}.
 *
 * @param entries the validators in the contract's order, which is ascending by bridge key
 */
public record RegistryTableResponse(List<RegistryEntry> entries, FaultModel faultModel) {

  private static final int STAKE_BITS = 96;

  public static RegistryTableResponse decode(AbiReader response) throws EndpointFaultException {
    List<AbiReader> validators = response.tuples(0);
    Stake u = new Stake(response.unsigned(1, Stake.STAKE_BITS_MAX));
    Stake r = new Stake(response.unsigned(2, Stake.STAKE_BITS_MAX));
    if (validators.size() > StakeTable.VALIDATORS_MAX) {
      throw new EndpointFaultException(
          validators.size() + " validators, more than " + StakeTable.VALIDATORS_MAX);
    }
    if (r.compareTo(u) > 0) {
      throw new EndpointFaultException("u = " + u + " is below r = " + r);
    }
    List<RegistryEntry> entries = new ArrayList<>(validators.size());
    for (AbiReader validator : validators) {
      entries.add(entry(entries.size(), validator));
    }
    return new RegistryTableResponse(entries, new FaultModel(u, r));
  }

  private static RegistryEntry entry(int index, AbiReader tuple) throws EndpointFaultException {
    BridgeAddress key = tuple.address(0);
    if (key.equals(BridgeAddress.ZERO)) {
      throw new EndpointFaultException("validator " + index + " has the zero address as its key");
    }
    Stake stake = new Stake(tuple.unsigned(1, STAKE_BITS));
    return new RegistryEntry(new Validator(index, key, stake), endpoint(tuple.dynamicBytes(2)));
  }

  /**
   * Parses a validator's network address. Returns an empty string if it is invalid: each validator
   * registers its own address, and one bad address must not make the whole validator set
   * unreadable.
   */
  private static String endpoint(byte[] bytes) {
    if (bytes.length > Endpoint.ENDPOINT_CHARS_MAX) {
      return "";
    }
    return Endpoint.parse(new String(bytes, StandardCharsets.US_ASCII))
        .map(Endpoint::toString)
        .orElse("");
  }
}
