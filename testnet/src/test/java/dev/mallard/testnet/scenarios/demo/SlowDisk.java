package dev.mallard.testnet.scenarios.demo;

import dev.mallard.picsou.internal.kv.Family;
import dev.mallard.picsou.internal.kv.RecordBatch;
import dev.mallard.picsou.internal.kv.RecordStore;
import dev.mallard.picsou.internal.kv.StoreException;
import java.nio.ByteBuffer;
import java.time.Duration;
import java.util.Optional;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;

/**
 * A record store that delays each synced write, and stores nothing of it until the delay is over.
 * If a node wrongly sends a message before the write that backs it, a test then has time to kill
 * the node in between.
 *
 * <p>A real write takes microseconds, and survives {@code kill -9} even if it was never synced.
 * This store instead discards unsynced writes, as a power failure would.
 *
 * @param delegate the store that receives the synced writes after the delay
 */
record SlowDisk(RecordStore delegate) implements RecordStore {
  /**
   * The delay of each synced write. It is long enough for a test to receive a message that a node
   * sent too early, and to kill that node before the write completes.
   */
  static final Duration WRITE_TIME = Duration.ofSeconds(1);

  @Override
  public void write(RecordBatch batch, boolean sync) throws StoreException {
    if (sync) {
      delay();
      delegate.write(batch, true);
    }
  }

  private static void delay() {
    try {
      boolean isReleased =
          new CountDownLatch(1).await(WRITE_TIME.toMillis(), TimeUnit.MILLISECONDS);
      assert !isReleased;
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
    }
  }

  @Override
  public String name() {
    return delegate.name();
  }

  @Override
  public Optional<byte[]> get(Family family, byte[] key) throws StoreException {
    return delegate.get(family, key);
  }

  @Override
  public void scan(Family family, byte[] from, byte[] to, RowVisitor visitor)
      throws StoreException {
    delegate.scan(family, from, to, visitor);
  }

  @Override
  public RecordBatch newBatch() {
    return delegate.newBatch();
  }

  @Override
  public ByteBuffer newBuffer(int bytes) {
    return delegate.newBuffer(bytes);
  }

  @Override
  public void fail(StoreException cause) {
    delegate.fail(cause);
  }

  @Override
  public Optional<StoreException> failure() {
    return delegate.failure();
  }
}
