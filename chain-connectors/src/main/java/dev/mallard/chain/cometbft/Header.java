package dev.mallard.chain.cometbft;

import dev.mallard.chain.BlockHead;
import dev.mallard.chain.BlockRef;
import dev.mallard.chain.proto.ProtoWriter;
import dev.mallard.stake.Hash32;
import java.time.Instant;
import java.util.List;
import org.apache.tuweni.bytes.Bytes;

/**
 * A block's header with all that its hash covers. On chains with an EVM this hash is the Ethereum
 * block hash too.
 *
 * @param lastBlock the parent
 * @param validatorsHash of the set that signs this block
 * @param nextValidatorsHash of the set that signs the next one
 * @param appHash the chain's state <b>before</b> this block
 * @param lastResultsHash what the transactions of the parent gave
 */
record Header(
    long blockVersion,
    long appVersion,
    String chainId,
    long height,
    Instant time,
    BlockId lastBlock,
    Bytes lastCommitHash,
    Bytes dataHash,
    Bytes validatorsHash,
    Bytes nextValidatorsHash,
    Bytes consensusHash,
    Bytes appHash,
    Bytes lastResultsHash,
    Bytes evidenceHash,
    Bytes proposer) {

  Bytes hash() {
    return MerkleRoot.of(
        List.of(
            new ProtoWriter().number(1, blockVersion).number(2, appVersion).toBytes(),
            new ProtoWriter().text(1, chainId).toBytes(),
            new ProtoWriter().number(1, height).toBytes(),
            timestamp(time).toBytes(),
            lastBlock.proto().toBytes(),
            wrapped(lastCommitHash),
            wrapped(dataHash),
            wrapped(validatorsHash),
            wrapped(nextValidatorsHash),
            wrapped(consensusHash),
            wrapped(appHash),
            wrapped(lastResultsHash),
            wrapped(evidenceHash),
            wrapped(proposer)));
  }

  /** As the chain's JSON-RPC should name it. */
  BlockHead head() {
    Hash32 parent =
        lastBlock.hash().isEmpty() ? Hash32.ZERO : Hash32.of(lastBlock.hash().toArrayUnsafe());
    return new BlockHead(
        new BlockRef(height, Hash32.of(hash().toArrayUnsafe())), parent, time.getEpochSecond());
  }

  static ProtoWriter timestamp(Instant time) {
    return new ProtoWriter().number(1, time.getEpochSecond()).number(2, time.getNano());
  }

  private static Bytes wrapped(Bytes value) {
    return new ProtoWriter().bytes(1, value).toBytes();
  }
}
