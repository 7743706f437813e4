package dev.mallard.operations.evm.price;

import dev.mallard.chain.evm.EvmReceipt;
import dev.mallard.chain.evm.EvmTransaction;
import dev.mallard.chain.evm.internal.contracts.InboxReader;
import dev.mallard.chain.evm.internal.contracts.StakeRegistryReader;
import dev.mallard.chain.model.ValidatorSet;
import dev.mallard.contracts.Inbox;
import dev.mallard.operations.evm.client.ChainClient;
import dev.mallard.operations.evm.client.PinnedChain;
import dev.mallard.operations.family.model.price.DeliveryTotals;
import dev.mallard.stake.BridgeAddress;
import dev.mallard.stake.Hash32;
import dev.mallard.stake.RsmId;
import java.io.IOException;
import java.math.BigInteger;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import org.web3j.protocol.core.methods.response.Log;

/**
 * Tracks the cost and fees of one stream's most recent successful deliveries. Only deliveries by
 * the destination's validators and validator candidates count, because any other account could
 * distort the result by submitting needlessly expensive deliveries. An update searches only the
 * logs of new blocks, and fetches the transaction and receipt of each new delivery that it keeps.
 * Not thread-safe.
 */
public final class RecentDeliveries {
  private final BigInteger source;
  private final int deliveriesMax;
  private final long blocksMax;

  /** The measured deliveries, newest first. */
  private List<Measured> measured = List.of();

  private long nextBlock;

  private record Measured(long block, DeliveryTotals cost) {}

  /**
   * Creates a tracker that keeps at most {@code deliveriesMax} deliveries from the newest {@code
   * blocksMax} blocks.
   */
  public RecentDeliveries(RsmId source, int deliveriesMax, long blocksMax) {
    this.source = BigInteger.valueOf(source.value());
    this.deliveriesMax = deliveriesMax;
    this.blocksMax = blocksMax;
  }

  /**
   * Reads the new deliveries up to the destination's pinned block. A failure leaves the state
   * unchanged.
   */
  public void update(PinnedChain destination) throws IOException {
    long last = destination.block();
    long oldest = Math.max(destination.file().deploymentBlock(), last - blocksMax + 1);
    Set<BridgeAddress> validators = validators(destination);
    List<Log> logs = new ArrayList<>();
    var _ =
        destination
            .events(destination.file().inbox(), Inbox.DELIVERED_EVENT, source)
            .since(Math.max(oldest, nextBlock))
            .newest(log ->
                blockOf(log) <= last
                    && validators.contains(InboxReader.DELIVERED.decode(log).submitter())
                    && logs.add(log)
                    && logs.size() == deliveriesMax);
    List<Measured> all = new ArrayList<>();
    for (Log log : logs) {
      measure(destination.chain(), log).ifPresent(all::add);
    }

    measured.stream().filter(old -> old.block() >= oldest && old.block() <= last).forEach(all::add);
    measured = all.stream().limit(deliveriesMax).toList();
    nextBlock = last + 1;
  }

  /** Returns the totals of the deliveries that carried at least one message. */
  public DeliveryTotals withMessages() {
    return sum(true);
  }

  /**
   * Returns the totals of the deliveries that carried only system entries, such as receipts, which
   * pay no fee.
   */
  public DeliveryTotals withoutMessages() {
    return sum(false);
  }

  private DeliveryTotals sum(boolean hasMessages) {
    return DeliveryTotals.sum(
        measured.stream()
            .map(Measured::cost)
            .filter(cost -> (cost.messages() > 0) == hasMessages)
            .toList());
  }

  private static Set<BridgeAddress> validators(PinnedChain chain) throws IOException {
    StakeRegistryReader registry = chain.registryReader();
    List<ValidatorSet.Member> all = new ArrayList<>(chain.read(registry.candidates()));
    BigInteger epoch = chain.read(registry.epoch());
    if (epoch.signum() > 0) { // A key that has resigned still validates until the epoch ends.
      all.addAll(chain.read(registry.table(epoch)).members());
    }
    return all.stream().map(ValidatorSet.Member::key).collect(Collectors.toSet());
  }

  private static long blockOf(Log log) {
    return log.getBlockNumber().longValueExact();
  }

  /**
   * Returns the cost and fees of one delivery, or empty if its transaction was pruned, was lost in
   * a reorg, or cannot be decoded.
   */
  private static Optional<Measured> measure(ChainClient chain, Log log) throws IOException {
    Hash32 hash = Hash32.fromHex(log.getTransactionHash());
    Optional<EvmTransaction> sent = chain.blocks().transaction(hash);
    Optional<EvmReceipt> receipt = chain.blocks().receipt(hash);
    if (sent.isEmpty() || receipt.isEmpty()) {
      return Optional.empty();
    }
    // Transaction receipts from before EIP-1559 have no effective gas price.
    Optional<BigInteger> price = receipt.get().gasPrice().or(sent.get()::gasPrice);
    if (price.isEmpty()) {
      return Optional.empty();
    }
    DeliveryTotals paid =
        DeliveryTotals.ofTransaction(receipt.get().gasUsed(), price.get(), receipt.get().dataFee());
    int executed = InboxReader.DELIVERED.decode(log).outcomes().size();
    try {
      return Optional.of(
          new Measured(
              blockOf(log), paid.plus(DeliveryInput.messages(sent.get().call().data(), executed))));
    } catch (IOException unusualEncoding) {
      return Optional.empty();
    }
  }
}
