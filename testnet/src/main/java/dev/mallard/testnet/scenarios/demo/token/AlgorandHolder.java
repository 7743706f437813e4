package dev.mallard.testnet.scenarios.demo.token;

import dev.mallard.chain.algorand.internal.algod.Algod;
import dev.mallard.chain.algorand.internal.algod.Asset;
import dev.mallard.chain.algorand.internal.algod.Holding;
import dev.mallard.chain.algorand.internal.codec.Sha512t256;
import dev.mallard.chain.algorand.internal.contracts.BridgeReader;
import dev.mallard.chain.algorand.internal.contracts.TokenReader;
import dev.mallard.chain.algorand.internal.contracts.model.Deposits;
import dev.mallard.chain.algorand.internal.contracts.model.Origin;
import dev.mallard.chain.algorand.internal.contracts.model.TokenBox;
import dev.mallard.chain.algorand.internal.plan.BridgeCaller;
import dev.mallard.chain.algorand.internal.transactions.Address;
import dev.mallard.chain.algorand.internal.transactions.Ed25519Signer;
import dev.mallard.chain.algorand.internal.transactions.Signer;
import dev.mallard.chain.algorand.internal.transactions.Transaction;
import dev.mallard.chain.algorand.internal.transactions.calls.TokenClient;
import dev.mallard.operations.algorand.client.AlgorandChain;
import dev.mallard.stake.BridgeAddress;
import dev.mallard.stake.RsmId;
import dev.mallard.testnet.harness.chain.AlgodChain;
import dev.mallard.testnet.harness.state.NetworkState.Side;
import dev.mallard.testnet.scenarios.demo.workload.AlgorandSender;
import java.io.IOException;
import java.math.BigInteger;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import org.apache.tuweni.bytes.Bytes;

/** Sends the demo's tokens on Algorand. */
public final class AlgorandHolder implements TokenHolder {
  private static final Signer RECEIVER = new Ed25519Signer(Sha512t256.hash("receiver"));

  private final AlgorandSender user;
  private final RsmId chain;
  private final RsmId remote;
  private final Algod algod;
  private final TokenReader tokens;
  private final long receiverFunds;
  private long nonce;

  /**
   * Funds the account that receives returned and refunded tokens, and opts that account and the
   * user's in to all registered assets.
   */
  public AlgorandHolder(Side side, RsmId remote) throws IOException {
    BridgeReader reader = AlgodChain.reader(side);
    this.user = new AlgorandSender(reader);
    this.chain = side.id();
    this.remote = remote;
    this.algod = reader.algod();
    this.tokens = TokenReader.of(reader);
    List<Transaction> setUp =
        new ArrayList<>(
            List.of(Transaction.pay(user.account(), RECEIVER.address(), AlgodChain.ALGO)));
    for (Origin origin : tokens.origins()) {
      long asset = local(origin).asset();
      if (asset != 0) {
        setUp.addAll(
            List.of(Transaction.optIn(user.account(), asset), Transaction.optIn(RECEIVER, asset)));
      }
    }
    new BridgeCaller(algod, reader.apps()).execute(user.account(), setUp);
    this.receiverFunds = algod.account(RECEIVER.address()).amount();
  }

  @Override
  public List<Token> originals() throws IOException {
    List<Token> originals = new ArrayList<>();
    for (Origin origin : tokens.origins()) {
      if (origin.chain().equals(chain)) {
        Optional<Asset> asset =
            origin.token().equals(BridgeAddress.ZERO)
                ? Optional.empty()
                : algod.asset(local(origin).asset());
        originals.add(
            new Token(
                origin,
                asset.map(Asset::symbol).orElse("ALGO"),
                asset.map(Asset::decimals).orElse(AlgorandChain.ALGO.decimals())));
      }
    }
    return originals;
  }

  /**
   * Returns a recipient's address. {@code UNPAYABLE} is an empty account. It has opted in to no
   * asset, and the ALGO that the demo sends it is below Algorand's minimum balance.
   */
  @Override
  public Bytes address(Recipient recipient) {
    return switch (recipient) {
      case USER -> user.account().address().bytes();
      case RECEIVER -> RECEIVER.address().bytes();
      case UNPAYABLE -> Sha512t256.hash("empty account");
    };
  }

  @Override
  public void send(Origin token, BigInteger amount, Bytes recipient) throws IOException {
    TokenBox local = local(token);
    TokenClient.Transfer transfer =
        new TokenClient.Transfer(
            local.asset(),
            amount.divide(local.scale()),
            remote,
            recipient,
            RECEIVER.address(),
            ++nonce,
            0,
            0);
    user.submit(tokens.client().send(user.account(), AlgorandSender.FEE_MAX, transfer));
  }

  @Override
  public BigInteger received(Origin token) throws IOException {
    TokenBox local = local(token);
    return local.asset() == 0
        ? BigInteger.valueOf(algod.account(RECEIVER.address()).amount() - receiverFunds)
        : holding(RECEIVER.address(), local).multiply(local.scale());
  }

  @Override
  public BigInteger bridged(Origin token) throws IOException {
    TokenBox local = local(token);
    Address bridge = tokens.client().address();
    if (local.asset() == 0) {
      long slots = tokens.peer(remote).orElseThrow().freeSlots() * Deposits.RECORD;
      return BigInteger.valueOf(algod.account(bridge).spendable() - slots);
    }
    BigInteger held = holding(bridge, local);
    return token.chain().equals(chain)
        ? held
        : TokenBox.WRAPPED_TOTAL.subtract(held).multiply(local.scale());
  }

  private BigInteger holding(Address account, TokenBox token) throws IOException {
    return algod.holding(account, token.asset()).map(Holding::amount).orElse(BigInteger.ZERO);
  }

  private TokenBox local(Origin token) throws IOException {
    return tokens
        .token(token)
        .orElseThrow(() -> new IOException("chain " + chain + " has not registered " + token));
  }
}
