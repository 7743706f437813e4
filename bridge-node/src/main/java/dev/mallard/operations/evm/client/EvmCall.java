package dev.mallard.operations.evm.client;

import dev.mallard.chain.evm.Contention;
import dev.mallard.chain.evm.NonceTakenException;
import dev.mallard.chain.evm.NotReplacedException;
import dev.mallard.chain.evm.TransactionTemplate;
import dev.mallard.operations.family.model.Step;
import dev.mallard.operations.flow.send.Dispatch;
import dev.mallard.operations.flow.send.TransactionPort;
import dev.mallard.operations.flow.send.UrgentNonces;
import java.io.IOException;
import java.math.BigInteger;
import java.util.Optional;
import org.web3j.protocol.core.methods.response.TransactionReceipt;

/**
 * A planned EVM transaction: a call, a payment, or the creation of a contract. The executor chooses
 * its nonce and its fees.
 *
 * @param chain the client that sends it
 * @param to the called address, or empty for a creation
 * @param data the call data, or the creation code, in hex
 * @param cost estimates its gas for the plan
 */
public record EvmCall(
    Wallet from,
    ChainClient chain,
    String to,
    BigInteger wei,
    String data,
    Step.Cost cost,
    Gas gas,
    Rivalry rivalry,
    boolean endsBatch)
    implements Dispatch.Sendable<TransactionReceipt> {

  /** How a call gets its gas limit. */
  public sealed interface Gas {
    /** From the chain's estimate, with a margin. */
    record Estimated() implements Gas {}

    /** Without an estimate, for a call that cannot be simulated yet. */
    record Fixed(long limit) implements Gas {}
  }

  /**
   * The most gas that a call may need if the user has not asked for that call by name. Its step is
   * skipped if the estimate is higher.
   *
   * @param command the command that makes the call with any amount of gas
   */
  public record GasBound(long gasMax, String command) implements Gas {
    /** Returns a clause that says why a call above the bound is not sent, and how to send it. */
    public String exceeded() {
      return "it needs more than " + gasMax + " gas: to pay for that, run `" + command + "`";
    }
  }

  /**
   * What happens if another transaction of the account takes the call's nonce.
   *
   * @param contention when the nonce counts as lost
   * @param isDone whether the other transaction has done the work, as it has if another machine
   *     sent the same call. Otherwise the call is sent with a later nonce, unless this throws
   */
  public record Rivalry(Contention contention, Step.Check isDone) {}

  EvmCall(Wallet from, String to, BigInteger wei, String data, Step.Cost cost) {
    this(
        from,
        from.chain(),
        to,
        wei,
        data,
        cost,
        new Gas.Estimated(),
        new Rivalry(Contention.AWAIT_FINALITY, () -> false),
        /* endsBatch= */ false);
  }

  boolean isCreation() {
    return to.isEmpty();
  }

  /** Returns this call, sent through another client of the same chain. */
  public EvmCall via(ChainClient client) {
    return new EvmCall(from, client, to, wei, data, cost, gas, rivalry, endsBatch);
  }

  /** Returns this call with another estimate for the plan. */
  public EvmCall costing(Step.Cost other) {
    return new EvmCall(from, chain, to, wei, data, other, gas, rivalry, endsBatch);
  }

  EvmCall with(Gas other) {
    return new EvmCall(from, chain, to, wei, data, cost, other, rivalry, endsBatch);
  }

  EvmCall with(Rivalry other) {
    return new EvmCall(from, chain, to, wei, data, cost, gas, other, endsBatch);
  }

  /** Returns this call as the last of a Safe's batch, because later steps depend on its effect. */
  public EvmCall endingBatch() {
    return new EvmCall(from, chain, to, wei, data, cost, gas, rivalry, /* endsBatch= */ true);
  }

  @Override
  public Dispatch<?, TransactionReceipt> dispatch(
      boolean isLabelled, Optional<UrgentNonces> urgent) {
    return new CallDispatch(this, isLabelled, urgent);
  }

  /** Gives each attempt to send an {@link EvmCall} its gas limit and its nonce. */
  private static final class CallDispatch
      implements Dispatch<TransactionTemplate, TransactionReceipt>,
          Dispatch.Overtaking<TransactionTemplate> {
    /**
     * The maximum number of nonces to try for one transaction. A validator's running node uses the
     * same key, and may take a nonce first.
     */
    private static final int NONCES_TRIED_MAX = 8;

    private final EvmCall call;
    private final Wallet wallet;
    private final ChainClient chain;
    private final Optional<UrgentNonces> urgent;
    private final boolean overtakes;
    private final boolean readsNonce;

    /** Whether this attempt takes the nonce of a pending transaction. */
    private boolean isReplacing;

    CallDispatch(EvmCall call, boolean isLabelled, Optional<UrgentNonces> urgent) {
      this.call = call;
      this.wallet = call.from();
      this.chain = call.chain();
      this.urgent = urgent;
      // A creation cannot change its nonce, because the planned contract address depends on it.
      boolean choosesNonce = !call.isCreation() && !wallet.isSafe();
      boolean wasPinned = wallet.unpinNonce();
      this.overtakes = choosesNonce && urgent.isPresent();
      this.readsNonce = choosesNonce && !overtakes && (!wasPinned || isLabelled);
    }

    @Override
    public TransactionPort<TransactionTemplate> port() {
      return port(overtakes ? Contention.URGENT : call.rivalry().contention());
    }

    private TransactionPort<TransactionTemplate> port(Contention contention) {
      return new EvmTransactions(wallet, chain, wallet.signer(), contention, urgent);
    }

    @Override
    public Optional<TransactionTemplate> build() throws IOException {
      if (call.isCreation()) {
        wallet.requireCanDeploy();
      }
      long gas;
      if (call.gas() instanceof Gas.Fixed(long limit)) {
        gas = limit;
      } else {
        long needed = chain.gasNeeded(wallet, call.to(), call.wei(), call.data(), isReplacing);
        if (call.gas() instanceof GasBound bound && needed > bound.gasMax()) {
          return Optional.empty();
        }
        gas = GasEstimates.withMargin(chain, needed);
      }
      if (readsNonce) {
        // The planned nonce may have been used by a running node with the same key, or by an
        // earlier identical payment.
        wallet.advanceTo(chain.nonce(wallet.address()));
      }
      return Optional.of(new TransactionTemplate(call.to(), call.wei(), call.data(), gas));
    }

    @Override
    public String whySkipped() {
      return ((GasBound) call.gas()).exceeded();
    }

    @Override
    public boolean leavesFileOpen() {
      return !call.endsBatch();
    }

    @Override
    public boolean mustRetry(IOException failure, int attempt) throws IOException {
      if (!(failure instanceof NonceTakenException) || call.isCreation()) {
        throw failure;
      }
      BigInteger used = BigInteger.valueOf(wallet.takenNonce());
      advanceBeyond(used);
      if (call.rivalry().isDone().holds()) {
        return false;
      }
      if (attempt == NONCES_TRIED_MAX) {
        throw failure;
      }
      chain.report("another program used nonce " + used + "; retrying with the next nonce");
      return true;
    }

    @Override
    public TransactionReceipt result(String hash) throws IOException {
      return chain.awaitReceipt(hash);
    }

    @Override
    public Optional<Overtaking<TransactionTemplate>> overtaking() {
      return overtakes ? Optional.of(this) : Optional.empty();
    }

    @Override
    public void take(UrgentNonces.Choice choice) {
      wallet.setNonce(choice.nonce());
      isReplacing = choice.isReplacement();
    }

    @Override
    public Optional<TransactionPort<TransactionTemplate>> portBehind(IOException failure) {
      return failure instanceof NotReplacedException
          ? Optional.of(port(Contention.REPEATABLE))
          : Optional.empty();
    }

    @Override
    public void queueBehind() throws IOException {
      advanceBeyond(wallet.nonce());
    }

    private void advanceBeyond(BigInteger used) throws IOException {
      wallet.advanceTo(chain.nonce(wallet.address()).max(used.add(BigInteger.ONE)));
    }
  }
}
