package dev.mallard.operations.evm.route;

import dev.mallard.chain.evm.internal.contracts.View;
import dev.mallard.operations.evm.client.ContractViews;
import dev.mallard.operations.evm.transfer.EvmTransferTerms;
import dev.mallard.operations.family.Access;
import dev.mallard.operations.family.model.ExpiringCache;
import dev.mallard.picsou.internal.limit.ReadLimit;
import java.io.IOException;
import java.time.Duration;

/** Caches one contract's reads for a few seconds if third parties trigger them. Thread-safe. */
final class CachedReads {
  /**
   * The cache's size, which allows a few reads for each of the 31 chains that an Outbox can
   * connect.
   */
  private static final int ENTRIES_MAX = 256;

  private final ContractViews chain;
  private final ExpiringCache<String, Object> values;

  CachedReads(ContractViews chain, Access access) {
    this(chain, access, EvmTransferTerms.TTL);
  }

  CachedReads(ContractViews chain, Access access, Duration ttl) {
    this.chain = chain;
    this.values =
        new ExpiringCache<>(
            access == Access.THIRD_PARTIES ? ttl : Duration.ZERO, ENTRIES_MAX, System::nanoTime);
  }

  <T> T call(View<T> view) throws IOException {
    return get(view.contract().toHex() + view.data(), () -> chain.read(view));
  }

  @SuppressWarnings("unchecked") // Each key belongs to one read, and so to one type.
  <T> T get(String key, ReadLimit.Read<T> read) throws IOException {
    return (T) values.get(key, read::run);
  }
}
