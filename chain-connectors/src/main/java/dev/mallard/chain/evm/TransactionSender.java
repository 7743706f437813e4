package dev.mallard.chain.evm;

import dev.mallard.chain.ChainUnavailableException;
import dev.mallard.chain.SendingProblem;
import java.math.BigInteger;
import java.util.Optional;
import java.util.function.Consumer;

/**
 * Prices, signs and broadcasts transactions, for nodes and commands alike. Where a refusal can be
 * answered with another fee or transaction type, it does so under the same nonce. The caller
 * chooses nonces. Thread-safe.
 */
final class TransactionSender {
  /** Enough doublings from the least tip to 500 gwei. */
  private static final int OFFERS_MAX = 22;

  /** Validators move the block gas limit by up to a 1024th a block. */
  private static final int GAS_LIMIT_DRIFT_PART = 128;

  private final RpcPool pool;
  private final Broadcaster broadcaster;
  private final FeePolicy policy;
  private final Optional<Boolean> isLegacyConfigured;
  private volatile boolean isTypedRefused;

  TransactionSender(RpcPool pool, FeeOptions options, ChainProfile profile) {
    this.pool = pool;
    this.broadcaster = new Broadcaster(pool);
    this.policy = new FeePolicy(options);
    this.isLegacyConfigured = profile.isLegacy();
  }

  /**
   * The last transaction that was offered, and the response to act on.
   *
   * @param isPooled whether an endpoint accepted it, even if the verdict is another one's refusal
   */
  record Broadcast(
      SenderAccount.Signed signed, SendVerdict verdict, RpcAnswer response, boolean isPooled) {
    /** Quotes the endpoint, with the remedy. */
    String refusal() {
      return "the chain node says " + response + "; " + remedy();
    }

    /** What an operator can do about a refusal. */
    String remedy() {
      return switch (verdict) {
        case UNDERPRICED -> "raise fee-wei-max above " + signed.fees().feePerGas();
        case OVER_FEE_CAP ->
            "raise the chain node's fee cap (rpc.txfeecap, rpc-tx-feecap or rpc-tx-fee-cap)";
        case TOO_LARGE -> "raise the chain node's limit, or set transaction-gas-max to it";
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

  /** The highest gas limit of a transaction. */
  long gasMax(GasPrice price) {
    return Math.min(
        policy.options().gasMax(),
        price.blockGasMax() - price.blockGasMax() / GAS_LIMIT_DRIFT_PART);
  }

  /** For a new transaction. */
  Fees suggest(GasPrice price) {
    return isLegacy(price)
        ? policy.lean(price.baseFee(), price.tip())
        : policy.suggest(price.baseFee(), price.tip());
  }

  /** For a replacement; empty at the bound. */
  Optional<Fees> raise(Fees before, GasPrice price) {
    return policy.raise(before, suggest(price));
  }

  /** As {@link #raise}, but ends at twice a first offer: no fee cures a halted chain. */
  Optional<Fees> raiseAfterTimeout(Fees before, GasPrice price) {
    BigInteger max = suggest(price).feePerGas().shiftLeft(1);
    return raise(before, price).filter(fees -> fees.feePerGas().compareTo(max) <= 0);
  }

  /** Present if no block can take a transaction within the configured bound. */
  Optional<SendingProblem> boundProblem(GasPrice price) {
    BigInteger max = policy.options().feePerGasMax();
    return price.baseFee().compareTo(max) <= 0
        ? Optional.empty()
        : Optional.of(
            new SendingProblem(
                "the base fee of " + price.baseFee() + " wei per gas exceeds fee-wei-max = " + max,
                "raise fee-wei-max, or wait until the price falls"));
  }

  private boolean isLegacy(GasPrice price) {
    return isLegacyConfigured.orElse(isTypedRefused || !price.hasBaseFee());
  }

  /**
   * Offers a transaction until the endpoint accepts it, or nothing is left to vary.
   *
   * @param beforeSending receives each version first: it may be mined even if this method throws
   */
  Broadcast send(
      SenderAccount account,
      TransactionTemplate template,
      long nonce,
      Fees first,
      GasPrice price,
      Consumer<SenderAccount.Signed> beforeSending)
      throws ChainUnavailableException {
    return send(account, template, nonce, first, price, beforeSending, false);
  }

  /** As above; {@code isStrict} is as for {@link Broadcaster#offer}. */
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
    for (int offers = 1; ; offers++) {
      boolean isLegacy = isLegacy(price);
      SenderAccount.Signed signed = account.sign(template, nonce, fees, isLegacy);
      beforeSending.accept(signed);

      Broadcaster.Outcome outcome = broadcaster.offer(signed, isStrict);
      SendVerdict verdict = SendVerdict.of(outcome.response());

      Optional<Fees> next =
          switch (verdict) {
            case UNDERPRICED -> policy.doubleTip(fees, suggest(price));
            case OVER_FEE_CAP -> offers == 1 ? leaner(fees, price) : Optional.empty();
            case WRONG_TYPE -> isLegacy ? Optional.empty() : asLegacy(price);
            default -> Optional.empty();
          };
      if (next.isEmpty() || offers == OFFERS_MAX) {
        return new Broadcast(signed, verdict, outcome.response(), outcome.isPooled());
      }
      fees = next.get();
    }
  }

  /** As {@link Broadcaster#offerToRemaining}. */
  boolean offerToRemaining(SenderAccount.Signed signed) {
    return broadcaster.offerToRemaining(signed);
  }

  private Optional<Fees> leaner(Fees refused, GasPrice price) {
    return Optional.of(policy.lean(price.baseFee(), price.tip()))
        .filter(lean -> lean.feePerGas().compareTo(refused.feePerGas()) < 0);
  }

  private Optional<Fees> asLegacy(GasPrice price) {
    isTypedRefused = true;
    return isLegacy(price) ? Optional.of(suggest(price)) : Optional.empty();
  }
}
