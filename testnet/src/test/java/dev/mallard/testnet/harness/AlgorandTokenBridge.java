package dev.mallard.testnet.harness;

import static dev.mallard.testnet.harness.Cli.mallard;
import static dev.mallard.testnet.harness.Cli.words;

import dev.mallard.chain.algorand.internal.algod.DevAlgod;
import dev.mallard.chain.algorand.internal.contracts.model.Generation;
import dev.mallard.chain.algorand.internal.contracts.model.Origin;
import dev.mallard.chain.algorand.internal.contracts.model.ShortAddresses;
import dev.mallard.chain.algorand.internal.token.TestAsset;
import dev.mallard.cli.client.NodeApi;
import dev.mallard.config.NodeConfig;
import dev.mallard.contracts.TestToken;
import dev.mallard.fixture.Waiter;
import dev.mallard.node.MallardNode;
import dev.mallard.stake.BridgeAddress;
import dev.mallard.stake.RsmId;
import dev.mallard.testnet.harness.contract.TokenFixtures;
import java.io.IOException;
import java.math.BigInteger;
import java.net.URI;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.Callable;
import org.web3j.abi.datatypes.Utf8String;

/**
 * A development algod and an anvil chain, connected by {@code mallard connect}, with an asset and
 * an ERC-20 token. Test account 0 administers both chains, and holds both tokens. Each chain has
 * one validator.
 */
public final class AlgorandTokenBridge implements AutoCloseable {
  public static final RsmId EVM = new RsmId(31_461);
  public static final RsmId ALGORAND = new RsmId(4_160);

  public final Path folder;
  public final DevAlgod algod;
  public final SetupChain evm;
  public final AlgorandSetupChain algorand;

  /**
   * The Algorand asset GOLD, which has 6 decimals. Its issuer is its manager, and can freeze it and
   * claw it back.
   */
  public final TestAsset asset;

  /** DUCK, with 18 decimals and a supply of a million. */
  public final BridgeAddress erc20;

  /** The started nodes: Algorand's, then the EVM chain's. */
  public final List<NodeApi> nodes = new ArrayList<>();

  public final List<NodeConfig> configs = new ArrayList<>();

  private final boolean isAnvil;
  private final List<Runnable> closers = new ArrayList<>();

  /** Connects the chains with further options for {@code connect}. No node runs yet. */
  public AlgorandTokenBridge(Path folder, String... options) throws IOException {
    this(folder, AlgorandSetupChain.startAlgod(folder.resolve("algod")), options);
  }

  /** Uses the given algod, and closes it at the end. */
  public AlgorandTokenBridge(Path folder, DevAlgod algod, String... options) throws IOException {
    this(folder, algod, Generation.CURRENT, options);
  }

  public AlgorandTokenBridge(Path folder, DevAlgod algod, Generation generation, String... options)
      throws IOException {
    this(folder, algod, generation, Optional.empty(), options);
  }

  /**
   * Uses a running chain with the ID {@link #EVM}, which makes its own blocks, in place of anvil.
   */
  public AlgorandTokenBridge(Path folder, URI evmRpc) throws IOException {
    this(
        folder,
        AlgorandSetupChain.startAlgod(folder.resolve("algod")),
        Generation.CURRENT,
        Optional.of(evmRpc));
  }

  private AlgorandTokenBridge(
      Path folder, DevAlgod algod, Generation generation, Optional<URI> evmRpc, String... options)
      throws IOException {
    this.isAnvil = evmRpc.isEmpty();
    this.algod = algod;
    this.folder = folder;
    boolean isReady = false;
    try {
      closers.add(algod::close);
      evm =
          evmRpc.isPresent()
              ? new SetupChain(folder, EVM.value(), 0, evmRpc.get())
              : new SetupChain(folder, EVM.value(), 0);
      closers.add(evm::close);
      algorand = new AlgorandSetupChain(algod, folder, ALGORAND.value(), 0, generation);
      asset = TestAsset.create(algod.client(), algorand.admin.signer(), "GOLD");
      mallard(deployOnAlgorand("--token=" + asset.id())).succeeds();
      erc20 = newErc20("Duck", "DUCK", BigInteger.TEN.pow(24));
      mallard(evm.deployCommand("--token=" + erc20.toHex(), "--native-symbol=ETH")).succeeds();
      configs.add(
          ValidatorHomes.join(folder.resolve("algorand"), algorand.chain.file(), evm.file()));
      configs.add(ValidatorHomes.join(folder.resolve("evm"), evm.file(), algorand.chain.file()));
      mallard(connect(options)).succeeds();
      isReady = true;
    } finally {
      if (!isReady) {
        close();
      }
    }
  }

  public String[] deployOnAlgorand(String option) {
    return new String[] {
      "deploy",
      "--rpc=" + algorand.chain.file().rpc(),
      "--chain-id=" + ALGORAND,
      "--out=" + algorand.path,
      "--key",
      algorand.key,
      "--yes",
      option
    };
  }

  public String[] connect(String... options) {
    List<String> limits =
        List.of(options).contains("--no-limit")
            ? List.of()
            : List.of("--limit=DUCK=10000", "--limit=GOLD=100000000000");
    String[] connect = words("connect", evm.path, algorand.path, "--key", evm.key, "--yes");
    return Choices.complete(words(connect, "--coin-value=10000", limits, options));
  }

  /** Splits a command at spaces, and adds the folder of the chain files. */
  public String[] command(String line) {
    return (line + " --dir " + folder).split(" ", -1);
  }

  /** Deploys a token with 18 decimals, whose supply account 0 holds. */
  public BridgeAddress newErc20(String name, String symbol, BigInteger supply) throws IOException {
    String token =
        evm.client.deploy(
            evm.admin(), TestToken.BINARY, List.of(new Utf8String(name), new Utf8String(symbol)));
    TokenFixtures.mint(evm.client, token, evm.admin().address(), supply);
    return BridgeAddress.fromHex(token);
  }

  /** Returns the asset that wraps a token of the EVM chain. */
  public long wrappedAsset(BridgeAddress token) throws IOException {
    return algorand.chain.tokens().token(new Origin(EVM, token)).orElseThrow().asset();
  }

  /** Returns the ERC-20 token that wraps an asset, or ALGO as asset 0. */
  public BridgeAddress wrappedErc20(long id) throws IOException {
    return evm.deployed()
        .wrapped(BigInteger.valueOf(ALGORAND.value()), ShortAddresses.ofApplication(id))
        .orElseThrow();
  }

  /** Starts one node on each chain, and waits until both are ready. */
  public void startNodes() throws Exception {
    for (NodeConfig config : configs) {
      closers.add(MallardNode.start(config)::close);
      nodes.add(NodeApi.of(config.api()));
    }
    await(() -> nodes.stream().allMatch(NodeApi::isReady));
  }

  /** Runs an action before the chains stop. */
  public void closeLater(Runnable closer) {
    closers.add(closer);
  }

  /** Makes blocks on both chains until a condition holds. */
  public void await(Callable<Boolean> condition) {
    Waiter.waitForProcess(
        () -> nodes.stream().map(NodeApi::statusText).toList().toString(),
        Duration.ofMinutes(2),
        Waiter.EXPENSIVE_POLL_INTERVAL,
        () -> {
          algod.makeBlock();
          if (isAnvil) {
            evm.mine(1);
          }
          return condition.call();
        });
  }

  @Override
  public void close() {
    closers.reversed().forEach(Runnable::run);
  }
}
