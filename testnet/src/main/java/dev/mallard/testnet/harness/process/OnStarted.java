package dev.mallard.testnet.harness.process;

import java.io.IOException;

/**
 * A callback that receives each child process as soon as it is launched, so that the process can be
 * stopped even if it never becomes ready.
 */
@FunctionalInterface
public interface OnStarted {
  /** Called as soon as the process has been started. */
  void onStarted(ChildProcess process) throws IOException;
}
