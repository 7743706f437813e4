package dev.mallard.chain.algorand.internal.registry;

import dev.mallard.chain.ChainUnavailableException;
import dev.mallard.chain.FailureKind;
import dev.mallard.chain.ValidatorList;
import dev.mallard.chain.algorand.internal.contracts.BridgeReader;
import dev.mallard.chain.algorand.internal.contracts.model.Bond;
import dev.mallard.chain.algorand.internal.contracts.model.RegistryState;
import dev.mallard.chain.algorand.internal.contracts.model.ShortAddresses;
import dev.mallard.chain.algorand.internal.contracts.model.StoredTable;
import dev.mallard.chain.algorand.internal.read.BridgeState;
import dev.mallard.chain.algorand.internal.transactions.Address;
import dev.mallard.chain.algorand.internal.transactions.calls.BridgeKeyAccount;
import dev.mallard.stake.BridgeAddress;
import dev.mallard.stake.Epoch;
import dev.mallard.stake.StakeTable;
import dev.mallard.stake.Validator;
import dev.mallard.stake.registry.Registry;
import dev.mallard.stake.registry.RegistryEntry;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Collectors;

/** Reads this chain's validator sets from the StakeRegistry. Thread-safe. */
public final class RegistryReader implements ValidatorList {
  private final BridgeState state;

  /** The keys of the validator set that was read last, by their accounts. */
  private volatile Map<Address, BridgeAddress> keys = Map.of();

  public RegistryReader(BridgeState state) {
    this.state = state;
  }

  @Override
  public Registry read() throws ChainUnavailableException {
    StakeTable table = table(new Epoch(activeState().epoch()));
    List<RegistryEntry> entries = new ArrayList<>();
    for (Validator validator : table.validators()) {
      entries.add(
          new RegistryEntry(validator, bond(validator.key()).map(Bond::endpoint).orElse("")));
    }
    keys =
        table.validators().stream()
            .map(Validator::key)
            .collect(Collectors.toUnmodifiableMap(BridgeKeyAccount::address, key -> key));
    return new Registry(table, entries);
  }

  @Override
  public StakeTable table(Epoch epoch) throws ChainUnavailableException {
    return stored(epoch)
        .orElseThrow(() ->
            state
                .pool()
                .unavailable(
                    "the StakeRegistry has no validator set of epoch "
                        + epoch.number()
                        + ": it has not begun, or has expired and was deleted"))
        .table();
  }

  @Override
  public Optional<Instant> trustedUntil(Epoch epoch) throws ChainUnavailableException {
    return stored(epoch).map(table -> Instant.ofEpochSecond(table.end()));
  }

  @Override
  public boolean isBonded(BridgeAddress key) throws ChainUnavailableException {
    return bond(key).filter(bond -> !bond.isSlashed()).isPresent();
  }

  /**
   * Returns the bridge key of a known validator's account, and otherwise the account's 20-byte
   * form. Never blocks.
   */
  public BridgeAddress keyOf(Address account) {
    return Optional.ofNullable(keys.get(account))
        .orElseGet(() -> ShortAddresses.ofAccount(account));
  }

  RegistryState activeState() throws ChainUnavailableException {
    return state
        .read(BridgeReader::registryState)
        .map(BridgeReader.At::value)
        .filter(found -> found.epoch() > 0)
        .orElseThrow(() ->
            state
                .pool()
                .unavailable(
                    FailureKind.NO_EPOCH,
                    "the StakeRegistry has no validators yet: activate its first epoch, or correct chain.registry-app"));
  }

  Optional<Bond> bond(BridgeAddress key) throws ChainUnavailableException {
    return state.read(reader -> reader.bond(key)).map(BridgeReader.At::value);
  }

  Optional<StoredTable> stored(Epoch epoch) throws ChainUnavailableException {
    return state
        .read(reader -> reader.localTable(state.pool().chain(), epoch))
        .map(BridgeReader.At::value);
  }
}
