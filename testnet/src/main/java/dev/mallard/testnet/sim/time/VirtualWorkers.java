package dev.mallard.testnet.sim.time;

import dev.mallard.picsou.internal.replica.port.Workers;
import dev.mallard.testnet.sim.spec.Violation;
import java.util.function.BooleanSupplier;
import java.util.function.LongSupplier;

/**
 * A worker pool in virtual time. A task runs after a simulated delay, or at once if the delay is 0.
 * A delayed task is dropped if its process has ended by then. {@code offer} rejects tasks when the
 * queue is full.
 */
public final class VirtualWorkers implements Workers {
  private final Timeline time;
  private final LongSupplier delayMillis;
  private final int waitingMax;
  private final BooleanSupplier isAlive;
  private int waiting;

  public VirtualWorkers(
      Timeline time, LongSupplier delayMillis, int waitingMax, BooleanSupplier isAlive) {
    this.time = time;
    this.delayMillis = delayMillis;
    this.waitingMax = waitingMax;
    this.isAlive = isAlive;
  }

  @Override
  public boolean offer(Runnable work, Runnable failed) {
    if (waiting >= waitingMax) {
      return false;
    }
    post(work, failed);
    return true;
  }

  @Override
  public void post(Runnable work, Runnable failed) {
    long delay = delayMillis.getAsLong();
    if (delay == 0) {
      run(work, failed);
    } else {
      waiting++;
      time.after(
          delay,
          () -> {
            waiting--;
            if (isAlive.getAsBoolean()) {
              run(work, failed);
            }
          });
    }
  }

  private static void run(Runnable work, Runnable failed) {
    try {
      work.run();
    } catch (Violation violation) {
      throw violation;
    } catch (RuntimeException | Error bug) {
      failed.run();
    }
  }
}
