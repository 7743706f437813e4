package dev.mallard.node.watchdog;

import dev.mallard.chain.ChainUnavailableException;
import dev.mallard.chain.Fence;
import dev.mallard.chain.ValidatorList;
import dev.mallard.stake.BridgeAddress;
import dev.mallard.stake.Epoch;
import dev.mallard.stake.StakeTable;
import dev.mallard.stake.registry.Registry;
import java.io.IOException;
import java.time.Instant;
import java.util.Optional;

/** The follower's view of the local validator sets, in which every read is a watched call. */
record WatchedValidators(WatchedPart part, ValidatorList validators) implements ValidatorList {
  @Override
  public Registry read() throws IOException {
    return call(validators::read);
  }

  @Override
  public StakeTable table(Epoch epoch) throws IOException {
    return call(() -> validators.table(epoch));
  }

  @Override
  public Optional<Instant> trustedUntil(Epoch epoch) throws IOException {
    return call(() -> validators.trustedUntil(epoch));
  }

  @Override
  public boolean isBonded(BridgeAddress key) throws IOException {
    return call(() -> validators.isBonded(key));
  }

  private <T> T call(Fence.Request<T, IOException> read) throws ChainUnavailableException {
    return part.call(
        "a local validator set",
        () -> {
          try {
            return read.run();
          } catch (IOException e) {
            throw new ChainUnavailableException(String.valueOf(e.getMessage()), e);
          }
        });
  }
}
