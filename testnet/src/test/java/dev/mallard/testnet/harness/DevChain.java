package dev.mallard.testnet.harness;

import static dev.mallard.fixture.Waiter.waitForProcess;

import dev.mallard.chain.evm.EvmNode;
import dev.mallard.contracts.TestToken;
import dev.mallard.keys.BridgeKey;
import dev.mallard.keys.UnrecordedKey;
import dev.mallard.operations.evm.client.ChainClient;
import dev.mallard.operations.evm.client.Wallet;
import dev.mallard.stake.RsmId;
import dev.mallard.testnet.harness.chain.AnvilChain;
import dev.mallard.testnet.harness.process.ChildProcess;
import dev.mallard.testnet.harness.process.FreePorts;
import dev.mallard.testnet.harness.process.StartFailedException;
import dev.mallard.testnet.harness.state.NetworkFolder;
import java.io.IOException;
import java.math.BigInteger;
import java.net.URI;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import org.jspecify.annotations.Nullable;
import org.web3j.protocol.core.RemoteFunctionCall;
import org.web3j.protocol.core.methods.response.TransactionReceipt;
import org.web3j.tx.Contract;
import org.web3j.utils.Numeric;

/**
 * An EVM chain that a test controls, with its clients. Anvil mines a block for each transaction.
 * The methods that steer the chain work only on anvil.
 */
public class DevChain implements AutoCloseable {
  public final BigInteger id;
  public final ChainClient client;
  public final EvmNode rpc;

  private final URI url;
  private final int admin;
  private final Runnable stop;
  private @Nullable AnvilChain localChain;
  private @Nullable ChildProcess process;
  private @Nullable Saved saved;

  /** A snapshot with the next block's base fee, which anvil's snapshots lack. */
  private record Saved(String snapshot, BigInteger baseFee) {}

  DevChain(URI url, ChainClient client, int admin, Runnable stop) {
    this.id = BigInteger.valueOf(client.chainId());
    this.client = client;
    this.rpc = new EvmNode(url);
    this.url = url;
    this.admin = admin;
    this.stop = stop;
  }

  /**
   * Starts anvil as a local network does: its clock is an hour behind, and each account has a
   * million native tokens.
   *
   * @param slots a block is final after twice as many further blocks
   * @param accounts the number of funded test accounts
   */
  public static DevChain start(Path folder, long id, int slots, int accounts) throws IOException {
    NetworkFolder home = new NetworkFolder(folder.resolve("anvil"));
    home.create();
    AnvilChain anvil =
        new AnvilChain(new RsmId(id), 0, slots, accounts, /* isPruned= */ false, home, _ -> {});
    anvil.launch();
    try {
      anvil.awaitUp();
    } catch (IOException failure) {
      anvil.close();
      throw failure;
    }
    DevChain chain = connect(id, anvil.rpcUrl(), anvil::close);
    chain.localChain = anvil;
    return chain;
  }

  /** Starts anvil with instant finality, two funded accounts, its own defaults and the flags. */
  public static DevChain startPlain(Path folder, long id, List<String> flags) throws IOException {
    URI url = URI.create("http://127.0.0.1:" + FreePorts.pick(1).getFirst());
    List<String> command =
        new ArrayList<>(
            List.of(
                program().toString(),
                "--host=127.0.0.1",
                "--port=" + url.getPort(),
                "--chain-id=" + id,
                "--slots-in-an-epoch=0",
                "--accounts=2",
                "--cache-path=states-" + id,
                "--quiet"));
    command.addAll(flags);
    ChildProcess anvil =
        ChildProcess.start("chain-" + id, command, folder, folder.resolve(id + ".log"));
    DevChain chain = connect(id, url, anvil::close);
    chain.process = anvil;
    try {
      waitForProcess("anvil to respond", Duration.ofMinutes(1), () -> chain.rpc.chainId() == id);
    } catch (AssertionError | RuntimeException failure) {
      chain.close();
      throw new StartFailedException("anvil did not start: " + anvil.logTail(), failure);
    }
    return chain;
  }

  static DevChain connect(long id, URI url, Runnable stop) {
    ChainClient client = ChainClient.open(id, url.toString());
    return new DevChain(
        url,
        client,
        0,
        () -> {
          client.close();
          stop.run();
        });
  }

  public static Path program() throws IOException {
    return AnvilChain.binary();
  }

  public URI rpcUrl() {
    return url;
  }

  /**
   * Returns this chain as the {@link AnvilChain} that the code of local networks expects. The chain
   * must come from {@link #start}.
   */
  public AnvilChain localChain() {
    return Objects.requireNonNull(localChain);
  }

  /** Returns the process of a chain from {@link #startPlain}. */
  public ChildProcess process() {
    return Objects.requireNonNull(process);
  }

  /** Opens the administrator's account, with its present nonce. */
  public Wallet admin() throws IOException {
    return Wallet.open(client, admin);
  }

  /** Sends a transaction as the administrator. */
  public TransactionReceipt send(Contract to, RemoteFunctionCall<?> call) throws IOException {
    return send(admin, to, BigInteger.ZERO, call);
  }

  public TransactionReceipt send(
      int account, Contract to, BigInteger wei, RemoteFunctionCall<?> call) throws IOException {
    return client.transact(
        Wallet.open(client, account), to.getContractAddress(), wei, call.encodeFunctionCall());
  }

  public void send(BridgeKey from, Contract to, RemoteFunctionCall<?> call) throws IOException {
    client.transact(
        wallet(from), to.getContractAddress(), BigInteger.ZERO, call.encodeFunctionCall());
  }

  public Wallet wallet(BridgeKey key) throws IOException {
    return Wallet.open(client, new UnrecordedKey(key));
  }

  /** Sends a transaction from any account or contract, whose balance is first set to one token. */
  public void sendAs(String from, Contract to, RemoteFunctionCall<?> call) throws IOException {
    sendAs(client, from, to.getContractAddress(), call.encodeFunctionCall());
  }

  public static void sendAs(ChainClient chain, String from, String to, String data)
      throws IOException {
    EvmNode anvil = chain.node();
    anvil.order("anvil_impersonateAccount", from);
    anvil.order("anvil_setBalance", from, Numeric.encodeQuantity(Accounts.tokens(1)));
    chain.awaitReceipt(
        anvil.ask("eth_sendTransaction", Map.of("from", from, "to", to, "data", data)));
  }

  public void setBalance(String account, BigInteger wei) throws IOException {
    rpc.order("anvil_setBalance", account, Numeric.encodeQuantity(wei));
  }

  public TestToken token(String address) {
    return client.load(TestToken::load, address);
  }

  /** Returns a test account's balance of an ERC-20 token. */
  public BigInteger balance(String token, int account) throws Exception {
    return token(token).balanceOf(Accounts.address(account)).send();
  }

  public BigInteger nonce(int account) throws IOException {
    return client.nonce(Accounts.address(account));
  }

  public void mine(long blocks) throws IOException {
    rpc.order("anvil_mine", blocks);
  }

  /** Advances the chain's clock, and mines a block. */
  public void advanceTime(Duration time) throws IOException {
    advanceTime(time, 1);
  }

  public void advanceTime(Duration time, int blocks) throws IOException {
    rpc.order("evm_increaseTime", time.toSeconds());
    mine(blocks);
  }

  /** Returns the ID of a new snapshot, to which the chain can {@link #revert} once. */
  public String snapshot() throws IOException {
    return rpc.ask("evm_snapshot");
  }

  public void revert(String snapshot) throws IOException {
    rpc.order("evm_revert", snapshot);
  }

  /** Saves the state to which {@link #restore} returns. */
  public void save() throws IOException {
    BigInteger gasPrice = Numeric.decodeQuantity(rpc.ask("eth_gasPrice"));
    BigInteger tip = Numeric.decodeQuantity(rpc.ask("eth_maxPriorityFeePerGas"));
    saved = new Saved(snapshot(), gasPrice.subtract(tip));
  }

  /** Returns to the saved state, any number of times. If there is none, saves the present one. */
  public void restore() throws IOException {
    if (saved != null) {
      revert(saved.snapshot());
      rpc.order("anvil_setNextBlockBaseFeePerGas", Numeric.encodeQuantity(saved.baseFee()));
    }
    save();
  }

  @Override
  public void close() {
    stop.run();
  }
}
