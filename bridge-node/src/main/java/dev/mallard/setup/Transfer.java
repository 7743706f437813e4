package dev.mallard.setup;

import dev.mallard.chain.MessageId;
import dev.mallard.contracts.BridgedToken;
import dev.mallard.contracts.TokenBridge;
import dev.mallard.stake.BridgeAddress;
import dev.mallard.stake.StreamId;
import java.io.IOException;
import java.math.BigInteger;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import org.web3j.protocol.core.RemoteFunctionCall;
import org.web3j.protocol.core.methods.response.TransactionReceipt;

/** One transfer from a user's account. {@link BridgeRecords} says what became of it. */
public final class Transfer {
  /** Paid twice over: the price may rise until a block takes it, and what is over comes back. */
  private static final BigInteger FEES = BigInteger.TWO;

  private static final BigInteger UNLIMITED = BigInteger.TWO.pow(255);

  private final ChainEnd here;
  private final ChainFile there;
  private final ChainContracts contracts;
  private final TransferRequest request;
  private long index;

  /**
   * @param here where the account sends
   * @param there where the recipient is
   */
  public Transfer(ChainEnd here, ChainFile there, TransferRequest request) {
    this.here = here;
    this.there = there;
    this.contracts = here.contracts();
    this.request = request;
  }

  /** What the bridge asks for it now, in wei. */
  public BigInteger fee() throws IOException {
    return ChainContracts.ask(quote(contracts, there, request.callGas(), request.data().size()));
  }

  /** The warnings that the sending chain alone can give, for when the other is unreachable. */
  public List<Quote.Warning> localWarnings() throws IOException {
    SetStanding set = SetStanding.read(here.chain(), contracts, destination());
    return TrustWarnings.of(set, Optional.empty(), isDeposit());
  }

  /** Whether the tokens are locked; wrapped tokens are burnt. */
  private boolean isDeposit() throws IOException {
    BigInteger origin =
        ChainContracts.ask(contracts.bridge().homeOf(request.token().toHex())).component1();
    return origin.longValue() == here.file().id().value();
  }

  /** Asks a bridge for its fee. */
  static RemoteFunctionCall<BigInteger> quote(
      ChainContracts here, ChainFile there, long callGas, long dataBytes) {
    return here.bridge()
        .quote(
            BigInteger.valueOf(there.id().value()),
            BigInteger.valueOf(callGas),
            BigInteger.valueOf(dataBytes));
  }

  /** What goes along, in wei. */
  static BigInteger value(BigInteger fee, BigInteger coins) {
    return fee.multiply(FEES).add(coins);
  }

  /** The steps: a deposit of an ERC-20 token needs an approval first. */
  public Work work() throws IOException {
    BigInteger value = value(fee(), request.isCoin() ? request.amount() : BigInteger.ZERO);
    List<Step> steps = new ArrayList<>();
    if (!request.isCoin() && isDeposit()) {
      steps.add(allow());
    }
    steps.add(
        new Step(
            "send it to " + request.recipient().toHex() + " on chain " + destination(),
            300_000,
            () -> index > 0,
            () -> send(value)));
    return new Work(here.chain(), here.admin(), value, steps);
  }

  private Step allow() {
    BridgedToken token = // any ERC-20 token answers these
        BridgedToken.load(
            request.token().toHex(),
            here.chain().web3j(),
            here.chain().reader(),
            ChainContracts.UNUSED);
    String bridge = here.file().bridge().toHex();
    return new Step(
        "let the bridge take the token",
        60_000,
        () ->
            ChainContracts.ask(token.allowance(here.admin().address(), bridge))
                    .compareTo(request.amount())
                >= 0,
        ChainContracts.transaction(
            here.chain(), here.admin(), token, token.approve(bridge, UNLIMITED)));
  }

  private void send(BigInteger value) throws IOException {
    String call =
        contracts
            .bridge()
            .send(
                request.token().toHex(),
                destination(),
                request.recipient().toHex(),
                request.amount(),
                BigInteger.valueOf(request.deadlineSeconds()),
                BigInteger.valueOf(request.callGas()),
                request.data().toArray(),
                BridgeAddress.ZERO.toHex(),
                BigInteger.ZERO)
            .encodeFunctionCall();
    TransactionReceipt receipt =
        here.chain().transact(here.admin(), here.file().bridge().toHex(), value, call);
    index = TokenBridge.getTransferSentEvents(receipt).getFirst().index.longValueExact();
  }

  /** Its id, as nodes and explorers know it; once it is sent. */
  public MessageId id() {
    return new MessageId(new StreamId(here.file().id(), there.id()), index);
  }

  private BigInteger destination() {
    return BigInteger.valueOf(there.id().value());
  }
}
