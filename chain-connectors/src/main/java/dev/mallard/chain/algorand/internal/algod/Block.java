package dev.mallard.chain.algorand.internal.algod;

import dev.mallard.chain.algorand.internal.codec.MsgpackMap;
import dev.mallard.chain.algorand.internal.codec.MsgpackValue;
import dev.mallard.chain.algorand.internal.codec.Sha512t256;
import dev.mallard.chain.algorand.internal.transactions.TransactionId;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Function;
import org.apache.tuweni.bytes.Bytes32;

/**
 * A block whose hash was computed from its header, and whose transactions match that header. The
 * hash therefore covers all arguments, logs and inner transactions. The certificate is not checked:
 * the hash itself must be trusted, or be the {@code previous} of a trusted block.
 */
public record Block(
    long round,
    Bytes32 hash,
    Bytes32 previous,
    Instant timestamp,
    Bytes32 genesisHash,
    List<Entry> transactions) {
  /** A top-level transaction. */
  public record Entry(TransactionId id, ExecutedTransaction transaction) {}

  public Block {
    transactions = List.copyOf(transactions);
  }

  /**
   * Decodes algod's msgpack response.
   *
   * @throws IllegalArgumentException if it is malformed, or the transactions do not match the
   *     header
   */
  static Block parse(byte[] response) {
    MsgpackMap block = MsgpackValue.parse(response).map().get("block").map();
    MsgpackMap header = block.without("txns");
    long round = header.get("rnd").uint64();
    long seconds = header.get("ts").uint64();
    Bytes32 genesisHash = header.get("gh").bytes32();
    if (genesisHash.isZero() || seconds < 0 || seconds > Instant.MAX.getEpochSecond()) {
      throw new IllegalArgumentException("the block has no valid header");
    }
    List<Entry> entries = new ArrayList<>();
    TransactionCount count = new TransactionCount();
    List<Bytes32> leaves = new ArrayList<>();
    for (MsgpackValue encoded : block.get("txns").list(Function.identity())) {
      MsgpackMap entry = encoded.map();
      TransactionId id = id(entry, header);
      entries.add(new Entry(id, ExecutedTransaction.ofBlockEntry(entry, count)));
      leaves.add(Sha512t256.hash("TL", id.bytes(), Sha512t256.hash("STIB", encoded.encoded())));
    }
    // The genesis block has no transactions, and commits to that in an older format.
    boolean isGenesis = round == 0 && entries.isEmpty();
    if (!isGenesis && !merkleRoot(leaves).equals(header.get("txn").bytes32())) {
      throw new IllegalArgumentException(
          "the transactions of block " + round + " do not match its header");
    }
    return new Block(
        round,
        Sha512t256.hash("BH", header.encoded()),
        header.get("prev").bytes32(),
        Instant.ofEpochSecond(seconds),
        genesisHash,
        entries);
  }

  /**
   * Computes a transaction's id. A block stores transactions without the genesis hash and genesis
   * id, so they are restored from the header before hashing.
   */
  private static TransactionId id(MsgpackMap entry, MsgpackMap header) {
    return TransactionId.of(
        entry
            .get("txn")
            .map()
            .withFixedBytes("gh", header.get("gh").bytes32())
            .with("gen", entry.get("hgi").bool() ? header.get("gen").text() : ""));
  }

  /**
   * Computes the Merkle root of a level of hashes. A hash without a right sibling is paired with
   * zeros.
   */
  private static Bytes32 merkleRoot(List<Bytes32> level) {
    if (level.size() <= 1) {
      return level.isEmpty() ? Bytes32.ZERO : level.getFirst();
    }
    List<Bytes32> parents = new ArrayList<>();
    for (int i = 0; i < level.size(); i += 2) {
      Bytes32 right = i + 1 < level.size() ? level.get(i + 1) : Bytes32.ZERO;
      parents.add(Sha512t256.hash("MA", level.get(i), right));
    }
    return merkleRoot(parents);
  }
}
