package dev.mallard.node.store;

import dev.mallard.picsou.internal.kv.Family;
import dev.mallard.picsou.internal.kv.RecordBatch;
import dev.mallard.picsou.internal.kv.RecordStore;
import dev.mallard.picsou.internal.kv.StoreException;
import java.nio.ByteBuffer;
import java.util.Optional;
import java.util.concurrent.CountDownLatch;

/**
 * A record store whose writes block until the test releases them.
 *
 * @param writeStarted counted down when a write is requested
 * @param release releases the writes when the test counts it down
 */
record BlockingDisk(RecordStore real, CountDownLatch writeStarted, CountDownLatch release)
    implements RecordStore {
  @Override
  public void write(RecordBatch batch, boolean sync) throws StoreException {
    writeStarted.countDown();
    try {
      release.await();
    } catch (InterruptedException e) {
      throw new IllegalStateException(e);
    }
    real.write(batch, sync);
  }

  @Override
  public String name() {
    return real.name();
  }

  @Override
  public Optional<byte[]> get(Family family, byte[] key) throws StoreException {
    return real.get(family, key);
  }

  @Override
  public void scan(Family family, byte[] from, byte[] to, RowVisitor visitor)
      throws StoreException {
    real.scan(family, from, to, visitor);
  }

  @Override
  public RecordBatch newBatch() {
    return real.newBatch();
  }

  @Override
  public ByteBuffer newBuffer(int bytes) {
    return real.newBuffer(bytes);
  }

  @Override
  public void fail(StoreException cause) {
    real.fail(cause);
  }

  @Override
  public Optional<StoreException> failure() {
    return real.failure();
  }
}
