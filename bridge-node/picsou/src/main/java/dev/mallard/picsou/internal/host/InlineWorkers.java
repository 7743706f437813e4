package dev.mallard.picsou.internal.host;

import dev.mallard.picsou.internal.replica.port.Workers;

/**
 * Runs work on the calling thread. Without signatures and a disk, the work costs less than handing
 * it to another thread.
 */
enum InlineWorkers implements Workers {
  INSTANCE;

  @Override
  public void post(Runnable work, Runnable failed) {
    ThreadWorkers.run(work, failed);
  }

  @Override
  public boolean offer(Runnable work, Runnable failed) {
    post(work, failed);
    return true;
  }
}
