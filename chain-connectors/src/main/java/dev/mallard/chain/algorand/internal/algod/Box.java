package dev.mallard.chain.algorand.internal.algod;

import org.apache.tuweni.bytes.Bytes;

/** The content of a box after a round. */
public record Box(long round, Bytes value) {}
