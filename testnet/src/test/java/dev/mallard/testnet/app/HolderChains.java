package dev.mallard.testnet.app;

import static dev.mallard.testnet.harness.Accounts.address;
import static dev.mallard.testnet.harness.Cli.mallard;

import dev.mallard.bridge.evm.client.ChainClient;
import dev.mallard.bridge.evm.client.Wallet;
import dev.mallard.chain.evm.EvmNode;
import dev.mallard.contracts.TestToken;
import dev.mallard.stake.RsmId;
import dev.mallard.testnet.harness.Accounts;
import dev.mallard.testnet.harness.Result;
import dev.mallard.testnet.localnet.chain.AnvilChain;
import dev.mallard.testnet.localnet.process.FreePorts;
import dev.mallard.testnet.localnet.process.StartFailedException;
import java.io.IOException;
import java.math.BigInteger;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import org.web3j.protocol.core.RemoteFunctionCall;
import org.web3j.protocol.core.methods.response.TransactionReceipt;
import org.web3j.tx.Contract;
import org.web3j.tx.gas.DefaultGasProvider;

/**
 * Two anvil chains that the tests of one class share. {@code restore} returns them to the state at
 * {@link #save}.
 */
final class HolderChains implements AutoCloseable {
  static final int ADMIN = 0;
  static final int HOLDER = 1;
  static final int OTHER = 2;

  final Path folder;
  final Chain a;
  final Chain b;
  private final String key;

  /** One of the two chains, with its clients. */
  static final class Chain {
    final AnvilChain anvil;
    final ChainClient client;
    final EvmNode rpc;
    final BigInteger id;
    private String snapshot = "";

    private Chain(long id, int port, int slots, Path folder) throws IOException {
      this.anvil = AnvilChain.start(new RsmId(id), port, slots, 6, folder);
      this.client = ChainClient.open(id, anvil.rpcUrl().toString());
      this.rpc = new EvmNode(anvil.rpcUrl());
      this.id = BigInteger.valueOf(id);
    }

    TransactionReceipt send(int account, Contract to, BigInteger wei, RemoteFunctionCall<?> call)
        throws IOException {
      return client.transact(
          Wallet.open(client, account), to.getContractAddress(), wei, call.encodeFunctionCall());
    }

    TransactionReceipt asAdmin(Contract to, RemoteFunctionCall<?> call) throws IOException {
      return send(ADMIN, to, BigInteger.ZERO, call);
    }

    /** Returns a test account's balance of an ERC-20 token. */
    BigInteger balance(String token, int account) throws Exception {
      return token(token).balanceOf(address(account)).send();
    }

    TestToken token(String address) {
      return TestToken.load(address, client.web3j(), client.reader(), new DefaultGasProvider());
    }

    BigInteger nonce(int account) throws IOException {
      return client.nonce(address(account));
    }

    void advanceTime(Duration time) throws IOException {
      rpc.order("evm_increaseTime", time.toSeconds());
      rpc.order("anvil_mine", 1);
    }
  }

  HolderChains(Path folder) throws IOException {
    this(folder, 1);
  }

  /** Starts chains on which a block is final after twice the given number of blocks. */
  HolderChains(Path folder, int slots) throws IOException {
    this.folder = folder;
    this.key = Accounts.keystore(folder, "holder", HOLDER);
    List<Integer> ports = FreePorts.pick(2);
    this.a = new Chain(71, ports.getFirst(), slots, folder);
    try {
      this.b = new Chain(72, ports.getLast(), slots, folder);
    } catch (StartFailedException failure) {
      a.anvil.close();
      throw failure;
    }
  }

  /**
   * Runs a {@code mallard} command with the key of the test account {@link #HOLDER}. The arguments
   * are {@code line}, split at spaces, followed by {@code more}.
   */
  Result run(String line, List<String> more) {
    return runWithKey(key, line, more);
  }

  Result runWithKey(String keystore, String line, List<String> more) {
    return mallard(line, more, "--key", keystore, "--yes");
  }

  /** Mines until the present blocks of both chains are final. */
  void finalizeBlocks() throws IOException {
    for (Chain chain : List.of(a, b)) {
      long head = chain.client.latestBlock();
      while (chain.rpc.block("finalized").orElseThrow().ref().number() < head) {
        chain.rpc.order("anvil_mine", 1);
      }
    }
  }

  void save() throws IOException {
    for (Chain chain : List.of(a, b)) {
      chain.snapshot = chain.rpc.ask("evm_snapshot");
    }
  }

  void restore() throws IOException {
    for (Chain chain : List.of(a, b)) {
      chain.rpc.order("evm_revert", chain.snapshot);
    }
    save();
  }

  @Override
  public void close() {
    for (Chain chain : List.of(a, b)) {
      chain.client.close();
      chain.anvil.close();
    }
  }
}
