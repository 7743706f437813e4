package dev.mallard.testnet.campaign.chain;

import dev.mallard.chain.BlockEntries;
import dev.mallard.chain.BlockHead;
import dev.mallard.stake.Hash32;
import dev.mallard.testnet.sim.chain.Chance;
import java.nio.ByteBuffer;
import java.util.List;
import java.util.Optional;

/**
 * A block, with the state after it.
 *
 * @param baseFee 0 on a chain with free gas
 * @param receipts of the validators' transactions
 */
public record ModelBlock(
    BlockHead head,
    long baseFee,
    long gasLimit,
    ModelState state,
    List<ModelLog> logs,
    List<Receipt> receipts) {

  /** A mined transaction. */
  public record Receipt(ModelTransaction transaction, boolean isSuccess, long gasUsed) {}

  /** Returns a block hash that names the block's number; the salt tells rival blocks apart. */
  public static Hash32 hash(long number, long salt) {
    return Hash32.of(
        ByteBuffer.allocate(Hash32.HASH_BYTES)
            .putLong(Chance.mix(salt ^ Chance.mix(number)))
            .putLong(number)
            .array());
  }

  /** Returns the number that a hash names. */
  public static long numberOf(Hash32 hash) {
    return ByteBuffer.wrap(hash.toBytes()).getLong(Long.BYTES);
  }

  /** Returns this block's number. */
  public long number() {
    return head.ref().number();
  }

  /** Returns what the Outbox sent in this block, if anything. */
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
