package dev.mallard.testnet.campaign.rpc;

import dev.mallard.chain.Accumulator;
import dev.mallard.chain.BlockHead;
import dev.mallard.chain.BlockRef;
import dev.mallard.chain.KeccakAccumulator;
import dev.mallard.chain.OutboxEntry;
import dev.mallard.stake.Hash32;
import dev.mallard.stake.StreamId;
import dev.mallard.testnet.campaign.chain.ModelBlock;
import dev.mallard.testnet.campaign.chain.ModelChain;
import dev.mallard.testnet.campaign.chain.ModelLog;
import dev.mallard.testnet.campaign.chain.ModelState;
import dev.mallard.testnet.campaign.schedule.Fault;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import org.apache.tuweni.bytes.Bytes;

/** Generates the blocks of false but internally consistent chains, which faulty endpoints serve. */
final class FalseChains {

  /**
   * The number of blocks by which the other network, which an endpoint with a wrong URL serves, is
   * ahead of the real chain.
   */
  static final int FOREIGN_LEAD = 300;

  private static final long FOREIGN_SALT = 1;
  private static final long FORGED_SALT = 2;
  private static final Accumulator ACCUMULATOR = new KeccakAccumulator();

  private final ModelChain chain;
  private final Map<Fault, Map<Hash32, ModelBlock>> forged = new HashMap<>();

  FalseChains(ModelChain chain) {
    this.chain = chain;
  }

  /**
   * Returns a block of the other network that an endpoint with a wrong URL serves. That network has
   * the same contracts as the real chain, but no messages.
   */
  ModelBlock foreign(long number) {
    ModelBlock template = chain.latest();
    BlockHead head =
        new BlockHead(
            new BlockRef(number, ModelBlock.hash(number, FOREIGN_SALT)),
            ModelBlock.hash(number - 1, FOREIGN_SALT),
            chain
                .block(Math.clamp(number - FOREIGN_LEAD, 0, template.number()))
                .head()
                .timestampSeconds());
    ModelState state = ModelState.empty(chain.validators().size());
    return new ModelBlock(
        head, template.baseFee(), template.gasLimit(), state, List.of(), List.of());
  }

  /**
   * Returns a block of a forged chain that diverges when the fault begins. Its messages have
   * different payloads, and its Inbox claims a delivery in every block. {@link Fault#variant}
   * decides whether its blocks keep the real chain's hashes or get forged ones.
   */
  ModelBlock forged(Fault fault, long number) {
    ModelBlock real = chain.block(number);
    if (number <= chain.heightsAt(fault.fromMillis()).latest()) {
      return real;
    }
    Map<Hash32, ModelBlock> known = forged.computeIfAbsent(fault, _ -> new HashMap<>());
    ModelBlock block = known.get(real.head().ref().hash());
    if (block == null) {
      long first = number;
      while (first - 1 > chain.heightsAt(fault.fromMillis()).latest()
          && !known.containsKey(chain.block(first - 1).head().ref().hash())) {
        first--;
      }
      block = forged(fault, first - 1);
      for (long next = first; next <= number; next++) {
        block = forge(chain.block(next), block, fault.variant(2) == 0);
        known.put(chain.block(next).head().ref().hash(), block);
      }
    }
    return block;
  }

  private ModelBlock forge(ModelBlock real, ModelBlock parent, boolean keepsHash) {
    StreamId stream = chain.outgoing();
    Hash32 acc = parent.state().sentAcc();
    List<ModelLog> logs = new ArrayList<>();
    for (ModelLog log : real.logs()) {
      if (log.entry().isPresent()) {
        OutboxEntry entry = log.entry().get().withPayload(Bytes.of(0xba, 0xd0));
        acc = ACCUMULATOR.extend(stream, acc, entry);
        logs.add(ModelLog.sent(stream.destination(), entry, acc, log.transaction()));
      }
    }
    ModelState.Inbox before = parent.state().inbox();
    Hash32 forgedHash =
        ModelBlock.hash(real.number(), FORGED_SALT + real.head().ref().hash().hashCode());
    ModelState.Inbox inbox =
        new ModelState.Inbox(before.count() + 3, before.sequence() + 3, forgedHash);
    logs.add(
        ModelLog.delivered(
            stream.destination(), before.count(), inbox, chain.validators().keyOf(0), forgedHash));
    BlockHead head =
        keepsHash
            ? real.head()
            : new BlockHead(
                new BlockRef(real.number(), forgedHash),
                parent.head().ref().hash(),
                real.head().timestampSeconds());
    ModelState state = real.state();
    return new ModelBlock(
        head,
        real.baseFee(),
        real.gasLimit(),
        new ModelState(state.sent(), acc, state.unpaid(), inbox, state.nonces()),
        logs,
        real.receipts());
  }
}
