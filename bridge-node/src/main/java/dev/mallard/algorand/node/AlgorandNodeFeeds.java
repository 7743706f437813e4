package dev.mallard.algorand.node;

import dev.mallard.family.node.NodeFeeds;

/** Algorand's operations for the data that a running node reads from the contracts. */
public final class AlgorandNodeFeeds implements NodeFeeds {}
