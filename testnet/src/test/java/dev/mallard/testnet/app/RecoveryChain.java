package dev.mallard.testnet.app;

import dev.mallard.bridge.evm.chainfile.ChainFile;
import dev.mallard.bridge.evm.client.ChainClient;
import dev.mallard.bridge.evm.client.Wallet;
import dev.mallard.chain.evm.EvmNode;
import dev.mallard.contracts.BridgedToken;
import dev.mallard.contracts.Inbox;
import dev.mallard.contracts.Outbox;
import dev.mallard.contracts.StakeRegistry;
import dev.mallard.contracts.TokenBridge;
import dev.mallard.keys.BridgeKey;
import dev.mallard.keys.UnrecordedKey;
import dev.mallard.stake.BridgeAddress;
import dev.mallard.testnet.localnet.node.ValidatorKeys;
import dev.mallard.testnet.localnet.state.NetworkFolder;
import java.io.IOException;
import java.math.BigInteger;
import java.nio.file.Path;
import java.time.Duration;
import org.web3j.protocol.core.RemoteFunctionCall;
import org.web3j.tx.Contract;
import org.web3j.tx.gas.DefaultGasProvider;

/**
 * One anvil chain of a local network, with the clients and contract wrappers that the recovery
 * tests need.
 */
final class RecoveryChain implements AutoCloseable {
  static final String NATIVE = BridgeAddress.ZERO.toHex();
  static final BigInteger COIN = BigInteger.TEN.pow(18);

  private static final DefaultGasProvider UNUSED = new DefaultGasProvider();

  final BigInteger id;
  final ChainClient client;
  final EvmNode rpc;
  final Outbox outbox;
  final Inbox inbox;
  final StakeRegistry registry;
  final TokenBridge bridge;
  private final NetworkFolder folder;

  RecoveryChain(NetworkFolder folder, long id) throws IOException {
    this(folder.chainFile(id));
  }

  RecoveryChain(Path chainFile) throws IOException {
    ChainFile file = ChainFile.read(chainFile);
    this.folder = new NetworkFolder(chainFile.resolveSibling(""));
    this.id = BigInteger.valueOf(file.id().value());
    this.client = ChainClient.connect(file);
    this.rpc = new EvmNode(file.rpc());
    this.outbox = Outbox.load(file.outbox().toHex(), client.web3j(), client.reader(), UNUSED);
    this.inbox = Inbox.load(file.inbox().toHex(), client.web3j(), client.reader(), UNUSED);
    this.registry =
        StakeRegistry.load(file.registry().toHex(), client.web3j(), client.reader(), UNUSED);
    this.bridge = TokenBridge.load(file.bridge().toHex(), client.web3j(), client.reader(), UNUSED);
  }

  static BigInteger coins(int whole) {
    return COIN.multiply(BigInteger.valueOf(whole));
  }

  /** Returns the path of a validator's keystore. */
  String keystore(int validator) {
    return folder.node("node-" + id + "-" + validator).resolve("bridge-key.json").toString();
  }

  BridgeKey key(int validator) throws IOException {
    return ValidatorKeys.load(folder.node("node-" + id + "-" + validator)).bridge();
  }

  /** Returns this chain's wrapped token for another chain's native token. */
  BridgedToken wrapped(RecoveryChain origin) throws Exception {
    String address = bridge.bridged(origin.id, NATIVE).send();
    return BridgedToken.load(address, client.web3j(), client.reader(), UNUSED);
  }

  void send(BridgeKey from, Contract to, RemoteFunctionCall<?> call) throws IOException {
    Wallet wallet = Wallet.open(client, new UnrecordedKey(from));
    client.transact(wallet, to.getContractAddress(), BigInteger.ZERO, call.encodeFunctionCall());
  }

  /** Advances the chain's clock, and mines enough blocks to finalize all earlier ones. */
  void advanceTime(Duration time) throws IOException {
    rpc.order("evm_increaseTime", time.toSeconds());
    rpc.order("anvil_mine", 3);
  }

  @Override
  public void close() {
    client.close();
  }
}
