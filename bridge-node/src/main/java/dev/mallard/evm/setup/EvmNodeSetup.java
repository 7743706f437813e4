package dev.mallard.evm.setup;

import dev.mallard.family.setup.NodeSetup;

/** The EVM operations for writing a new node's configuration. */
public final class EvmNodeSetup implements NodeSetup {}
