package dev.mallard.picsou.internal.buffer;

import java.util.concurrent.atomic.AtomicReference;
import org.jspecify.annotations.Nullable;

/** A reference that keeps {@link PooledBytes} readable until it is released. Thread-safe. */
public final class Hold {
  /** The hold on bytes that are not pooled, and so always stay readable. */
  public static final Hold NONE = new Hold(null);

  private final AtomicReference<@Nullable Lease> lease;

  Hold(@Nullable Lease lease) {
    this.lease = new AtomicReference<>(lease);
  }

  /** Gives up this reference. Further calls do nothing, so they cannot end another's hold. */
  public void release() {
    Lease held = lease.getAndSet(null);
    if (held != null) {
      held.release();
    }
  }
}
