package dev.mallard.watcher.key;

import dev.mallard.operations.family.Planner;
import dev.mallard.operations.family.model.Plan;
import dev.mallard.operations.family.model.pause.Part;
import dev.mallard.operations.flow.send.StuckNonceCheck;
import dev.mallard.stake.RsmId;
import java.io.IOException;
import java.math.BigInteger;
import java.nio.file.Path;

/**
 * Pauses the TokenBridge or the Inbox for one source.
 *
 * @param records the folder of the transaction records
 * @param roles what the key does on all of the watcher's chains
 */
public record KeyGuardian(
    ChainKey key, RsmId source, Path records, StuckNonceCheck nonces, KeyRoles roles)
    implements Guardian {

  @Override
  public void pause(Part part, int endpoint) throws IOException {
    key.pause("mallard watch " + source, records, endpoint, planner -> plan(planner, part));
  }

  @Override
  public boolean isExpectedToPause() {
    return roles.guardsTokenBridge(key) || !roles.mayServeOnlyRoutes();
  }

  /**
   * Fails unless the key could pause the TokenBridge. A key that serves token routes passes without
   * being the TokenBridge's guardian, unless it has been that before.
   */
  @Override
  public void requireReady() throws IOException {
    if (!isExpectedToPause()) {
      if (!key.guardsTokenBridge(source)) {
        roles.onNotGuardian(key);
        return;
      }
      roles.onGuardian(key);
    }
    key.requireReady(nonces, planner -> plan(planner, Part.TOKEN_BRIDGE), 0);
    roles.onGuardian(key);
  }

  private Plan plan(Planner planner, Part part) throws IOException {
    return planner.setPaused(part, BigInteger.valueOf(source.value()), /* pauses= */ true);
  }
}
