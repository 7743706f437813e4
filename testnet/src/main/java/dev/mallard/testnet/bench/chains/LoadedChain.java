package dev.mallard.testnet.bench.chains;

import dev.mallard.chain.evm.TransactionTemplate;
import dev.mallard.testnet.harness.state.NetworkPlan;
import dev.mallard.testnet.scenarios.demo.workload.ChainUser;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import org.web3j.utils.Numeric;

/**
 * One anvil chain during one load: submits its outgoing transfers, and counts them and the incoming
 * ones. One thread polls and submits; any thread may read the counts.
 */
final class LoadedChain {
  /**
   * The price per gas of the transfers. It is half of the tip that anvil suggests to the bridge
   * nodes, so that transfers never crowd deliveries out of a block.
   */
  static final long TRANSFER_FEE_WEI = 500_000_000;

  /**
   * The base fee that is forced on the chain, 1,000 wei. Otherwise full blocks would raise it above
   * the price with which the transfers were signed in advance.
   */
  private static final String BASE_FEE = "0x3e8";

  /**
   * The most transfers that wait in the transaction pool. That many fill more than two blocks, and
   * more would only slow anvil down.
   */
  private static final int POOLED_MAX = 1_000;

  private final ChainUser user;
  private final TransactionFeed feed;
  private final TransactionTemplate transfer;
  private final String incomingToken;
  private final long firstNonce;
  private final long balanceBefore;
  private final List<String> unsent = new ArrayList<>();
  private long block;
  private long submitted;
  private long mined;
  private volatile long finalized;
  private volatile long received;

  /**
   * Starts counting at the chain's current state.
   *
   * @param transfer a transfer of 1 wei to the user's own account on the other chain
   */
  LoadedChain(ChainUser user, String incomingToken, TransactionTemplate transfer)
      throws IOException {
    this.user = user;
    this.feed = new TransactionFeed(user.side(), NetworkPlan.USER);
    this.transfer = transfer;
    this.incomingToken = incomingToken;
    this.firstNonce = nonce("latest");
    this.balanceBefore = balance();
  }

  /** Signs transfers until the given total is signed. */
  void signUpTo(long total) {
    while (submitted + unsent.size() < total) {
      unsent.add(feed.sign(transfer, TRANSFER_FEE_WEI));
    }
  }

  /** Submits transfers up to the given total, as far as the pool has capacity. */
  void submitUpTo(long total) throws IOException {
    long target = Math.min(total, mined + POOLED_MAX);
    signUpTo(target);
    List<String> due = unsent.subList(0, (int) (target - submitted));
    feed.submit(due);
    due.clear();
    submitted = target;
  }

  /** Updates the counts if the chain has a new block, and returns whether it has. */
  boolean poll() throws IOException {
    long newest = user.chain().node().blockNumber();
    if (newest == block) {
      return false;
    }
    block = newest;
    received = balance() - balanceBefore;
    mined = nonce("latest") - firstNonce;
    finalized = nonce("finalized") - firstNonce;
    user.chain().node().order("anvil_setNextBlockBaseFeePerGas", BASE_FEE);
    return true;
  }

  /** Returns the number of outgoing transfers in finalized blocks. */
  long finalized() {
    return finalized;
  }

  /**
   * Returns the number of incoming transfers that were paid out. The Inbox's count would include
   * receipts and failed transfers.
   */
  long received() {
    return received;
  }

  private long nonce(String tag) throws IOException {
    return Long.decode(
        user.chain().node().ask("eth_getTransactionCount", user.wallet().address(), tag));
  }

  private long balance() throws IOException {
    String call = user.token(incomingToken).balanceOf(user.wallet().address()).encodeFunctionCall();
    return Numeric.toBigInt(user.chain().call(incomingToken, call)).longValueExact();
  }
}
