package dev.mallard.evm.node;

import dev.mallard.family.node.NodeFeeds;

/** The EVM operations for the data that a running node reads from the contracts. */
public final class EvmNodeFeeds implements NodeFeeds {}
