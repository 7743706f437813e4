package dev.mallard.chain.cometbft;

import dev.mallard.chain.proto.ProtoWriter;
import org.apache.tuweni.bytes.Bytes;

/**
 * What validators vote for.
 *
 * @param hash the header's; empty before the first block
 * @param parts pieces in which the block is sent
 * @param partsHash the root of their hashes
 */
record BlockId(Bytes hash, long parts, Bytes partsHash) {
  ProtoWriter proto() {
    return new ProtoWriter()
        .bytes(1, hash)
        .message(2, new ProtoWriter().number(1, parts).bytes(2, partsHash));
  }
}
