package dev.mallard.chain.evm.internal.contracts;

import static dev.mallard.chain.evm.internal.abi.BridgeAbi.BRIDGE;

import dev.mallard.stake.BridgeAddress;
import java.math.BigInteger;

/** The views of the roles and pauses that the Outbox, the Inbox and the TokenBridge inherit. */
public interface GuardedReader {

  BridgeAddress contract();

  default View<BridgeAddress> admin() {
    return View.address(contract(), BRIDGE.admin());
  }

  default View<BridgeAddress> guardian() {
    return View.address(contract(), BRIDGE.guardian());
  }

  default View<Boolean> isPaused(BigInteger remote) {
    return View.bool(contract(), BRIDGE.isPaused(remote));
  }

  /** Reads the end of a pause, in seconds. */
  default View<BigInteger> pausedUntil(BigInteger remote) {
    return View.unsigned(contract(), BRIDGE.pausedUntil(remote), 256);
  }

  /** Reads for how long a pause lasts, in seconds. */
  default View<BigInteger> pauseSecondsMax() {
    return View.unsigned(contract(), BRIDGE.PAUSE_SECONDS_MAX(), 256);
  }
}
