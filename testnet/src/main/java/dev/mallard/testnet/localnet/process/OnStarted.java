package dev.mallard.testnet.localnet.process;

import java.io.IOException;

/**
 * A callback that receives each process before it responds, so that the process can be stopped even
 * if the start fails.
 */
@FunctionalInterface
public interface OnStarted {
  /** Called as soon as the process has been started. */
  void onStarted(ChildProcess process) throws IOException;
}
