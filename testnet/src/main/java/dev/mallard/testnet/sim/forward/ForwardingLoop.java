package dev.mallard.testnet.sim.forward;

import dev.mallard.picsou.internal.replica.port.StreamLoop;

/**
 * A stream loop that forwards calls to a delegate. Subclasses override the methods that they
 * observe or alter.
 */
public class ForwardingLoop implements StreamLoop {
  private final StreamLoop delegate;

  protected ForwardingLoop(StreamLoop delegate) {
    this.delegate = delegate;
  }

  /** Returns a loop that runs {@code action} after each tick of {@code delegate}. */
  public static StreamLoop withTickAction(StreamLoop delegate, Runnable action) {
    return new ForwardingLoop(delegate) {
      @Override
      public void start(Handler driven) {
        super.start(
            new Handler() {
              @Override
              public void onTick(long nowMillis) {
                driven.onTick(nowMillis);
                action.run();
              }

              @Override
              public boolean isIdle() {
                return driven.isIdle();
              }

              @Override
              public void onHalt(Throwable cause) {
                driven.onHalt(cause);
              }
            });
      }
    };
  }

  @Override
  public void start(Handler driven) {
    delegate.start(driven);
  }

  @Override
  public long nowMillis() {
    return delegate.nowMillis();
  }

  @Override
  public long wallMillis() {
    return delegate.wallMillis();
  }

  @Override
  public boolean offer(Runnable work, Runnable done) {
    return delegate.offer(work, done);
  }

  @Override
  public void post(Runnable completion) {
    delegate.post(completion);
  }

  @Override
  public void halt(Throwable cause) {
    delegate.halt(cause);
  }

  @Override
  public int waiting() {
    return delegate.waiting();
  }

  @Override
  public void close() {
    delegate.close();
  }
}
