package dev.mallard.chain.ledger;

import dev.mallard.chain.ChainUnavailableException;
import dev.mallard.chain.ValidatorList;
import dev.mallard.stake.BridgeAddress;
import dev.mallard.stake.Epoch;
import dev.mallard.stake.StakeTable;
import dev.mallard.stake.registry.Registry;
import java.io.IOException;

/** Reads a ledger's own validator sets from its blocks. */
final class LedgerValidators implements ValidatorList {
  private final LedgerBlocks blocks;

  LedgerValidators(LedgerBlocks blocks) {
    this.blocks = blocks;
  }

  @Override
  public Registry read() throws IOException {
    return registryAt(blocks.newest());
  }

  Registry registryAt(LedgerBlock asOf) throws IOException {
    long at = asOf.localSet().blockNumber();
    if (at == 0) {
      throw new ChainUnavailableException(
          "its ledger has no validator set yet: on etcd, start the bridge node of every member; for"
              + " a file ledger, run `mallard ledger members`");
    }
    return blocks.block(at).validators().orElseThrow();
  }

  /**
   * Returns the ledger's validator set of the given epoch. Each block records the number of the
   * block that contains its validator set, so the search goes back from the newest block one epoch
   * at a time.
   */
  @Override
  public StakeTable table(Epoch epoch) throws IOException {
    LedgerBlock block = blocks.newest();
    while (block.localSet().epoch() > epoch.number()) {
      block = blocks.block(block.localSet().blockNumber() - 1);
    }
    StakeTable found = registryAt(block).table();
    if (!found.epoch().equals(epoch)) {
      throw new ChainUnavailableException("its ledger has no epoch " + epoch);
    }
    return found;
  }

  /**
   * Returns whether the key is in the current validator set. A ledger has no bonds, so membership
   * counts as being bonded.
   */
  @Override
  public boolean isBonded(BridgeAddress key) throws IOException {
    return read().table().indexOf(key).isPresent();
  }
}
