package dev.mallard.algorand.connect;

import dev.mallard.family.connect.Connections;

/** Algorand's operations for connecting a chain to another. */
public final class AlgorandConnections implements Connections {}
