package dev.mallard.testnet.bench.chains;

import dev.mallard.chain.evm.TransactionTemplate;
import dev.mallard.testnet.demo.evidence.StreamEvidence;
import dev.mallard.testnet.demo.workload.ChainUser;
import java.io.IOException;
import java.math.BigInteger;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.List;

/** The deliveries that one chain executed in a burst, signed again for a replay without nodes. */
final class RecordedDeliveries {
  /** The test account that sends all deliveries, so that its nonces keep them in order. */
  private static final int RELAYER = 2;

  private final TransactionFeed feed;
  private final Deque<Signed> unsent = new ArrayDeque<>();

  /** A delivery, and the number of the burst's transfers that must be final before it is sent. */
  private record Signed(String raw, long needs) {}

  /**
   * Reads and signs the successful deliveries. The failed ones are the bridge's own waste.
   *
   * @param transfers the number of transfers in this direction
   */
  RecordedDeliveries(
      ChainUser destination, List<StreamEvidence.DeliveryTransaction> deliveries, int transfers)
      throws IOException {
    this.feed = new TransactionFeed(destination.side(), RELAYER);
    var successful =
        deliveries.stream().filter(StreamEvidence.DeliveryTransaction::successful).toList();
    List<String> inputs = new ArrayList<>();
    // All get the largest gas limit: if one does not fit into a block, anvil tries the sender's
    // next one, and drops it for its nonce.
    long gas = 0;
    for (var delivery : successful) {
      var sent =
          destination
              .chain()
              .web3j()
              .ethGetTransactionByHash(delivery.hash())
              .send()
              .getTransaction()
              .orElseThrow(() -> new IOException("the chain has lost delivery " + delivery.hash()));
      inputs.add(sent.getInput());
      gas = Math.max(gas, sent.getGas().longValueExact());
    }
    String inbox = destination.side().deployed().inbox();
    for (int i = 0; i < inputs.size(); i++) {
      var call = new TransactionTemplate(inbox, BigInteger.ZERO, inputs.get(i), gas);
      // The entries include a few receipts, which the last transfers must not wait for.
      long entries = successful.get(i).lastIndex() - successful.getFirst().firstIndex() + 1;
      unsent.add(
          new Signed(
              feed.sign(call, 2 * LoadedChain.TRANSFER_FEE_WEI), Math.min(entries, transfers)));
    }
  }

  /** Submits the deliveries that are due once the source has finalized so many transfers. */
  void submitDue(long finalized) throws IOException {
    List<String> due = new ArrayList<>();
    while (!unsent.isEmpty() && unsent.getFirst().needs() <= finalized) {
      due.add(unsent.removeFirst().raw());
    }
    feed.submit(due);
  }
}
