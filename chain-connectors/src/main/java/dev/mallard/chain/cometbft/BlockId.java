package dev.mallard.chain.cometbft;

import com.google.protobuf.ByteString;
import dev.mallard.chain.generated.cometbft.CanonicalBlockId;
import dev.mallard.chain.generated.cometbft.PartSetHeader;
import org.apache.tuweni.bytes.Bytes;

/**
 * The block identifier that validators sign in their votes.
 *
 * @param hash the header's hash; empty for the parent of the first block
 * @param parts the number of parts into which the block is split for gossip
 * @param partsHash the Merkle root of those parts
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
