package dev.mallard.chain.cometbft;

import dev.mallard.chain.Sha256;
import java.util.List;
import org.apache.tuweni.bytes.Bytes;

/**
 * Computes the roots of CometBFT's Merkle trees, which use SHA-256 and a prefix byte that
 * distinguishes leaves from inner nodes (RFC 6962).
 */
final class MerkleRoot {
  private static final Bytes LEAF = Bytes.of(0);
  private static final Bytes NODE = Bytes.of(1);

  private MerkleRoot() {}

  static Bytes of(List<Bytes> leaves) {
    return switch (leaves.size()) {
      case 0 -> sha256(Bytes.EMPTY);
      case 1 -> sha256(LEAF, leaves.getFirst());
      default -> {
        int left = Integer.highestOneBit(leaves.size() - 1);
        yield sha256(NODE, of(leaves.subList(0, left)), of(leaves.subList(left, leaves.size())));
      }
    };
  }

  static Bytes sha256(Bytes... parts) {
    return Bytes.wrap(Sha256.newDigest().digest(Bytes.concatenate(parts).toArrayUnsafe()));
  }
}
