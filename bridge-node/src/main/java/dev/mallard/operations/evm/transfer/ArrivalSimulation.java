package dev.mallard.operations.evm.transfer;

import dev.mallard.chain.evm.ContractErrors;
import dev.mallard.chain.evm.internal.transactions.EncodedCall;
import dev.mallard.operations.evm.client.ChainClient;
import dev.mallard.operations.evm.client.DeployedChain;
import dev.mallard.operations.evm.client.Reverts;
import dev.mallard.stake.BridgeAddress;
import dev.mallard.stake.RsmId;
import java.io.IOException;
import java.math.BigInteger;
import java.util.Optional;
import org.apache.tuweni.bytes.Bytes;
import org.web3j.protocol.core.DefaultBlockParameterName;
import org.web3j.protocol.core.methods.request.Transaction;
import org.web3j.protocol.core.methods.response.EthCall;
import org.web3j.protocol.core.methods.response.EthEstimateGas;

/**
 * Simulates the call with which the Inbox would execute an entry, with that entry's gas.
 *
 * <p>The simulation is an {@code eth_call} from the Inbox's address, which every client supports.
 * Unlike the Inbox's own call it pays intrinsic gas, so it gets that much more.
 *
 * <p>Its gas limit stays far below 2^24. Under EIP-8037, gas beyond that forms a reservoir that
 * inner calls can spend on new state, so an entry with too little gas could seem to succeed.
 *
 * <p>It never relies on {@code eth_estimateGas} for the entry, because Besu ignores the gas bound
 * there.
 *
 * @param sender the entry's sender on the source chain
 * @param contract the entry's recipient
 * @param readsRemoteSet whether the contract calls the Inbox's {@code tableEnd}, which reads a slot
 *     and an account that a real delivery has warmed
 */
public record ArrivalSimulation(
    DeployedChain destination,
    RsmId source,
    BridgeAddress sender,
    BridgeAddress contract,
    boolean readsRemoteSet) {
  /**
   * The stand-in recipient for a request that names none. It is random: a known address could be
   * given funds, and would then be cheaper to pay than a new account.
   */
  public static final BridgeAddress NEW_ACCOUNT =
      BridgeAddress.of(Bytes.random(BridgeAddress.ADDRESS_BYTES).toArray());

  /** The most gas that the Outbox lets an entry have. */
  public static final long ENTRY_GAS_MAX = 2_000_000;

  /**
   * The simulated entry's index. No stream reaches it, so no contract has a record of the entry.
   */
  private static final BigInteger INDEX = BigInteger.valueOf(Long.MAX_VALUE);

  /**
   * The simulated entry's hash. It is not zero, because a delayed payout stores it, and storing
   * zero would be cheaper than in a real delivery.
   */
  private static final Bytes ENTRY_HASH = Bytes.repeat((byte) 1, 32);

  /** This many bisections find the needed gas to within 7 %. */
  private static final int SEARCH_STEPS = 6;

  private static final long GAS_ROUNDING = 1_000;

  /** What the chain would do with the entry. */
  public sealed interface Result {}

  /** The entry would be executed. */
  public record Succeeds() implements Result {}

  /**
   * The entry would fail, but only for lack of gas.
   *
   * @param needed gas with which it would be executed
   */
  public record LacksGas(long needed) implements Result {}

  /**
   * The entry would fail with any gas.
   *
   * @param error the name of the contract's error, as {@link ContractErrors#nameOf} gives it
   */
  public record Refused(String error, String reason) implements Result {}

  /**
   * What a transaction pays beyond its execution. The base is measured. If it is below 21,000
   * (EIP-2780), the chain also has the calldata floor of EIP-7976 and the access costs of EIP-8038.
   */
  private record Intrinsic(long base) {
    static final Intrinsic CLASSIC = new Intrinsic(21_000);

    /** Calldata is counted in tokens: one for a zero byte, and four for any other. */
    static long tokens(Bytes data) {
      long tokens = 0;
      for (byte value : data.toArrayUnsafe()) {
        tokens += value == 0 ? 1 : 4;
      }
      return tokens;
    }

    static long calldata(Bytes data) {
      return 4 * tokens(data);
    }

    static long floorMax(Bytes data) {
      return CLASSIC.base + 64L * data.size();
    }

    long floor(Bytes data) {
      return base + (base < CLASSIC.base ? 64L * data.size() : 10 * tokens(data));
    }

    /** Returns how much more a cold slot and a cold account cost than warm ones. */
    long coldSurcharge() {
      return 2_000L + (base < CLASSIC.base ? 2_900 : 2_500);
    }
  }

  /**
   * Simulates an entry. It takes one request if the entry has gas to spare, two if it reverts, and
   * at most ten.
   *
   * @param settableMax the highest gas limit that the sending contract can be configured to give.
   *     The reported need exceeds it only if the real need does
   */
  public Result run(Bytes payload, long gas, long settableMax) throws IOException {
    Bytes data = calldata(payload);
    // This limit omits the transaction's base cost, so on every chain the call runs with less than
    // the entry's gas. If it succeeds, the entry does too.
    long lowerBound = gas + Intrinsic.calldata(data);
    if (lowerBound >= Intrinsic.floorMax(data) && call(data, lowerBound).isEmpty()) {
      return new Succeeds();
    }
    Optional<Refused> refusal = refusal(payload);
    if (refusal.isPresent()) {
      return refusal.get();
    }
    Intrinsic intrinsic = measureIntrinsic();
    if (fits(data, gas, intrinsic)) {
      return new Succeeds();
    }
    long tooLittle = gas;
    long enough = ENTRY_GAS_MAX;
    for (int step = 0; step < SEARCH_STEPS; step++) {
      long mean = (long) Math.sqrt((double) tooLittle * enough);
      long middle =
          step == 0 && gas < settableMax
              ? settableMax
              : Math.ceilDiv(mean, GAS_ROUNDING) * GAS_ROUNDING;
      if (fits(data, middle, intrinsic)) {
        enough = middle;
      } else {
        tooLittle = middle;
      }
    }
    return new LacksGas(enough);
  }

  /** Returns why the entry would fail even with the most gas. It takes one request. */
  public Optional<Refused> refusal(Bytes payload) throws IOException {
    return refusal(destination.chain(), destination.file().inbox(), contract, calldata(payload));
  }

  /** Returns why any call would fail with the most gas that an entry can have. */
  public static Optional<Refused> refusal(
      ChainClient chain, BridgeAddress from, BridgeAddress to, Bytes data) throws IOException {
    return call(
        chain, from, to, data, ENTRY_GAS_MAX + Intrinsic.CLASSIC.base() + Intrinsic.calldata(data));
  }

  /**
   * Returns whether the entry succeeds with the given gas. A node refuses a call whose gas is below
   * the minimum for its calldata, so an entry with several kilobytes of data and little gas is
   * simulated with more than it really gets.
   */
  private boolean fits(Bytes data, long gas, Intrinsic intrinsic) throws IOException {
    long limit =
        gas
            + intrinsic.base()
            + Intrinsic.calldata(data)
            + (readsRemoteSet ? intrinsic.coldSurcharge() : 0);
    return call(data, Math.max(limit, intrinsic.floor(data))).isEmpty();
  }

  /**
   * Measures a transaction's base cost by estimating an empty one. The result is capped at 21,000,
   * because a rollup's estimate includes its fee for data, which {@code eth_call} does not charge.
   */
  private Intrinsic measureIntrinsic() throws IOException {
    Transaction empty =
        new Transaction(
            destination.file().inbox().toHex(), null, null, null, NEW_ACCOUNT.toHex(), null, null);
    EthEstimateGas response = destination.chain().web3j().ethEstimateGas(empty).send();
    // Some clients refuse to estimate for an account without funds.
    return response.hasError()
        ? Intrinsic.CLASSIC
        : new Intrinsic(
            response.getAmountUsed().min(BigInteger.valueOf(Intrinsic.CLASSIC.base())).longValue());
  }

  private Bytes calldata(Bytes payload) {
    EncodedCall call =
        EncodedCall.toBridge(
            contract,
            recipient ->
                recipient.onMessageDelivered(
                    BigInteger.valueOf(source.value()), INDEX, sender.toHex(), payload.toArray()));
    return Bytes.concatenate(call.bytes(), ENTRY_HASH);
  }

  private Optional<Refused> call(Bytes data, long gasLimit) throws IOException {
    return call(destination.chain(), destination.file().inbox(), contract, data, gasLimit);
  }

  private static Optional<Refused> call(
      ChainClient chain, BridgeAddress from, BridgeAddress to, Bytes data, long gasLimit)
      throws IOException {
    BigInteger gas = BigInteger.valueOf(gasLimit);
    Transaction call =
        new Transaction(from.toHex(), null, null, gas, to.toHex(), null, data.toHexString());
    EthCall response = chain.web3j().ethCall(call, DefaultBlockParameterName.LATEST).send();
    if (response.hasError() && Reverts.isRevert(response)) {
      byte[] error = Reverts.revertData(response).orElse(new byte[0]);
      return Optional.of(
          new Refused(
              new ContractErrors().nameOf(error), Reverts.reason(response, chain.currency())));
    }
    EthCall _ = chain.requireSuccess(response);
    return Optional.empty();
  }
}
