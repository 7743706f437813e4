package dev.mallard.watcher.key;

import dev.mallard.chain.model.Payout;
import dev.mallard.stake.BridgeAddress;
import java.io.IOException;
import java.util.List;
import java.util.concurrent.CompletionStage;

/**
 * The watcher's key, acting on a token route's payouts from one source chain. These payouts have a
 * single pause switch, which can be used again without a waiting time. Methods that send or check
 * are blocking.
 */
public interface RouteSigner extends Guardian {
  /** Returns whether an account is the key's. */
  boolean is(BridgeAddress account);

  /** Records the role that the key has in the route at present. */
  void onRole(KeyRoles.RouteRole role);

  /**
   * Confirms genuine payouts in one transaction. Returns false if nothing was sent, because a pause
   * needed the key's nonce.
   *
   * @param stop once it completes, nothing more is sent, not even with higher fees
   */
  boolean confirm(List<Payout> genuine, int endpoint, CompletionStage<?> stop) throws IOException;
}
