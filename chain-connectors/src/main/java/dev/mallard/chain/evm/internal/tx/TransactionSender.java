package dev.mallard.chain.evm.internal.tx;

import dev.mallard.chain.ChainUnavailableException;
import dev.mallard.chain.SendingProblem;
import dev.mallard.chain.evm.ChainProfile;
import dev.mallard.chain.evm.FeeOptions;
import dev.mallard.chain.evm.NotReplacedException;
import dev.mallard.chain.evm.TransactionTemplate;
import dev.mallard.chain.evm.internal.probe.GasPrice;
import dev.mallard.chain.evm.internal.rpc.RpcCall;
import dev.mallard.chain.evm.internal.rpc.RpcPool;
import dev.mallard.chain.evm.internal.rpc.RpcResponse;
import dev.mallard.chain.evm.internal.rpc.SendVerdict;
import java.math.BigInteger;
import java.util.List;
import java.util.Optional;
import java.util.function.Consumer;

/**
 * Prices, signs and broadcasts transactions, for both nodes and CLI commands. If another fee or
 * transaction type can overcome a rejection, it retries under the same nonce. The caller chooses
 * nonces. Thread-safe.
 */
public final class TransactionSender {
  /**
   * The most attempts for one transaction: enough to double the tip from its minimum to 500 gwei.
   */
  private static final int ATTEMPTS_MAX = 22;

  /**
   * A transaction's gas limit stays at least 1/128 below the block gas limit, because validators
   * can move that limit by up to 1/1024 in each block.
   */
  private static final int GAS_LIMIT_MARGIN_DIVISOR = 128;

  private final RpcPool pool;
  private final Broadcaster broadcaster;
  private final FeePolicy policy;
  private final Optional<Boolean> isLegacyConfigured;
  private final long transactionGasMax;
  private volatile boolean isTypedRefused;

  public TransactionSender(RpcPool pool, FeeOptions options, ChainProfile profile) {
    this.pool = pool;
    this.broadcaster = new Broadcaster(pool);
    this.policy = new FeePolicy(options);
    this.isLegacyConfigured = profile.isLegacy();
    this.transactionGasMax = profile.transactionGasMax();
  }

  /**
   * The result of a broadcast: the last version of the transaction that was sent, and the response
   * to act on.
   *
   * @param isPooled whether any endpoint accepted the transaction, even if the verdict is another
   *     endpoint's rejection
   */
  public record Broadcast(
      SenderAccount.Signed signed, SendVerdict verdict, RpcResponse response, boolean isPooled) {
    /** Returns an error message that quotes the endpoint's response and gives the remedy. */
    String refusal() {
      return "the chain node says " + response + "; " + remedy();
    }

    /** Returns advice for the operator on how to resolve the rejection. */
    String remedy() {
      return switch (verdict) {
        case UNDERPRICED -> "raise fee-wei-max above " + signed.fees().feePerGas();
        case OVER_FEE_CAP ->
            "raise the chain node's fee cap (rpc.txfeecap, rpc-tx-feecap or rpc-tx-fee-cap)";
        case TOO_LARGE -> "raise the chain node's limit, or set transaction-gas-max to it";
        case GAS_TOO_LOW ->
            "the chain demands a higher gas limit: check that the chain node is up to date, so"
                + " that its eth_estimateGas follows the pool's rules";
        case WRONG_TYPE -> "correct or remove transaction-type";
        case CANNOT_PAY -> "fund the account";
        case NONCE_USED, OUTBID ->
            "another program sends from this account, perhaps its own node: try again";
        case ACCEPTED, UNKNOWN ->
            "see the chain node's log; `mallard probe` shows the chain's profile";
      };
    }
  }

  GasPrice price() throws ChainUnavailableException {
    return pool.read("the gas price", GasPrice::read);
  }

  /** Returns the configured gas limit of a transaction, or the chain's if that is lower. */
  public long gasMax(GasPrice price) {
    return Math.min(policy.options().gasMax(), chainGasMax(price));
  }

  /**
   * Returns the highest gas limit that the chain accepts for a transaction: the limit in the
   * chain's profile, or slightly less than the block gas limit if that is lower.
   */
  long chainGasMax(GasPrice price) {
    return Math.min(
        transactionGasMax, price.blockGasMax() - price.blockGasMax() / GAS_LIMIT_MARGIN_DIVISOR);
  }

  /** Returns the fees for a new transaction. */
  public Fees suggest(GasPrice price) {
    return isLegacy(price) ? suggestMinimal(price) : policy.suggest(price.baseFee(), price.tip());
  }

  private Fees suggestMinimal(GasPrice price) {
    return policy.suggestMinimal(
        price.baseFee(), isLegacy(price) ? price.legacyTip() : price.tip());
  }

  /**
   * Returns a price that ignores the chain's apparent minimum ({@link GasPrice#minimum}) if the
   * funds cover the suggested tip but not that minimum. The apparent minimum may be just the price
   * that another sender has paid. Otherwise returns the price unchanged.
   */
  GasPrice affordable(GasPrice price, long gas, BigInteger funds) {
    BigInteger feeMax = funds.divide(BigInteger.valueOf(Math.max(1, gas)));
    GasPrice lower = price.withoutMinimum();
    return suggest(price).feePerGas().compareTo(feeMax) > 0
            && suggest(lower).feePerGas().compareTo(feeMax) <= 0
        ? lower
        : price;
  }

  /**
   * Like {@link #affordable(GasPrice, long, BigInteger)}, but reads the account's balance itself,
   * and only if the price includes an apparent minimum.
   */
  GasPrice affordable(GasPrice price, SenderAccount account, TransactionTemplate template)
      throws ChainUnavailableException {
    if (!price.isMinimumPaid()) {
      return price;
    }
    return affordable(price, template.gas(), fundsForGas(account, template));
  }

  private BigInteger fundsForGas(SenderAccount account, TransactionTemplate template)
      throws ChainUnavailableException {
    RpcCall call = new RpcCall("eth_getBalance", List.of(account.address().toHex(), "latest"));
    return pool.read(
            "the balance", endpoint -> endpoint.send(call).object("the balance").asQuantity())
        .subtract(template.value());
  }

  /**
   * Returns higher fees with which to try again to replace a pooled transaction whose fees are
   * unknown.
   *
   * @throws NotReplacedException if the maximum fee or the balance allows no higher fees
   */
  public Fees outbidUnknown(
      SenderAccount account, TransactionTemplate template, long nonce, Fees refused, GasPrice price)
      throws ChainUnavailableException, NotReplacedException {
    BigInteger affordable =
        fundsForGas(account, template).divide(BigInteger.valueOf(template.gas()));
    return policy
        .doubleBoth(refused, suggest(price), affordable)
        .orElseThrow(() -> new NotReplacedException(nonce, refused.feePerGas()));
  }

  /**
   * Returns the bumped fees for a replacement transaction, or empty if the fee cannot be raised
   * further.
   */
  Optional<Fees> raise(Fees before, GasPrice price) {
    return policy.raise(before, suggest(price));
  }

  /**
   * Returns bumped fees as {@link #raise} does, or empty if they would exceed twice the fee of a
   * new transaction. This is for cases in which a higher fee may not help, such as a failed
   * broadcast, or a transaction that is pending while no blocks appear because the chain may have
   * halted. That limit does not apply to fees whose tip is too low: their fee cap may date from a
   * higher base fee, and a replacement must exceed it.
   */
  Optional<Fees> raiseAfterTimeout(Fees before, GasPrice price) {
    BigInteger max = suggest(price).feePerGas().shiftLeft(1);
    return raise(before, price)
        .filter(fees -> fees.feePerGas().compareTo(max) <= 0 || isTipTooLow(before, price));
  }

  /** Returns whether fees that were chosen earlier still pay the current price. */
  boolean isSufficient(Fees fees, GasPrice price) {
    return fees.feePerGas().compareTo(price.total()) >= 0 && !isTipTooLow(fees, price);
  }

  private boolean isTipTooLow(Fees fees, GasPrice price) {
    return !isLegacy(price) && fees.priorityFee().compareTo(suggest(price).priorityFee()) < 0;
  }

  /**
   * Returns a problem if the base fee exceeds the configured maximum fee, so that no block can
   * include a transaction.
   */
  public Optional<SendingProblem> boundProblem(GasPrice price) {
    BigInteger max = policy.options().feePerGasMax();
    return price.baseFee().compareTo(max) <= 0
        ? Optional.empty()
        : Optional.of(
            new SendingProblem(
                "the base fee of " + price.baseFee() + " wei per gas exceeds fee-wei-max = " + max,
                "raise fee-wei-max, or wait until the price falls"));
  }

  boolean isLegacy(GasPrice price) {
    return isLegacyConfigured.orElse(isTypedRefused || !price.hasBaseFee());
  }

  /**
   * Signs and broadcasts a transaction. If another fee or transaction type may overcome a
   * rejection, it retries with that, for at most {@link #ATTEMPTS_MAX} attempts in total.
   *
   * @param beforeSending receives each version before it is broadcast; that version may be mined
   *     even if this method throws
   */
  public Broadcast send(
      SenderAccount account,
      TransactionTemplate template,
      long nonce,
      Fees first,
      GasPrice price,
      Consumer<SenderAccount.Signed> beforeSending)
      throws ChainUnavailableException {
    return send(account, template, nonce, first, price, beforeSending, false);
  }

  /**
   * Signs and broadcasts a transaction, and retries with another fee or transaction type after a
   * rejection.
   *
   * @param isStrict if set, waits for all healthy endpoints, and retries after a rejection even if
   *     another endpoint accepted the transaction; see {@link Broadcaster#offer}
   */
  Broadcast send(
      SenderAccount account,
      TransactionTemplate template,
      long nonce,
      Fees first,
      GasPrice price,
      Consumer<SenderAccount.Signed> beforeSending,
      boolean isStrict)
      throws ChainUnavailableException {
    Fees fees = first;
    boolean wasLegacy = isLegacy(price);
    for (int attempts = 1; ; attempts++) {
      boolean isLegacy = isLegacy(price);
      SenderAccount.Signed signed = account.sign(template, nonce, fees, isLegacy);
      beforeSending.accept(signed);

      Broadcaster.Outcome outcome = broadcaster.offer(signed, isStrict);
      SendVerdict verdict = SendVerdict.of(outcome.response());

      Optional<Fees> next =
          switch (verdict) {
            case UNDERPRICED ->
                policy.doubleTip(fees, suggest(price), suggest(price.withMinimum()));
            case OVER_FEE_CAP -> attempts == 1 ? reducedFees(fees, price) : Optional.empty();
            case WRONG_TYPE ->
                isLegacy == wasLegacy ? switchType(isLegacy, price) : Optional.empty();
            default -> Optional.empty();
          };
      if (next.isEmpty() || attempts == ATTEMPTS_MAX) {
        return new Broadcast(signed, verdict, outcome.response(), outcome.isPooled());
      }
      fees = next.get();
    }
  }

  /**
   * Sends a pending transaction to the healthy endpoints that have not responded to it, and returns
   * whether any of them accepts it.
   */
  boolean offerToRemaining(SenderAccount.Signed signed) {
    return broadcaster.offerToRemaining(signed);
  }

  private Optional<Fees> reducedFees(Fees refused, GasPrice price) {
    return Optional.of(suggestMinimal(price))
        .filter(minimal -> minimal.feePerGas().compareTo(refused.feePerGas()) < 0);
  }

  /**
   * Switches between legacy and EIP-1559 transactions after a pool has refused the type, and
   * returns the fees for the new type. Returns empty if the type cannot change.
   */
  private Optional<Fees> switchType(boolean wasLegacy, GasPrice price) {
    isTypedRefused = !wasLegacy;
    return isLegacy(price) == wasLegacy ? Optional.empty() : Optional.of(suggest(price));
  }
}
