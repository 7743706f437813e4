package dev.mallard.node;

import dev.mallard.chain.ValidatorList;
import dev.mallard.stake.BridgeAddress;
import dev.mallard.stake.Epoch;
import dev.mallard.stake.StakeTable;
import java.io.IOException;
import java.time.InstantSource;

/** Decides whether a node may start with its bridge key. Calls block. Not thread-safe. */
final class KeyMembership {
  private final BridgeAddress key;
  private final ValidatorList registry;
  private final InstantSource clock;

  /**
   * The first epoch that has not been searched for the key. The sets of past epochs never change,
   * so a node that waits for its key's registration reads each of them only once.
   */
  private long firstUnsearched = Epoch.FIRST.number();

  KeyMembership(BridgeAddress key, ValidatorList registry, InstantSource clock) {
    this.key = key;
    this.registry = registry;
    this.clock = clock;
  }

  /**
   * Returns whether the key is in the current validator set, has a bond, or is in an earlier set
   * whose trusting period has not ended. A key rotation moves the bond to the new key at once, but
   * connected chains may still need the old key's signatures ([EPOCH-4]).
   */
  boolean mayServe(StakeTable current) throws IOException {
    return current.indexOf(key).isPresent()
        || registry.isBonded(key)
        || isInTrustedSetBefore(current.epoch());
  }

  private boolean isInTrustedSetBefore(Epoch current) throws IOException {
    for (long number = current.number() - 1; number >= firstUnsearched; number--) {
      Epoch epoch = new Epoch(number);
      if (registry.trustedUntil(epoch).filter(clock.instant()::isBefore).isEmpty()) {
        break; // Earlier sets have expired too.
      }
      if (registry.table(epoch).indexOf(key).isPresent()) {
        return true;
      }
    }
    firstUnsearched = current.number();
    return false;
  }
}
