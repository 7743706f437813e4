package dev.mallard.evm.connect;

import dev.mallard.family.connect.Connections;

/** The EVM operations for connecting a chain to another. */
public final class EvmConnections implements Connections {}
