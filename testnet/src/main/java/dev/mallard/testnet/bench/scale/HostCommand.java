package dev.mallard.testnet.bench.scale;

import java.util.List;

/**
 * A command from the benchmark to a host process, sent as one line of JSON. Streams are numbered as
 * in {@link Layout#streams}, and lists with a value for each stream follow that order.
 *
 * @param isSilence whether the nodes chosen to fail ({@link Layout#isSilent}) stop sending from now
 *     on
 * @param executed for each stream, the number of bundles that its Inbox has executed; ignored if
 *     {@code blocks} is empty
 * @param blocks the new blocks, which are appended to every chain
 * @param reply the reply that the host must send
 */
record HostCommand(boolean isSilence, List<Long> executed, List<Block> blocks, Reply reply) {
  /** A block with one bundle of equally sized messages for each of the given streams. */
  record Block(List<Integer> streams, int messages, int payloadBytes) {
    static final Block EMPTY = new Block(List.of(), 0, 0);
  }

  /** How much of a {@link HostStatus} the host must send back. */
  enum Reply {
    NONE,
    /** Requests a {@link HostStatus} without the bundles' arrival times. */
    PROGRESS,
    /**
     * Requests a {@link HostStatus} that includes the bundles' arrival times that no earlier reply
     * reported.
     */
    TIMES
  }
}
