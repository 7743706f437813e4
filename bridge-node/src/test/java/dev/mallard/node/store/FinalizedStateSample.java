package dev.mallard.node.store;

import static dev.mallard.picsou.internal.journal.StoreFixtures.OUT;
import static dev.mallard.picsou.internal.journal.StoreFixtures.address;

import dev.mallard.chain.BundleLimits;
import dev.mallard.chain.InboxRecovery;
import dev.mallard.chain.NamedOutboxes;
import dev.mallard.stake.BelievedTable;
import dev.mallard.stake.Epoch;
import dev.mallard.stake.EpochStart;
import dev.mallard.stake.RsmId;
import dev.mallard.stake.StakeTable;
import dev.mallard.stake.registry.Registry;
import dev.mallard.stake.registry.RegistryEntry;
import java.nio.file.Path;
import java.util.Optional;

/**
 * Extends the sample store of {@link StoreSample}, a fixture for compatibility tests, with the
 * finalized contract state that nodes store since 0.2.0.
 */
final class FinalizedStateSample {
  static final RsmId REMOTE = OUT.destination();

  private FinalizedStateSample() {}

  /**
   * Writes a sample store with the finalized contract state and all records of {@link StoreSample}.
   * Takes the arguments of {@link StoreSample#main}.
   */
  public static void main(String[] args) throws Exception {
    try (BridgeStore store = ReleasedStores.open(Path.of(args[0]))) {
      FinalizedState state = store.finalizedState();
      state.saveRegistry(registry());
      state.saveOrigin(REMOTE, origin());
      state.saveTrusted(trusted());
      state.saveReplaced(REMOTE, replaced());
    }
    StoreSample.main(args);
  }

  static Registry registry() {
    StakeTable table = StoreSample.table();
    return new Registry(
        table,
        table.validators().stream()
            .map(validator -> new RegistryEntry(validator, "127.0.0.1:700" + validator.index()))
            .toList());
  }

  static FinalizedState.Origin origin() {
    return new FinalizedState.Origin(
        StoreSample.table(),
        new BundleLimits(32, 65_536, 5_000_000),
        Optional.of(new NamedOutboxes(address(1), address(2))));
  }

  static BelievedTable trusted() {
    StakeTable local = StoreSample.table();
    StakeTable remote =
        new StakeTable(REMOTE, new Epoch(3), local.validators(), local.faultModel());
    return new BelievedTable(new EpochStart(remote, 4), Optional.of(1_900_000_000_000L));
  }

  static FinalizedState.Replaced replaced() {
    return new FinalizedState.Replaced(new InboxRecovery(1, 6, 9), 102);
  }
}
