package dev.mallard.chain.etcd;

import dev.mallard.chain.ledger.Ledger;
import java.io.IOException;
import java.net.URI;
import java.time.Duration;
import java.util.HexFormat;
import java.util.List;
import java.util.NavigableMap;
import java.util.TreeMap;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.locks.LockSupport;
import org.apache.tuweni.bytes.Bytes;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * A ledger stored in an etcd cluster. Each block has its own key, which ends with the block number.
 * A counter key is written with every block, so its etcd version equals the number of blocks. One
 * transaction writes both keys, on the condition that no other writer has appended that block
 * first.
 */
public final class EtcdLedger implements Ledger {
  private static final Logger LOG = LoggerFactory.getLogger(EtcdLedger.class);

  /** The maximum number of blocks in one read request. */
  private static final int READ_MAX = 12;

  private static final Duration WATCH_RETRY_DELAY = Duration.ofSeconds(1);

  private final EtcdClient member;
  private final Key prefix;
  private final Key newestKey;
  private final Key blocksPrefix;
  private final List<Thread> watchers = new CopyOnWriteArrayList<>();

  /**
   * Creates a ledger without connecting.
   *
   * @param url a member's client URL, such as {@code http://127.0.0.1:2379/mallard/}. Its path is
   *     the prefix of all the bridge's keys, under which no other client may write
   */
  public EtcdLedger(URI url) throws IOException {
    this.member = new EtcdClient(url);
    this.prefix = Key.of(url.getPath().substring(1));
    this.newestKey = prefix.plus("newest");
    this.blocksPrefix = prefix.plus("blocks/");
  }

  /** Returns the client for the etcd member that this ledger uses. */
  public EtcdClient member() {
    return member;
  }

  /** Returns the prefix of all the bridge's keys. */
  public Key prefix() {
    return prefix;
  }

  @Override
  public String name() {
    return member.name() + "/" + prefix;
  }

  @Override
  public long newest() throws IOException {
    return member.get(newestKey).map(KeyValue::version).orElse(0L);
  }

  @Override
  public NavigableMap<Long, byte[]> read(long from, int blocksMax) throws IOException {
    NavigableMap<Long, byte[]> blocks = new TreeMap<>();
    KeyRange keys = new KeyRange(key(from), key(Long.MAX_VALUE));
    for (KeyValue block :
        member.range(keys, Math.min(blocksMax, READ_MAX), EtcdClient.NOW).found().values()) {
      blocks.put(
          HexFormat.fromHexDigitsToLong(block.key().after(blocksPrefix).chars()),
          block.value().toArrayUnsafe());
    }
    return blocks;
  }

  @Override
  public boolean append(long number, byte[] block) throws IOException {
    return member
        .commit(
            new Transaction()
                .ifVersion(newestKey, number - 1)
                .put(newestKey, Long.toString(number))
                .put(key(number), Bytes.wrap(block)))
        .isPresent();
  }

  @Override
  public void release(long first, long last) throws IOException {
    member.commit(new Transaction().delete(new KeyRange(key(first), key(last + 1))));
  }

  @Override
  public void onAppended(Runnable listener) {
    watchers.add(Thread.ofPlatform().name("etcd-hints").daemon().start(() -> watch(listener)));
  }

  private void watch(Runnable listener) {
    while (!Thread.currentThread().isInterrupted()) {
      try (EtcdWatch watch = member.watch(KeyRange.of(newestKey), EtcdClient.NOW)) {
        while (!Thread.currentThread().isInterrupted()) {
          listener.run();
          watch.take();
        }
      } catch (IOException | RuntimeException failure) {
        LOG.debug("cannot watch {} for new blocks: {}", name(), failure.getMessage());
        LockSupport.parkNanos(WATCH_RETRY_DELAY.toNanos());
      }
    }
  }

  @Override
  public void close() {
    watchers.forEach(Thread::interrupt);
    member.close();
  }

  /** Returns a block's key. The number is fixed-width hex, so that keys sort in block order. */
  private Key key(long number) {
    return blocksPrefix.plus(HexFormat.of().toHexDigits(number));
  }
}
