package dev.mallard.testnet.sim.chain;

import dev.mallard.chain.BlockHead;
import dev.mallard.chain.BlockRef;
import dev.mallard.stake.Hash32;
import java.nio.ByteBuffer;
import java.nio.ByteOrder;
import java.util.List;

/**
 * A block of a simulated chain.
 *
 * @param hashSeed the 64-bit seed of the block's hash, from which its children's seeds are derived
 * @param marks snapshots of this chain's contracts at the end of the block, one per remote chain,
 *     which a reorg can restore
 */
record Block(
    BlockHead head,
    long hashSeed,
    List<VirtualContracts.Mark> marks,
    List<Transaction> transactions) {

  long number() {
    return head.ref().number();
  }

  /**
   * Returns the header of a child block.
   *
   * @param hashSeed the seed of the child's hash, from {@link #childSeed}; a block that replaces
   *     another in a reorg needs a different seed
   */
  static BlockHead childHead(BlockHead parent, long hashSeed, long timestampSeconds) {
    return new BlockHead(
        new BlockRef(parent.ref().number() + 1, hash(hashSeed)),
        parent.ref().hash(),
        timestampSeconds);
  }

  static long childSeed(long parent, long number, long salt) {
    return SeededRandom.mix(SeededRandom.mix(parent ^ number) ^ salt);
  }

  /** Expands a seed into a hash that is unique in the simulation. */
  static Hash32 hash(long seed) {
    ByteBuffer bytes = ByteBuffer.allocate(Hash32.HASH_BYTES).order(ByteOrder.LITTLE_ENDIAN);
    for (long state = SeededRandom.mix(seed);
        bytes.hasRemaining();
        state = SeededRandom.mix(state)) {
      bytes.putLong(state);
    }
    return Hash32.of(bytes.array());
  }
}
