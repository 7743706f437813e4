package dev.mallard.testnet.scenarios.demo.token;

import static dev.mallard.testnet.harness.Wrappers.callView;

import dev.mallard.chain.algorand.internal.contracts.model.Origin;
import dev.mallard.chain.algorand.internal.contracts.model.ShortAddresses;
import dev.mallard.chain.algorand.internal.transactions.Address;
import dev.mallard.operations.evm.client.Wallet;
import dev.mallard.stake.BridgeAddress;
import dev.mallard.stake.RsmId;
import dev.mallard.testnet.harness.state.NetworkPlan;
import dev.mallard.testnet.harness.state.NetworkState;
import dev.mallard.testnet.scenarios.demo.workload.ChainUser;
import java.io.IOException;
import java.math.BigInteger;
import java.util.List;
import org.apache.tuweni.bytes.Bytes;
import org.apache.tuweni.bytes.Bytes32;

/** Sends the demo's tokens on an EVM chain that is connected to an Algorand chain. */
public final class EvmHolder implements TokenHolder {
  private static final String RECEIVER = "0x" + "4e".repeat(20);
  private static final long GAS = 900_000;
  private static final int DECIMALS = 18;

  /**
   * The minimum gas limit of a transfer that carries data. Every transfer to Algorand carries data:
   * the recipient's 32-byte account ([AVM-7]).
   */
  private static final BigInteger CALL_GAS = BigInteger.valueOf(20_000);

  private final ChainUser user;
  private final NetworkState.Contracts contracts;
  private final RsmId remote;

  /** Gives the TokenBridge an ERC-20 approval for the user's test tokens. */
  public EvmHolder(ChainUser user, RsmId remote) throws IOException {
    this.user = user;
    this.contracts = user.side().deployed();
    this.remote = remote;
    String approval =
        user.token(contracts.token())
            .approve(contracts.bridge(), BigInteger.TEN.pow(30))
            .encodeFunctionCall();
    user.chain()
        .awaitReceipt(user.send(contracts.token(), BigInteger.ZERO, approval, user.gasLimit(GAS)));
  }

  @Override
  public List<Token> originals() throws IOException {
    RsmId chain = user.side().id();
    return List.of(
        new Token(new Origin(chain, BridgeAddress.ZERO), "native", DECIMALS),
        new Token(
            new Origin(chain, BridgeAddress.fromHex(contracts.token())),
            callView(user.token(contracts.token()).symbol()),
            DECIMALS));
  }

  @Override
  public Bytes address(Recipient recipient) {
    return Bytes.fromHexString(
        switch (recipient) {
          case USER -> Wallet.testCredentials(NetworkPlan.USER).getAddress();
          case RECEIVER -> RECEIVER;
          case UNPAYABLE -> contracts.inbox();
        });
  }

  @Override
  public void send(Origin token, BigInteger amount, Bytes recipient) throws IOException {
    // Pay the exact fee. Any excess would be refunded to the RECEIVER account, whose balance the
    // demo checks.
    BigInteger destination = BigInteger.valueOf(remote.value());
    BigInteger fee =
        callView(user.bridge().quote(destination, CALL_GAS, BigInteger.valueOf(recipient.size())));
    BigInteger value = isNative(token) ? fee.add(amount) : fee;
    String shortForm = ShortAddresses.ofAccount(new Address(Bytes32.wrap(recipient))).toHex();
    String call =
        user.bridge()
            .send(
                local(token),
                destination,
                shortForm,
                amount,
                BigInteger.ZERO,
                CALL_GAS,
                recipient.toArray(),
                RECEIVER,
                value)
            .encodeFunctionCall();
    user.send(contracts.bridge(), value, call, user.gasLimit(GAS));
  }

  @Override
  public BigInteger received(Origin token) throws IOException {
    return balance(token, RECEIVER);
  }

  @Override
  public BigInteger bridged(Origin token) throws IOException {
    return token.chain().equals(remote)
        ? callView(user.token(local(token)).totalSupply())
        : balance(token, contracts.bridge());
  }

  private BigInteger balance(Origin token, String account) throws IOException {
    return isNative(token)
        ? user.chain().balance(account)
        : callView(user.token(local(token)).balanceOf(account));
  }

  private boolean isNative(Origin token) {
    return token.equals(new Origin(user.side().id(), BridgeAddress.ZERO));
  }

  private String local(Origin token) throws IOException {
    return token.chain().equals(remote)
        ? callView(user.bridge().bridged(BigInteger.valueOf(remote.value()), token.token().toHex()))
        : token.token().toHex();
  }
}
