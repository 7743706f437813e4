package dev.mallard.testnet.clients;

import static dev.mallard.testnet.clients.ManualBridge.ALGORAND;
import static dev.mallard.testnet.clients.ManualBridge.EVM;
import static dev.mallard.testnet.harness.Wrappers.callView;

import dev.mallard.chain.MessageId;
import dev.mallard.chain.algorand.internal.contracts.TokenReader;
import dev.mallard.chain.algorand.internal.contracts.model.Origin;
import dev.mallard.chain.algorand.internal.contracts.model.ShortAddresses;
import dev.mallard.chain.algorand.internal.transactions.Address;
import dev.mallard.chain.algorand.internal.transactions.Transaction;
import dev.mallard.chain.algorand.internal.transactions.calls.TokenClient;
import dev.mallard.contracts.TokenBridge;
import dev.mallard.keys.UnrecordedKey;
import dev.mallard.operations.algorand.client.AlgorandWallet;
import dev.mallard.operations.evm.client.Wallet;
import dev.mallard.operations.flow.send.Unrecorded;
import dev.mallard.stake.BridgeAddress;
import dev.mallard.stake.StreamId;
import dev.mallard.testnet.harness.Accounts;
import java.io.IOException;
import java.math.BigInteger;
import java.util.List;
import org.apache.tuweni.bytes.Bytes;
import org.web3j.protocol.core.RemoteFunctionCall;

/**
 * Binds the token bridges of a {@link ManualBridge}, and registers both native tokens without rate
 * limits. It calls the contracts directly.
 */
final class ManualTokens {
  static final Origin ALGO = Origin.ofAsset(ALGORAND, 0);
  static final Origin ETHER = new Origin(EVM, BridgeAddress.ZERO);
  static final BigInteger REMOTE = BigInteger.valueOf(ALGORAND.value());

  final TokenReader reader;
  final TokenBridge contract;
  final BridgeAddress wrappedAlgo;

  /** An asset with 8 decimals. */
  final long wrappedEther;

  private final ManualBridge bridge;

  ManualTokens(ManualBridge bridge) throws IOException {
    this.bridge = bridge;
    reader = bridge.algorand.tokens();
    contract = bridge.evm.chain().bridge();
    TokenClient client = reader.client();
    bridge.run(client.bindPeer(bridge.admin, EVM, bridge.evm.chain().file().bridge(), 150_000));
    bridge.run(client.addSlots(bridge.admin, EVM, 32));
    asEvmAdmin(contract.bindPeer(REMOTE, ShortAddresses.ofApplication(client.id()).toHex()));
    asEvmAdmin(contract.registerHome(BridgeAddress.ZERO.toHex()));
    bridge.run(
        client.registerWrapped(
            bridge.admin, ETHER, new TokenClient.Wrapping("Ether", "ETH", 8, 10)));
    wrappedEther = reader.token(ETHER).orElseThrow().asset();
    wrappedAlgo = register(0, "ALGO");
  }

  /** Registers an asset of 6 decimals on both chains, and returns its wrapped token. */
  BridgeAddress register(long asset, String symbol) throws IOException {
    BridgeAddress token = ShortAddresses.ofApplication(asset);
    bridge.run(reader.client().registerHome(bridge.admin, asset, EVM));
    asEvmAdmin(
        contract.registerWrapped(REMOTE, token.toHex(), symbol, symbol, BigInteger.valueOf(6)));
    return bridge.evm.chain().wrapped(REMOTE, token).orElseThrow();
  }

  /** Returns the Algorand account of a test key, after paying it 50 ALGO. */
  AlgorandWallet fund(int account) throws IOException {
    AlgorandWallet wallet = bridge.algorand.wallet(new UnrecordedKey(Accounts.key(account)));
    bridge.run(List.of(Transaction.pay(bridge.admin, wallet.address(), 50_000_000)));
    return wallet;
  }

  /** Sends from Algorand. The transfer fails if the recipient is the EVM TokenBridge. */
  MessageId sendToEvm(AlgorandWallet sender, long asset, long amount, BridgeAddress recipient)
      throws IOException {
    long index = bridge.algorand.reader().stream(EVM).orElseThrow().value().count() + 1;
    TokenClient.Transfer transfer =
        new TokenClient.Transfer(
            asset,
            BigInteger.valueOf(amount),
            EVM,
            Bytes.wrap(recipient.toBytes()),
            sender.address(),
            index,
            0,
            0);
    Unrecorded.run(
        sender.group(bridge.apps, reader.client().send(sender.signer(), 1_000_000, transfer)));
    return new MessageId(new StreamId(ALGORAND, EVM), index);
  }

  /** Sends the native token or a wrapped one from a test account on the EVM chain. */
  MessageId sendToAlgorand(int account, BridgeAddress token, BigInteger amount, Address recipient)
      throws IOException {
    return sendToAlgorand(
        account, token, amount, ShortAddresses.ofAccount(recipient), recipient.bytes());
  }

  MessageId sendToAlgorand(
      int account, BridgeAddress token, BigInteger amount, BridgeAddress recipient, Bytes data)
      throws IOException {
    Wallet sender =
        Wallet.open(bridge.evm.chain().chain(), new UnrecordedKey(Accounts.key(account)));
    BigInteger callGas = BigInteger.valueOf(20_000);
    BigInteger fee = callView(contract.quote(REMOTE, callGas, BigInteger.valueOf(data.size())));
    BigInteger value = token.equals(BridgeAddress.ZERO) ? fee.add(amount) : fee;
    sender.send(
        contract,
        value,
        contract.send(
            token.toHex(),
            REMOTE,
            recipient.toHex(),
            amount,
            BigInteger.ZERO,
            callGas,
            data.toArray(),
            sender.address(),
            value));
    return bridge.evm.sent().getLast().id();
  }

  /** Sets a limit of one unit a second on the EVM chain, or removes it. */
  void limitOnEvm(BridgeAddress token, boolean isLimited) throws IOException {
    BigInteger units = isLimited ? BigInteger.ONE : BigInteger.ZERO;
    asEvmAdmin(contract.setLimit(token.toHex(), REMOTE, units, units));
  }

  /** Sets a limit of one unit a second on Algorand, or removes it. */
  void limitOnAlgorand(Origin token, boolean isLimited) throws IOException {
    BigInteger units = isLimited ? BigInteger.ONE : BigInteger.ZERO;
    bridge.run(List.of(reader.client().setLimit(bridge.admin, token, EVM, units, units)));
  }

  void cancelLastOnEvm() throws IOException {
    asEvmAdmin(contract.cancel(callView(contract.delayedCount())));
  }

  void asEvmAdmin(RemoteFunctionCall<?> call) throws IOException {
    bridge.evmChain().wallet().send(contract, BigInteger.ZERO, call);
  }
}
