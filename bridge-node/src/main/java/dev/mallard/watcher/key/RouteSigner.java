package dev.mallard.watcher.key;

import dev.mallard.chain.model.Payout;
import dev.mallard.stake.BridgeAddress;
import java.io.IOException;
import java.util.List;
import java.util.concurrent.CompletionStage;

/**
 * The watcher's key in one link of a token route. A link has a single switch, without a cooldown.
 * Calls that send or check block.
 */
public interface RouteSigner extends Guardian {
  /** Returns whether an account is the key's. */
  boolean is(BridgeAddress account);

  /** Notes the key's present role. */
  void onRole(KeyRoles.RouteRole role);

  /**
   * Confirms genuine payouts in one transaction. Returns false if it gave way to a pause.
   *
   * @param stop once it completes, nothing more is sent, not even with higher fees
   */
  boolean confirm(List<Payout> genuine, int endpoint, CompletionStage<?> stop) throws IOException;
}
