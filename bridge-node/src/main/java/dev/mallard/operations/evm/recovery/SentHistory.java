package dev.mallard.operations.evm.recovery;

import dev.mallard.chain.BundleLimits;
import dev.mallard.chain.KeccakAccumulator;
import dev.mallard.chain.OutboxEntry;
import dev.mallard.contracts.Outbox;
import dev.mallard.operations.evm.client.DeployedChain;
import dev.mallard.operations.evm.client.SentSearch;
import dev.mallard.operations.evm.deploy.ChainCapacity;
import dev.mallard.stake.Hash32;
import dev.mallard.stake.StreamId;
import java.io.IOException;
import java.math.BigInteger;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import org.web3j.protocol.core.methods.response.Log;

/**
 * The history of the entries that an Outbox has sent to one chain, reconstructed from its logs:
 * each entry's hash and accumulator, and the bundle boundaries that honest nodes compute ([OUT-3]).
 * It needs about 100 bytes of memory per entry.
 */
public final class SentHistory {
  private final DeployedChain source;
  private final StreamId stream;
  private final BundleLimits limits;
  private final List<Hash32> hashes = new ArrayList<>();
  private final List<Hash32> accs = new ArrayList<>(List.of(Hash32.ZERO));

  /** The entry count at the end of each bundle, indexed by bundle number. */
  private final List<Long> bundleEnds = new ArrayList<>(List.of(0L));

  /** The entries of the block that is being read, which are not yet split into bundles. */
  private final List<OutboxEntry> unbundled = new ArrayList<>();

  private long unbundledBlock = -1;
  private long lastBlock;

  /** Reads the whole stream from the source's logs. */
  SentHistory(DeployedChain source, DeployedChain destination) throws IOException {
    this.source = source;
    this.stream = new StreamId(source.id(), destination.id());
    this.limits =
        ChainCapacity.hasVersion1Limits(source)
            ? BundleLimits.V1
            : ChainCapacity.recordedLimits(source, destination.number());
    replay();
  }

  /** Reads all of the stream's logs, and checks them against the Outbox's accumulator. */
  private void replay() throws IOException {
    BigInteger to = BigInteger.valueOf(stream.destination().value());
    var state = source.read(source.outboxReader().stream(to));
    lastBlock = source.chain().latestBlock();
    source.events(source.file().outbox(), Outbox.SENT_EVENT, to).forEach(lastBlock, this::add);
    cut();
    if (!hasAccumulator(state.count(), state.acc())) {
      throw new IOException(
          "the logs from "
              + source.rpcLabel()
              + " do not match the Outbox's accumulator: use an RPC that has all logs since"
              + " block "
              + source.file().deploymentBlock());
    }
  }

  private void add(Log log) {
    long block = log.getBlockNumber().longValueExact();
    if (block != unbundledBlock) {
      cut();
      unbundledBlock = block;
    }
    SentSearch.Sent sent = SentSearch.read(source.file(), log);
    unbundled.add(sent.entry());
    hashes.add(sent.hash());
    accs.add(KeccakAccumulator.extend(accs.getLast(), hashes.getLast()));
  }

  private void cut() {
    int from = 0;
    while (from < unbundled.size()) {
      from = limits.cut(unbundled, from);
      bundleEnds.add(unbundled.get(from - 1).index());
    }
    unbundled.clear();
  }

  /** Returns the number of entries that were sent. */
  public long count() {
    return hashes.size();
  }

  /** Returns the number of the newest block that was read. */
  public long lastBlock() {
    return lastBlock;
  }

  /** Returns whether the stream had the given accumulator after {@code count} entries. */
  boolean hasAccumulator(long count, Hash32 acc) {
    return count <= count() && accs.get(Math.toIntExact(count)).equals(acc);
  }

  /**
   * Returns whether the source really has a bundle numbered {@code sequence} that ends after {@code
   * count} entries with the accumulator {@code acc}. Honest validators attest only to values that
   * pass this check.
   */
  boolean endsBundle(long count, long sequence, Hash32 acc) {
    return hasAccumulator(count, acc) && Collections.binarySearch(bundleEnds, count) == sequence;
  }

  /** Returns whether the entry with the given hash was sent at the given index. */
  boolean isSent(long index, Hash32 hash) {
    return index <= count() && hashes.get(Math.toIntExact(index - 1)).equals(hash);
  }

  /** Returns whether the entry with the given hash was sent at any index. */
  boolean contains(Hash32 hash) {
    return hashes.reversed().contains(hash);
  }
}
