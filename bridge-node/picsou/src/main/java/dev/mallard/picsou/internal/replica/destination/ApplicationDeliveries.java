package dev.mallard.picsou.internal.replica.destination;

import dev.mallard.chain.InboxState;
import dev.mallard.picsou.internal.c3b.base.C3bParameters;
import java.util.function.LongConsumer;

/** Tells an application which bundles it may read from the journal. */
final class ApplicationDeliveries implements Deliveries {
  private final LongConsumer onHeld;
  private final UnquackedFetch fetch;
  private long held;
  private long executed;
  private long executedCount;

  ApplicationDeliveries(LongConsumer onHeld, UnquackedFetch fetch) {
    this.fetch = fetch;
    this.onHeld = onHeld;
  }

  @Override
  public void onHeld(long sequence) {
    held = sequence;
    onHeld.accept(sequence);
  }

  @Override
  public void onTick(long nowMillis) {
    fetch.onTick(nowMillis, held, executed);
  }

  @Override
  public void onInbox(InboxState latest) {
    executed = latest.sequence();
    executedCount = latest.count();
  }

  @Override
  public long executed() {
    return executed;
  }

  /** Each replica applies every bundle itself, so a peer may need any that is still retained. */
  @Override
  public long obsoleteUpTo(long finallyExecuted) {
    return finallyExecuted - C3bParameters.HELD_AHEAD_MAX;
  }

  @Override
  public long executedCount() {
    return executedCount;
  }
}
