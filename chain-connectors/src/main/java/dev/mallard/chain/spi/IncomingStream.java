package dev.mallard.chain.spi;

/**
 * A node's state of the stream from another chain.
 *
 * @param held the number up to which the node has all bundles, or knows them to be executed
 * @param announced the newest bundle that the source's nodes have announced
 * @param isSourceConnected whether a node of the source is connected to this node
 */
public record IncomingStream(long held, long announced, boolean isSourceConnected) {}
