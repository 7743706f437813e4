package dev.mallard.evm.transfer;

import dev.mallard.chain.MessageId;
import dev.mallard.evm.client.ChainEnd;
import dev.mallard.evm.client.ChainFile;
import dev.mallard.evm.client.DeployedChain;
import dev.mallard.evm.client.Step;
import dev.mallard.evm.client.TransactionPlan;
import dev.mallard.evm.message.MessageTracker;
import dev.mallard.evm.transfer.TransferCalls.Call;
import dev.mallard.stake.BridgeAddress;
import java.io.IOException;
import java.math.BigInteger;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import org.jspecify.annotations.Nullable;
import org.web3j.protocol.core.RemoteFunctionCall;
import org.web3j.protocol.core.methods.response.TransactionReceipt;

/** One transfer from an account with a key. {@link MessageTracker} says what became of it. */
public final class Transfer {
  /** Paid twice over: the price may rise until a block takes it, and what is over comes back. */
  private static final BigInteger FEES = BigInteger.TWO;

  private final ChainEnd here;
  private final TransferCalls calls;
  private @Nullable TransferSent sent;

  /**
   * @param here where the account sends
   * @param there where the recipient is
   */
  public Transfer(ChainEnd here, ChainFile there, TransferRequest request) {
    this.here = here;
    this.calls =
        new TransferCalls(here, there, request, BridgeAddress.fromHex(here.admin().address()));
  }

  /** What the bridge asks for it now, in wei. */
  public BigInteger fee() throws IOException {
    return calls.fee();
  }

  /** Asks a bridge for its fee. */
  static RemoteFunctionCall<BigInteger> quote(
      DeployedChain here, ChainFile there, long callGas, long dataBytes) {
    return here.bridge()
        .quote(there.number(), BigInteger.valueOf(callGas), BigInteger.valueOf(dataBytes));
  }

  /** What goes along, in wei. */
  static BigInteger value(BigInteger fee, BigInteger sentWei) {
    return fee.multiply(FEES).add(sentWei);
  }

  /** The steps: a deposit of an ERC-20 token needs an approval first. */
  public TransactionPlan work() throws IOException {
    return work(calls.list());
  }

  /** The same for calls that {@link TransferCalls} has listed already. */
  public TransactionPlan work(List<Call> listed) {
    Call last = listed.getLast();
    List<Step> steps = new ArrayList<>();
    for (Call approval : listed.subList(0, listed.size() - 1)) {
      steps.add(new Step(approval.what(), approval.gas(), () -> make(approval)));
    }
    steps.add(
        new Step(
            last.what(),
            last.gas(),
            () -> sent != null,
            () -> sent = TransferSent.in(here.file(), make(last)).getFirst()));
    return new TransactionPlan(here.admin(), last.value(), steps);
  }

  private TransactionReceipt make(Call call) throws IOException {
    return here.chain().transact(here.admin(), call.to().toHex(), call.value(), call.data());
  }

  /** Once it is sent. */
  public TransferSent sent() {
    return Objects.requireNonNull(sent);
  }

  /** Its id, as nodes and explorers know it; once it is sent. */
  public MessageId id() {
    return sent().id();
  }
}
