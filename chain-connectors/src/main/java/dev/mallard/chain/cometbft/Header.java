package dev.mallard.chain.cometbft;

import com.google.protobuf.ByteString;
import com.google.protobuf.BytesValue;
import com.google.protobuf.Int64Value;
import com.google.protobuf.MessageLite;
import com.google.protobuf.StringValue;
import dev.mallard.chain.BlockHead;
import dev.mallard.chain.BlockRef;
import dev.mallard.chain.generated.cometbft.ConsensusVersion;
import dev.mallard.chain.generated.cometbft.Timestamp;
import dev.mallard.stake.Hash32;
import java.time.Instant;
import java.util.stream.Stream;
import org.apache.tuweni.bytes.Bytes;

/**
 * A block header, with every field that its hash covers. On chains with an EVM, that hash is also
 * the Ethereum block hash.
 *
 * @param lastBlock the parent block's id
 * @param validatorsHash the hash of the validator set that signs this block
 * @param nextValidatorsHash the hash of the validator set that signs the next block
 * @param appHash the hash of the application state <b>before</b> this block
 * @param lastResultsHash the hash of the results of the parent block's transactions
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
        Stream.<MessageLite>of(
                ConsensusVersion.newBuilder().setBlock(blockVersion).setApp(appVersion).build(),
                StringValue.of(chainId),
                Int64Value.of(height),
                timestamp(time),
                lastBlock.proto(),
                wrapped(lastCommitHash),
                wrapped(dataHash),
                wrapped(validatorsHash),
                wrapped(nextValidatorsHash),
                wrapped(consensusHash),
                wrapped(appHash),
                wrapped(lastResultsHash),
                wrapped(evidenceHash),
                wrapped(proposer))
            .map(field -> Bytes.wrap(field.toByteArray()))
            .toList());
  }

  /**
   * Returns the number, hash, parent hash and timestamp that the chain's JSON-RPC should report for
   * this block.
   */
  BlockHead head() {
    Hash32 parent =
        lastBlock.hash().isEmpty() ? Hash32.ZERO : Hash32.of(lastBlock.hash().toArrayUnsafe());
    return new BlockHead(
        new BlockRef(height, Hash32.of(hash().toArrayUnsafe())), parent, time.getEpochSecond());
  }

  static Timestamp timestamp(Instant time) {
    return Timestamp.newBuilder()
        .setSeconds(time.getEpochSecond())
        .setNanos(time.getNano())
        .build();
  }

  private static BytesValue wrapped(Bytes value) {
    return BytesValue.of(ByteString.copyFrom(value.toArrayUnsafe()));
  }
}
