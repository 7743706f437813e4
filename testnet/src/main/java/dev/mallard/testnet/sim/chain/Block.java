package dev.mallard.testnet.sim.chain;

import dev.mallard.chain.BlockHead;
import dev.mallard.chain.BlockRef;
import dev.mallard.stake.Hash32;
import java.nio.ByteBuffer;
import java.nio.ByteOrder;
import java.util.List;

/**
 * A block, and how far everything had come at its end.
 *
 * @param mix 64 bits that the block's hash spells out, and its children's follow from
 * @param marks of the contracts for each other chain
 */
record Block(
    BlockHead head, long mix, List<VirtualContracts.Mark> marks, List<Transaction> transactions) {

  long number() {
    return head.ref().number();
  }

  /** The header of a child; the salt tells it from one that it replaces. */
  static BlockHead headAfter(BlockHead parent, long mix, long timestampSeconds) {
    return new BlockHead(
        new BlockRef(parent.ref().number() + 1, hash(mix)), parent.ref().hash(), timestampSeconds);
  }

  static long mixAfter(long parent, long number, long salt) {
    return Chance.mix(Chance.mix(parent ^ number) ^ salt);
  }

  /** A hash that nothing else in the simulator has. */
  static Hash32 hash(long seed) {
    ByteBuffer bytes = ByteBuffer.allocate(Hash32.HASH_BYTES).order(ByteOrder.LITTLE_ENDIAN);
    for (long state = Chance.mix(seed); bytes.hasRemaining(); state = Chance.mix(state)) {
      bytes.putLong(state);
    }
    return Hash32.of(bytes.array());
  }
}
