package dev.mallard.chain.ledger;

import java.io.IOException;
import java.util.NavigableMap;

/**
 * A list of blocks that only grows and is the same for all who read it: what an RSM must provide to
 * be bridged by {@link LedgerConnector}. Blocks are any bytes, up to 1.5 MiB, are numbered 1, 2, 3
 * … and never change. Calls block, and may come from several threads.
 */
public interface Ledger extends AutoCloseable {
  /** For people: where it is, without credentials. */
  String name();

  /**
   * The number of the newest block, 0 if there is none. Whatever was appended before the call
   * counts, whoever appended it.
   *
   * @throws IOException if nobody answers; all is well again once somebody does
   */
  long newest() throws IOException;

  /**
   * Blocks by their numbers, the first ones that there are from a number on.
   *
   * @param from not beyond the newest
   * @param blocksMax to return at the most; fewer will do, but not none
   */
  NavigableMap<Long, byte[]> read(long from, int blocksMax) throws IOException;

  /**
   * Appends a block, durably, if its number is the next one.
   *
   * @return false if it is not: another block has it, or it would leave a gap
   * @throws IOException if that is not known: the block may be there or not
   */
  boolean append(long number, byte[] block) throws IOException;

  /**
   * Nobody needs blocks {@code first..last} any more; a ledger that is short of room drops them.
   */
  default void release(long first, long last) throws IOException {}

  /** Runs {@code hint} whenever there may be a new block. Without hints nodes poll. */
  default void onAppended(Runnable hint) {}

  @Override
  void close();
}
