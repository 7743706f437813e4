package dev.mallard.testnet.campaign.chain;

import dev.mallard.chain.BlockEntries;
import dev.mallard.chain.BlockHead;
import dev.mallard.stake.Hash32;
import dev.mallard.testnet.sim.chain.SeededRandom;
import java.nio.ByteBuffer;
import java.util.List;
import java.util.Optional;

/**
 * A block of the model chain, with the state after its execution.
 *
 * @param baseFee the base fee in wei per gas; 0 on a chain with free gas
 * @param receipts the receipts of the validators' transactions
 */
public record ModelBlock(
    BlockHead head,
    long baseFee,
    long gasLimit,
    ModelState state,
    List<ModelLog> logs,
    List<Receipt> receipts) {

  /** The outcome of a mined transaction. */
  public record Receipt(ModelTransaction transaction, boolean isSuccess, long gasUsed) {}

  /**
   * Returns a block hash that encodes the block's number. The salt distinguishes competing blocks
   * of one height.
   */
  public static Hash32 hash(long number, long salt) {
    return Hash32.of(
        ByteBuffer.allocate(Hash32.HASH_BYTES)
            .putLong(SeededRandom.mix(salt ^ SeededRandom.mix(number)))
            .putLong(number)
            .array());
  }

  /** Returns the block number that {@link #hash} encoded in a hash. */
  public static long numberOf(Hash32 hash) {
    return ByteBuffer.wrap(hash.toBytes()).getLong(Long.BYTES);
  }

  public long number() {
    return head.ref().number();
  }

  /** Returns the entries that the Outbox sent in this block, if any. */
  public Optional<BlockEntries> entries() {
    List<ModelLog> sent = logs.stream().filter(log -> log.entry().isPresent()).toList();
    return sent.isEmpty()
        ? Optional.empty()
        : Optional.of(
            new BlockEntries(
                head,
                sent.stream().flatMap(log -> log.entry().stream()).toList(),
                sent.stream().map(ModelLog::transaction).toList()));
  }
}
