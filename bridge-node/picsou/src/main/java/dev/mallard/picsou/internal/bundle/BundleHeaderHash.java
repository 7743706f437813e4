package dev.mallard.picsou.internal.bundle;

import dev.mallard.chain.KeccakAccumulator;
import dev.mallard.picsou.internal.c3b.stream.BundleHeader;
import dev.mallard.stake.Hash32;
import java.nio.ByteBuffer;

/**
 * Computes keccak256 over all fields of a bundle header in order, with integers as 8 bytes
 * big-endian. Attestations sign this hash, so a bundle's number and boundaries are certified
 * together with its entries ([CERT-1]). The contracts never compute it.
 */
public final class BundleHeaderHash {
  private static final int BYTES = 7 * Long.BYTES + 3 * 32;

  private BundleHeaderHash() {}

  public static Hash32 of(BundleHeader header) {
    ByteBuffer buffer = ByteBuffer.allocate(BYTES);
    buffer.putLong(header.stream().source().value());
    buffer.putLong(header.stream().destination().value());
    buffer.putLong(header.sequence());
    buffer.putLong(header.epoch().number());
    buffer.putLong(header.blockNumber());
    buffer.put(header.blockHash().toBytes());
    buffer.putLong(header.firstIndex());
    buffer.putLong(header.lastIndex());
    buffer.put(header.accBefore().toBytes());
    buffer.put(header.accAfter().toBytes());
    return KeccakAccumulator.keccak(buffer.array());
  }
}
