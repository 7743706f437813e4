package dev.mallard.chain.cometbft;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Optional;
import org.apache.tuweni.bytes.Bytes;

/**
 * An unverified Merkle proof: the tree nodes on the path from an app hash to a key. The
 * application's {@code tree.go} defines their encoding. A leaf is the byte 0, the key's hash and
 * the value; an inner node is the byte 1 and the hashes of its two children.
 */
record StateProof(List<Bytes> nodes) {
  private static final int HASH_BYTES = 32;
  private static final byte LEAF = 0;

  /**
   * Verifies the proof and returns the key's value, or empty if the key is proven to be absent.
   *
   * @throws IOException if the proof does not match the app hash
   */
  Optional<Bytes> verify(Bytes appHash, String key) throws IOException {
    Bytes path = MerkleRoot.sha256(Bytes.wrap(key.getBytes(StandardCharsets.UTF_8)));
    Bytes expected = appHash;
    for (int depth = 0; !expected.isZero(); depth++) {
      if (depth == nodes.size() || !MerkleRoot.sha256(nodes.get(depth)).equals(expected)) {
        throw new IOException("its proof of " + key + " does not match the app hash");
      }
      Bytes node = nodes.get(depth);
      if (node.get(0) == LEAF) {
        return node.slice(1, HASH_BYTES).equals(path)
            ? Optional.of(node.slice(1 + HASH_BYTES))
            : Optional.empty();
      }
      int side = (path.get(depth / Byte.SIZE) >> (7 - depth % Byte.SIZE)) & 1;
      expected = node.slice(1 + side * HASH_BYTES, HASH_BYTES);
    }
    return Optional.empty();
  }
}
