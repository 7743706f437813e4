package dev.mallard.testnet.bench.scale;

import java.util.List;

/**
 * What the benchmark tells a host process: one line of JSON. Streams are numbered as in {@link
 * Layout#streams}, and lists with a value for each stream have that order.
 *
 * @param isSilence whether the silent nodes are mute from now on
 * @param executed bundles of each stream that its Inbox has executed
 * @param blocks new blocks of all chains
 * @param reply what the host answers
 */
record Order(boolean isSilence, List<Long> executed, List<Block> blocks, Reply reply) {
  /** A block with one bundle of equal messages for each of these streams. */
  record Block(List<Integer> streams, int messages, int payloadBytes) {
    static final Block EMPTY = new Block(List.of(), 0, 0);
  }

  /** How much of a {@link HostStatus} is wanted. */
  enum Reply {
    NONE,
    /** All but the times. */
    PROGRESS,
    /** With the times of bundles since the last such reply. */
    TIMES
  }
}
