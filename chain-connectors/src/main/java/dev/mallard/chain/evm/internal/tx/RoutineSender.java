package dev.mallard.chain.evm.internal.tx;

import dev.mallard.chain.ChainUnavailableException;
import dev.mallard.chain.RoutineWork;
import dev.mallard.chain.RoutineWork.Attempt;
import dev.mallard.chain.RoutineWork.Budget;
import dev.mallard.chain.RoutineWork.Progress;
import dev.mallard.chain.SubmissionStatus;
import dev.mallard.chain.evm.internal.rpc.EndpointFaultException;
import dev.mallard.chain.evm.internal.rpc.KnownErrors;
import dev.mallard.chain.evm.internal.rpc.RpcCall;
import dev.mallard.chain.evm.internal.rpc.RpcPool;
import dev.mallard.chain.evm.internal.rpc.RpcResponse;
import dev.mallard.stake.BridgeAddress;
import java.math.BigInteger;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/**
 * Sends the transactions of a node's routine work, such as releasing delayed payouts, within a
 * spending budget. They share the account and the {@link NonceQueue} of the deliveries.
 * Thread-safe.
 */
public final class RoutineSender {
  /** How often a transaction whose nonce is used is looked up before it counts as replaced. */
  private static final int LOOKUPS_MAX = 3;

  private final RpcPool pool;
  private final BridgeAddress payer;
  private final NonceQueue queue;

  /**
   * The wei that each budget has set aside for the transaction with {@link #reservedNonce}. Only
   * one transaction with that nonce can be mined, so further attempts under it share the amount.
   */
  private final Map<Budget, BigInteger> reserved = new HashMap<>();

  private long reservedNonce = -1;

  /**
   * Aborts an attempt to send a routine transaction before the transaction is broadcast, and
   * carries the result to return.
   */
  static final class Withheld extends RuntimeException {
    private static final long serialVersionUID = 1L;

    private final transient Attempt result;

    Withheld(Attempt result) {
      super(null, null, false, false);
      this.result = result;
    }

    Withheld(String reason) {
      this(new RoutineWork.Postponed(reason));
    }
  }

  public RoutineSender(RpcPool pool, BridgeAddress payer, NonceQueue queue) {
    this.pool = pool;
    this.payer = payer;
    this.queue = queue;
  }

  /** Implements {@link RoutineWork#call}. */
  public synchronized Attempt send(BridgeAddress to, String data, long gasMax, Budget budget)
      throws ChainUnavailableException {
    RpcResponse estimate = estimate(to, data, gasMax);
    if (estimate instanceof RpcResponse.Failure failure) {
      return new RoutineWork.Refused("its simulation fails: " + reason(failure));
    }
    long needed = gasIn(estimate);
    if (needed > gasMax) {
      return new RoutineWork.Refused("it needs more than " + gasMax + " gas");
    }
    long gas = Math.min(gasMax, GasLimitPolicy.withMargin(needed));
    DeliveryCall call = new DeliveryCall(to, Optional.empty(), 0, data, gas);
    try {
      TransactionSender.Broadcast sent =
          queue.sendRoutine(
              call, signed -> reserve(budget, signed.nonce(), call.cost(signed.fees())));
      if (sent.isPooled()) {
        return new Tracker(sent.signed(), budget);
      }
      // The cost stays charged to the budget, because an endpoint can forward a transaction that it
      // has rejected.
      return new RoutineWork.Postponed(sent.refusal());
    } catch (Withheld withheld) {
      return withheld.result;
    }
  }

  /**
   * Describes a failed simulation: by the error's name if a contract reverted with a custom error,
   * and otherwise by the endpoint's message.
   */
  private static String reason(RpcResponse.Failure failure) {
    boolean isCustom =
        failure.data().length() > "0x".length()
            && !failure.data().startsWith("0x" + KnownErrors.ERROR_STRING_SELECTOR);
    return isCustom ? failure.errorName() : failure.toString();
  }

  /**
   * Requests a gas estimate for a call, and returns the response, which is an error if the call
   * fails. An endpoint that lacks the block's state counts as faulty, and the next endpoint is
   * tried.
   */
  private RpcResponse estimate(BridgeAddress to, String data, long gasMax)
      throws ChainUnavailableException {
    Map<String, String> transaction =
        Map.of(
            "from", payer.toHex(), "to", to.toHex(), "data", data, "gas", RpcCall.quantity(gasMax));
    RpcCall call = new RpcCall("eth_estimateGas", List.of(transaction, "latest"));
    return pool.read(
        "the result of a simulation",
        endpoint -> {
          RpcResponse response = endpoint.send(call);
          if (response instanceof RpcResponse.Failure failure
              && !failure.isRevert()
              && failure.fault() instanceof EndpointFaultException.BlockUnknown missingState) {
            throw missingState;
          }
          return response;
        });
  }

  private static long gasIn(RpcResponse estimate) throws ChainUnavailableException {
    try {
      return estimate.object("the gas estimate").asNumber();
    } catch (EndpointFaultException malformed) {
      throw new ChainUnavailableException(String.valueOf(malformed.getMessage()), malformed);
    }
  }

  private void reserve(Budget budget, long nonce, BigInteger cost) {
    if (nonce != reservedNonce) {
      reserved.clear();
      reservedNonce = nonce;
    }
    BigInteger held = reserved.getOrDefault(budget, BigInteger.ZERO);
    if (!budget.tryReserve(cost.subtract(held).max(BigInteger.ZERO))) {
      throw new Withheld(new RoutineWork.OverBudget());
    }
    reserved.put(budget, cost.max(held));
  }

  private final class Tracker implements RoutineWork.Sent {
    private final SenderAccount.Signed signed;
    private final Budget budget;
    private int lookups;

    Tracker(SenderAccount.Signed signed, Budget budget) {
      this.signed = signed;
      this.budget = budget;
    }

    @Override
    public Progress check() throws ChainUnavailableException {
      RoutineSlot.State state = queue.routineState(signed.nonce());
      if (state != RoutineSlot.State.NONCE_USED) {
        return state == RoutineSlot.State.EXPECTED ? Progress.PENDING : Progress.LOST;
      }
      Optional<SubmissionStatus.Mined> mined =
          new TransactionLookup(pool).find(List.of(signed.hash())).mined();
      if (mined.isEmpty()) {
        // The cost stays charged to the budget, because the transaction may have been mined and the
        // endpoint may only lack its receipt.
        return ++lookups < LOOKUPS_MAX ? Progress.PENDING : Progress.LOST;
      }
      settle(signed.fees().feePerGas().multiply(BigInteger.valueOf(mined.get().gasUsed())));
      return mined.get().success() ? Progress.SUCCEEDED : Progress.REVERTED;
    }

    private void settle(BigInteger costMax) {
      synchronized (RoutineSender.this) {
        if (signed.nonce() == reservedNonce) {
          BigInteger held = reserved.getOrDefault(budget, BigInteger.ZERO);
          budget.refund(held.subtract(costMax).max(BigInteger.ZERO));
          reserved.clear();
        }
      }
    }
  }
}
