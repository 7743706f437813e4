package dev.mallard.chain;

/**
 * The latest block and the latest finalized block. The finalized block is read first, so that
 * {@code finalized <= latest}.
 */
public record ChainHeads(BlockHead latest, BlockHead finalized) {}
