package dev.mallard.chain.ledger;

import java.io.IOException;
import java.util.NavigableMap;

/**
 * An append-only log of blocks that is identical for all readers. An RSM must provide this to be
 * bridged by {@link LedgerConnector}. Blocks are opaque byte arrays of up to 1.5 MiB, are numbered
 * from 1, and never change. Calls are blocking, and may come from several threads.
 */
public interface Ledger extends AutoCloseable {
  /** Returns the ledger's location for display, without credentials. */
  String name();

  /**
   * Returns the number of the newest block, or 0 if there is none. The result must reflect every
   * append that completed before the call, by any writer.
   *
   * @throws IOException if the ledger is unreachable; later calls must succeed once it is reachable
   *     again
   */
  long newest() throws IOException;

  /**
   * Returns the first existing blocks from the given number on, keyed by their numbers.
   *
   * @param from the first block number, which is not beyond the newest block
   * @param blocksMax the most blocks to return; an implementation may return fewer, but at least
   *     one
   */
  NavigableMap<Long, byte[]> read(long from, int blocksMax) throws IOException;

  /**
   * Appends a block durably, provided that its number is the next one.
   *
   * @return false if the number is already taken or would leave a gap
   * @throws IOException if the outcome is unknown: the block may or may not have been appended
   */
  boolean append(long number, byte[] block) throws IOException;

  /**
   * Signals that blocks {@code first..last} are no longer needed. A ledger with limited capacity
   * deletes them; by default they are kept.
   */
  default void release(long first, long last) throws IOException {}

  /**
   * Registers a listener to run whenever a new block may have been appended. The default does
   * nothing, so nodes find new blocks only by polling.
   */
  default void onAppended(Runnable hint) {}

  @Override
  void close();
}
