package dev.mallard.algorand.setup;

import dev.mallard.family.setup.NodeSetup;

/** Algorand's operations for writing a new node's configuration. */
public final class AlgorandNodeSetup implements NodeSetup {}
