package dev.mallard.chain.cometbft;

import com.google.protobuf.ByteString;
import dev.mallard.chain.generated.cometbft.CanonicalBlockId;
import dev.mallard.chain.generated.cometbft.PartSetHeader;
import org.apache.tuweni.bytes.Bytes;

/**
 * What validators vote for.
 *
 * @param hash the header's; empty before the first block
 * @param parts pieces in which the block is sent
 * @param partsHash the root of their hashes
 */
record BlockId(Bytes hash, long parts, Bytes partsHash) {
  CanonicalBlockId proto() {
    return CanonicalBlockId.newBuilder()
        .setHash(ByteString.copyFrom(hash.toArrayUnsafe()))
        .setPartSetHeader(
            PartSetHeader.newBuilder()
                .setTotal(parts)
                .setHash(ByteString.copyFrom(partsHash.toArrayUnsafe())))
        .build();
  }
}
