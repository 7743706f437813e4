package dev.mallard.operations.evm.client;

import static dev.mallard.operations.family.chain.ChainNames.chainLabel;

import dev.mallard.chain.evm.StateGas;
import dev.mallard.chain.evm.internal.transactions.EncodedCall;
import dev.mallard.operations.family.model.Refusal;
import dev.mallard.operations.family.model.Step;
import java.io.IOException;
import java.math.BigInteger;
import java.util.HexFormat;
import java.util.List;
import java.util.OptionalLong;
import org.web3j.abi.datatypes.Type;
import org.web3j.protocol.core.methods.request.Transaction;
import org.web3j.utils.Numeric;

/**
 * Estimates the gas of a wallet's planned transactions. The chain simulates a transaction if it
 * can. The gas of one that depends on an earlier step is derived from the chain's {@link StateGas}.
 */
public final class GasEstimates {

  /** The usual gas of a call that changes a setting, at the gas costs of the Prague fork. */
  private static final long SETTING_GAS = 100_000;

  /** The storage slots that a constructor writes. */
  private static final int CONSTRUCTOR_SLOTS = 4;

  private static final int CALLDATA_BYTE_GAS = 16;

  /** The gas of one turn of the loop in {@link #canEstimate}, apart from its storage write. */
  private static final int LOOP_GAS = 50;

  private final Wallet payer;
  private final ChainClient chain;

  GasEstimates(Wallet payer) {
    this.payer = payer;
    this.chain = payer.chain();
  }

  /**
   * Returns the gas limit for a transaction with the given estimate. It has a margin, because the
   * state may change before the transaction is mined. The margin never exceeds the chain's limit,
   * and never crosses {@link StateGas#EXECUTION_GAS_MAX}. Above that, the Osaka fork refuses a
   * transaction, and the Amsterdam fork lets all inner calls spend the excess on new state. The
   * margin is smaller for a transaction that needs most of a block.
   */
  static long withMargin(ChainClient chain, long gas) throws IOException {
    long wanted =
        gas <= StateGas.EXECUTION_GAS_MAX
            ? Math.min(gas / 4 * 5, StateGas.EXECUTION_GAS_MAX)
            : gas + gas / 16;
    return Math.max(gas, Math.min(wanted, chain.gasMax()));
  }

  /**
   * Returns a step's gas as the chain estimates it or, without an estimate, an upper bound derived
   * from the step's usual gas.
   */
  long of(Step step) throws IOException {
    OptionalLong estimate = step.work().cost().estimate();
    return estimate.isPresent()
        ? estimate.getAsLong()
        : chain.reprice(step.cost() == 0 ? SETTING_GAS : step.cost());
  }

  /** Returns the cost of a contract call. It is unknown while the call would fail. */
  public Step.Cost call(String to, BigInteger wei, String data) {
    // A call to a contract that an earlier step deploys would succeed, with hardly any gas.
    return () -> chain.hasCode(to) ? limit(to, wei, data) : OptionalLong.empty();
  }

  /**
   * Returns the cost of a call that is skipped if it needs more gas than the bound. The cost is
   * unknown if the call would be skipped.
   */
  public Step.Cost bounded(EncodedCall call, EvmCall.GasBound bound) {
    return () -> {
      OptionalLong gas = simulate(call.contract().toHex(), BigInteger.ZERO, call.data());
      return gas.isEmpty() || gas.getAsLong() > bound.gasMax()
          ? OptionalLong.empty()
          : OptionalLong.of(withMargin(chain, gas.getAsLong()));
    };
  }

  /** Returns the cost of sending native tokens, which is higher if it creates the account. */
  public Step.Cost transfer(String to, BigInteger wei) {
    return () -> {
      OptionalLong limit = limit(to, wei, "0x");
      // The simulation fails if the payer lacks the amount, which the plan reports. The cost of
      // paying a new account is then assumed.
      return limit.isPresent()
          ? limit
          : OptionalLong.of(StateGas.TRANSACTION_GAS + chain.node().stateGas().account());
    };
  }

  /**
   * Returns the cost of {@link Wallet#creation}. Its estimate throws a {@link Refusal} if the chain
   * or its RPC node does not allow that much gas.
   *
   * @param name the contract's name in that refusal
   */
  @SuppressWarnings("rawtypes") // web3j's encoder takes raw types.
  public Step.Cost deployment(String name, String binary, List<Type> arguments) {
    return () -> {
      String code = chain.creationCode(binary, arguments);
      OptionalLong simulated = simulate("", BigInteger.ZERO, code);
      long gas =
          simulated.isPresent()
              ? simulated.getAsLong()
              : creationGas(code, chain.node().stateGas());
      long allowed = chain.profile().transactionGasMax();
      if (gas > allowed) {
        throw refusal(
            name,
            gas,
            "the chain allows "
                + allowed
                + " in a transaction: raise its block gas limit, or correct transaction-gas-max");
      }
      // The node's gas cap may be why the estimate failed, but some nodes estimate nothing at all
      // for an account without funds. The gas cap is therefore reported only if the node can
      // estimate a small trial transaction.
      if (simulated.isEmpty() && !canEstimate(gas) && canEstimate(0)) {
        throw refusal(
            name,
            gas,
            "the RPC node does not simulate that much: raise its gas cap (geth's --rpc.gascap), or"
                + " use another node");
      }
      return OptionalLong.of(withMargin(chain, gas));
    };
  }

  private Refusal refusal(String name, long gas, String obstacle) {
    return new Refusal(
        ("deploying the " + name + " on " + chainLabel(chain.chainId()))
            + (" needs about " + gas + " gas, and " + obstacle));
  }

  /**
   * Returns the gas of a deployment without a simulation. It assumes that all of the creation code
   * is stored, which is a few per cent too much.
   */
  public static long creationGas(String code, StateGas costs) {
    long bytes = Numeric.cleanHexPrefix(code).length() / 2;
    return StateGas.TRANSACTION_GAS
        + costs.account()
        + CONSTRUCTOR_SLOTS * costs.slot()
        + bytes * (costs.codeByte() + CALLDATA_BYTE_GAS);
  }

  /**
   * Returns whether the RPC node can estimate this much gas. It is tested with a trial creation
   * that spends nearly that gas on storage slots.
   */
  private boolean canEstimate(long gas) throws IOException {
    StateGas costs = chain.node().stateGas();
    long slots = Math.max(1, (gas - gas / 32 - costs.account()) / (costs.slot() + LOOP_GAS));
    // for (n = slots; n != 0; n--) sstore(n, n)
    String loop = "0x61" + HexFormat.of().toHexDigits((short) slots) + "5b808055600190038060035700";
    Transaction trial = new Transaction(payer.address(), null, null, null, null, null, loop);
    return !chain.web3j().ethEstimateGas(trial).send().hasError();
  }

  private OptionalLong limit(String to, BigInteger wei, String data) throws IOException {
    OptionalLong gas = simulate(to, wei, data);
    return gas.isPresent() ? OptionalLong.of(withMargin(chain, gas.getAsLong())) : gas;
  }

  private OptionalLong simulate(String to, BigInteger wei, String data) {
    try {
      return OptionalLong.of(chain.gasNeeded(payer, to, wei, data, /* isReplacing= */ false));
    } catch (IOException unknown) {
      // The call may be pending already, or need an earlier step. Its own step reports a failure.
      return OptionalLong.empty();
    }
  }
}
